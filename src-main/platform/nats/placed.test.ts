import { expect, test } from 'vitest';
import { natsError } from '#basics/errors/nats-errors.ts';
import { placed } from './placed.ts';

const SOON = { withinMs: 200, everyMs: 1 };
const refusal = (description: string) =>
  natsError('no-suitable-peers', { stream: 'JOBS', serverCode: 10005, description, advice: [] });

/** A fake request that is refused `refusals` times and then succeeds. `asked.times` counts the attempts. */
function server(refusals: number, description = 'no suitable peers for placement, peer offline') {
  const asked = { times: 0 };
  const ask = async () => {
    asked.times += 1;
    if (asked.times <= refusals) throw refusal(description);
    return 'created';
  };
  return { asked, ask };
}

test('retries while the server calls a peer offline although every node is connected', async () => {
  const { asked, ask } = server(3);

  expect(await placed(ask, () => true, SOON)).toBe('created');
  expect(asked.times).toBe(4);
});

test.each([
  { what: 'a node is down', isWhole: false, description: 'no suitable peers for placement, peer offline' },
  {
    what: 'the server names another reason',
    isWhole: true,
    description: 'no suitable peers for placement, tags not matched',
  },
])('passes on the refusal at once if $what', async ({ isWhole, description }) => {
  const { asked, ask } = server(1, description);

  await expect(placed(ask, () => isWhole, SOON)).rejects.toMatchObject({ code: 'no-suitable-peers' });
  expect(asked.times).toBe(1);
});

test('stops retrying after the time limit', async () => {
  await expect(placed(server(Infinity).ask, () => true, SOON)).rejects.toMatchObject({ code: 'no-suitable-peers' });
});
