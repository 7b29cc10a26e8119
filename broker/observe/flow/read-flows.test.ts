import { expect, test } from 'vitest';
import { FedPrograms, message } from '../call/testing/fed-programs.ts';

const QUERY = { account: 'APP', since: 0, patterns: [], services: [], facts: { streams: [], mappings: {} } };

test('a handler that ends while the log is read does not lower the share of its outputs', async () => {
  for (let steps = 0; steps < 30; steps += 1) {
    const lab = new FedPrograms();
    const worker = lab.connect('shipping');
    const ackOf = (n: number) => `$JS.ACK.ORDERS.pack.1.${n}.${n}.1.0`;
    const bodyOf = (n: number) => `{"orderId":"order-4711-${n}"}`;
    const deliver = (n: number) => worker.down(message('MSG', `orders.placed 1 ${ackOf(n)}`, bodyOf(n)));
    const handle = (n: number) => worker.up(message('PUB', 'mail.send', bodyOf(n)) + message('PUB', ackOf(n), '+ACK'));
    worker.up('SUB _INBOX.a 1\r\n');
    for (let n = 1; n <= 10; n += 1) {
      deliver(n);
      handle(n);
    }
    deliver(11);

    const reading = lab.programs.calls.flows(QUERY);
    for (let step = 0; step < steps; step += 1) await Promise.resolve();
    handle(11);

    const outputs = (await reading)?.programs.flatMap((program) => program.outputs);
    expect(outputs, `after ${steps} steps`).toMatchObject([{ target: 'mail.send', cause: { perInput: 1 } }]);
  }
});

test.each([
  [3, ['news.1.*', 'news.2.*', 'news.3.*', 'user.1.>', 'user.2.>', 'user.3.>', 'mail.send']],
  [3_000, ['news.*.*', 'user.*.>', 'mail.send']],
])('a subscription for each of %i ids gives the inputs %j', async (count, inputs) => {
  const lab = new FedPrograms();
  const ids = Array.from({ length: count }, (_, n) => n + 1);
  const subjects = [...ids.map((id) => `news.${id}.*`), ...ids.map((id) => `user.${id}.>`), 'mail.send'];
  lab.connect('gateway').up(subjects.map((subject, sid) => `SUB ${subject} ${sid}\r\n`).join(''));

  const flows = await lab.programs.calls.flows(QUERY);

  expect(flows?.programs.flatMap((program) => program.inputs.map(({ input }) => input))).toEqual(inputs);
});
