import { expect, test } from 'vitest';
import { natsError } from '#basics/errors/nats-errors.ts';
import { Jsz } from '#broker/cluster/monitor/index.ts';
import { withCapacity } from './with-capacity.ts';

const GB = 1024 ** 3;
const answers = ['n1', 'n2', 'n3'].map((node) => ({
  node,
  jsz: Jsz.parse({ config: { max_storage: 40 * GB, max_memory: GB }, storage: 0, reserved_storage: 10 * GB }),
}));
const huge = { name: 'HUGE', subjects: ['huge'], num_replicas: 3, max_bytes: 100 * GB };

test('the refusal of a stream that is too large says what the servers have free', () => {
  const placed = natsError('no-suitable-peers', {
    stream: 'HUGE',
    serverCode: 10005,
    advice: ['Ask for fewer replicas.'],
    description: 'no suitable peers for placement, insufficient storage',
  });
  const single = natsError('resources-exhausted', {
    request: 'the creation of HUGE',
    serverCode: 10047,
    description: 'insufficient storage resources available',
  });

  for (const refusal of [placed, single]) {
    expect(withCapacity(refusal, huge, answers)).toMatchObject({
      code: refusal.code,
      help: 'The stream needs 100 GiB on each of 3 servers. No server has this much free storage. Reserve 30 GiB. No size limit.',
    });
  }
  expect(withCapacity(placed, { ...huge, max_bytes: GB }, answers)).toBe(placed);
});
