import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { troubleLab } from '../testing/trouble-lab.ts';

/* The causes that only the call log tells apart. `cli/first-actions.server.test.ts` has the most common ones. */
const { lab, make, whyConsumer, whyStream } = troubleLab();

async function program(name: string) {
  const nc = await connect({ servers: lab.connection.getServer(), name });
  onTestFinished(() => nc.close());
  return { nc, js: jetstream(nc, { timeout: 20_000 }) };
}

/** Lets a program take messages, and returns them without an answer. */
async function take(name: string, stream: string, count: number): Promise<JsMsg[]> {
  const consumer = await (await program(name)).js.consumers.get(stream, 'w');
  return Array.fromAsync(await consumer.fetch({ max_messages: count }));
}

async function answer(stream: string) {
  const [main] = (await whyConsumer(stream)).findings;
  return { ...main, action: main?.ways[0] };
}

test('a handler that takes longer than ack_wait gets more time', async () => {
  await make('SLOW', {}, { ack_wait: nanos(50) }, 1);
  const copies: JsMsg[] = [];
  const consumer = await (await program('renderer')).js.consumers.get('SLOW', 'w');
  await consumer.consume({ callback: (message) => void copies.push(message) });
  await until('it came again and again', () => copies.length >= 30);
  await copies[0]?.ackAck();

  const { cause, action } = await answer('SLOW');

  expect(cause).toMatch(/renderer needs up to .* for a message, but ack_wait is 50 ms\.$/);
  expect(action?.command).toBe('jetlab consumer edit SLOW w ack_wait=30s');
});

test('late acks of a program that has ended keep their action', async () => {
  await make('ONCE', {}, { ack_wait: nanos(50) }, 1);
  const { nc, js } = await program('script');
  const copies: JsMsg[] = [];
  const messages = await (
    await js.consumers.get('ONCE', 'w')
  ).consume({ callback: (message) => void copies.push(message) });
  await until('it came again', () => copies.length >= 5);
  for (const copy of copies) await copy.ackAck();
  await messages.close();
  await nc.drain();

  expect((await answer('ONCE')).action?.command).toBe('jetlab consumer edit ONCE w ack_wait=30s');
});

test('a fast handler behind a large pull is told to take fewer, and gets no longer ack_wait', async () => {
  await make('BUFFER', {}, { ack_wait: nanos(1_500) }, 30);
  const consumer = await (await program('indexer')).js.consumers.get('BUFFER', 'w');
  for await (const message of await consumer.consume({ max_messages: 100 })) {
    // The handler's work.
    await new Promise((resolve) => setTimeout(resolve, 100));
    await message.ackAck();
    if (message.seq === 30) break;
  }

  const { cause, action } = await answer('BUFFER');

  expect(cause).toMatch(/indexer pulls 100 at a time and needs up to .* for each, but ack_wait is 1 s 500 ms\.$/);
  expect(action).toMatchObject({
    text: expect.stringMatching(/^Let indexer take at most \d messages? at a time/),
    command: null,
  });
});

test('a message that a handler leaves without an answer is named', async () => {
  const own = await make('SKIPPED', {}, { ack_wait: nanos(600_000) }, 5);
  const consumer = await (await program('parser')).js.consumers.get('SKIPPED', 'w');
  await consumer.consume({
    callback: (message) => {
      if (message.seq !== 2) message.ack();
    },
  });
  await until('the others are acked', async () => {
    const { delivered, num_ack_pending } = await own.info();
    return delivered.stream_seq === 5 && num_ack_pending === 1;
  });
  // Only now, so that no ack is late on a busy machine.
  await lab.manager.consumers.update('SKIPPED', 'w', { ack_wait: nanos(200) });
  await until('it came again and again', async () => (await own.info()).delivered.consumer_seq > 10);

  const { cause, action } = await answer('SKIPPED');

  expect(cause).toBe('1 message of SKIPPED/w came again: parser acks others, but has not answered message 2.');
  expect(action?.text).toContain('on every path of its handler');
});

test('messages that a program held when it ended are put down to that', async () => {
  const consumer = await make('CRASH', {}, { ack_wait: nanos(2_000) }, 3);
  const { nc, js } = await program('crasher');
  await Array.fromAsync(await (await js.consumers.get('CRASH', 'w')).fetch({ max_messages: 3 }));
  await nc.close();
  for await (const message of await consumer.fetch({ max_messages: 3 })) await message.ackAck();

  expect((await answer('CRASH')).cause).toContain('the connection of crasher ended before it had answered 3 messages');
});

test('a program that ends at one message each time is told so', async () => {
  await make('LOOP', {}, { ack_wait: nanos(1_000) }, 1);
  for (let runs = 0; runs < 3; runs += 1) {
    const { nc, js } = await program('crasher');
    await (await js.consumers.get('LOOP', 'w')).next();
    await nc.close();
  }

  expect((await answer('LOOP')).cause).toContain('crasher ended 3 times while it held message 1');
});

test('retries after a delay are a note', async () => {
  const own = await make('RETRY', {}, {}, 6);
  const consumer = await (await program('retrier')).js.consumers.get('RETRY', 'w');
  await consumer.consume({ callback: (message) => (message.redelivered ? message.ack() : message.nak(20)) });
  await until('all are done', async () => (await own.info()).ack_floor.stream_seq === 6);

  expect(await answer('RETRY')).toMatchObject({
    severity: 'info',
    cause: expect.stringContaining('6 naks for 6 messages'),
  });
});

test('idle consumers beyond those that get a close look are no finding', async () => {
  await make('MANY', {}, {}, 0);
  for (let n = 0; n < 14; n += 1)
    await lab.manager.consumers.add('MANY', { durable_name: `c${n}`, ack_policy: 'explicit' });

  expect((await whyStream('MANY')).findings.map(({ code }) => code)).toEqual(['stream.quiet', 'stream.fine']);
});

test('a full work queue names its missing worker before a higher limit', async () => {
  await make('PILE', { retention: 'workqueue', discard: 'new', max_msgs: 3 }, {}, 3);

  const [main] = (await whyStream('PILE')).findings;

  expect(main?.effect).toContain('No client asks PILE/w');
  expect(main?.ways[0]?.text).toMatch(/^Start the client/);
});

test('a pull that was refused before the question is found', async () => {
  await make('GREEDY', {}, { max_batch: 5 }, 3);
  await expect(take('greedy', 'GREEDY', 50)).rejects.toThrow(/batch/i);

  expect(await answer('GREEDY')).toMatchObject({
    code: 'consumer.pull-refused',
    cause: 'The server refused the last pull of greedy: “409 Exceeded MaxRequestBatch of 5”.',
  });
});

test('a missing consumer names the program that deleted it', async () => {
  await make('TIDY', {}, {}, 1);
  await (await jetstreamManager((await program('cleaner')).nc)).consumers.delete('TIDY', 'w');

  expect((await answer('TIDY')).cause).toMatch(/^TIDY has no consumer w: cleaner deleted it \d+ s ago\.$/);
  await until('the stream says so too', async () =>
    /w was deleted .* by cleaner/.test((await whyStream('TIDY')).findings[0]?.cause ?? ''),
  );
});

test('refused publishes are counted with their program, and a retry with its id is no warning', async () => {
  await lab.manager.streams.add({ name: 'SMALL', subjects: ['small'], max_msg_size: 100 });
  const { js } = await program('uploader');
  for (let tries = 0; tries < 2; tries += 1) await js.publish('small', 'same', { msgID: 'once' });
  await expect(js.publish('small', new Uint8Array(500))).rejects.toThrow('exceeds');

  expect((await whyStream('SMALL')).findings).toMatchObject([
    { code: 'stream.duplicates', severity: 'info' },
    {
      code: 'stream.refused-publishes',
      cause: expect.stringMatching(/^SMALL refused 1 publish of uploader, .*\(10054\)/),
    },
  ]);
});
