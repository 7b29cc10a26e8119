import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { Kvm } from '@nats-io/kv';
import { expect, test } from 'vitest';
import { startCluster } from '#broker/embed/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { testServerProgram, until } from '#broker/testing/index.ts';
import { MAX_SPANS } from './model/trace.ts';
import { TracedPrograms } from './testing/traced-programs.ts';

const cluster = forAllTests(() => startCluster({ server: testServerProgram().path, nodes: 1 }));

test('goes from any message of an order back to its first publish, and on to its last effect', async () => {
  await using all = new TracedPrograms(cluster);
  const [api, payments, pricing, mailer] = await Promise.all(
    ['api', 'payments', 'pricing', 'mailer'].map((name) => all.connect(name)),
  );
  await api!.addStream('ORDERS');
  const status = await new Kvm(payments!.nc).create('status');
  await pricing!.listen('price', JSON.stringify({ quote: randomUUID() }));
  await mailer!.listen('mail');
  await payments!.read('ORDERS', async (message) => {
    if (message.info.deliveryCount === 1) return message.nak(200);
    await status.put(message.string(), 'paid');
    const quote = await payments!.nc.request('price', message.data);
    payments!.nc.publish('mail', quote.data);
    message.ack();
  });
  const id = randomUUID();

  await api!.js.publish('orders.new', id);

  const trace = await all.trace({ stream: 'ORDERS', sequence: 1 }, 'received by mailer', 'acked');
  expect(trace.rows).toEqual([
    'api publish: stored',
    '  waits in: waited (sequence)',
    '  payments delivery 1: naked (sequence)',
    "  waits out the nak's delay: waited (sequence)",
    '  payments delivery 2: acked (sequence)',
    '    payments put key: stored (same id)',
    '    payments request: answered (same id)',
    '      pricing answers: replied (reply subject)',
    '    payments publish: received (same id)',
    '      mailer receives: received (same message)',
  ]);
  expect(trace.sentence).toMatch(/^Reached mailer after .*payments nak'ed it/);
  expect(trace.waitingMs).toBeGreaterThan(190);
  expect(trace.waitingMs).toBeLessThan(trace.totalMs);
  expect((await all.trace({ stream: 'KV_status', sequence: 1 })).rows).toEqual(trace.rows);
  expect((await all.trace({ search: id.toUpperCase() })).rows).toEqual(trace.rows);
  await expect(cluster.trace('ORDERS', 2)).rejects.toMatchObject({ code: 'trace-unknown' });
});

test('shows what did not happen', async () => {
  await using all = new TracedPrograms(cluster);
  const [shop, strict, broken] = await Promise.all(['shop', 'strict', 'broken'].map((name) => all.connect(name)));
  await shop!.addStream('CARTS');
  await shop!.addConsumer('CARTS', 'away');
  await shop!.addConsumer('CARTS', 'other', { filter_subject: 'carts.old' });
  await strict!.read('CARTS', (message) => (strict!.nc.publish('alarm', message.data), message.term('no such user')));
  await broken!.read('CARTS', () => null, { ack_wait: 200e6, max_deliver: 2 });
  const id = randomUUID();

  await shop!.js.publish('carts.new', id, { msgID: id });
  await shop!.js.publish('carts.new', id, { msgID: id });

  const { rows, sentence, level, text } = await all.trace(
    { stream: 'CARTS', sequence: 1 },
    'given up',
    'no program received it',
  );
  expect(rows.filter((row) => !row.includes('waited')).toSorted()).toEqual([
    '    strict publish: not-received (same id)',
    '  broken delivery 1: redelivered (sequence)',
    '  broken delivery 2: unanswered (sequence)',
    '  filtered out by: filtered',
    '  given up by: given-up',
    '  strict delivery 1: terminated (sequence)',
    '  waits in: unread (sequence)',
    'shop publish: duplicate (same id)',
    'shop publish: stored',
  ]);
  expect([level, sentence]).toEqual([
    'error',
    expect.stringMatching(/terminated it after .* \(no such user\)|gave up on it/),
  ]);
  expect(text).toContain('nobody reads away');
});

test('says that a message waits only if its stream still has it', async () => {
  await using all = new TracedPrograms(cluster);
  const meter = await all.connect('meter');
  await meter.addStream('LEVELS', { max_msgs_per_subject: 1 });
  await meter.addConsumer('LEVELS', 'chart');

  for (const subject of ['a', 'b', 'b']) await meter.js.publish(`levels.${subject}`);

  const sentences = await Promise.all(
    [1, 2].map(async (sequence) => (await cluster.trace('LEVELS', sequence)).sentence),
  );
  expect(sentences).toEqual([
    expect.stringMatching(/^It has waited .* in LEVELS, because nobody reads chart\.$/),
    'LEVELS removed it before chart delivered it.',
  ]);
});

test('follows a core publish into a stream, its mirror, its source and its republish', async () => {
  await using all = new TracedPrograms(cluster);
  const [sensor, backup, totals, screen] = await Promise.all(
    ['sensor', 'backup', 'totals', 'screen'].map((name) => all.connect(name)),
  );
  await sensor!.addStream('HEAT', { republish: { src: 'heat.>', dest: 'live.>' } });
  await sensor!.addStream('COPY', { mirror: { name: 'HEAT' } });
  await sensor!.addStream('ALL', { sources: [{ name: 'HEAT' }], first_seq: 50 });
  await backup!.read('COPY', (message) => message.ack());
  await totals!.read('ALL', (message) => message.ack());
  await screen!.listen('live.>');

  sensor!.nc.publish('heat.roof', 'hot');

  const { rows } = await all.trace(
    { search: 'heat.roof' },
    'backup delivery',
    'totals delivery',
    'republished to live.roof',
  );
  expect(
    rows
      .filter((row) => !row.includes('waits in'))
      .map((row) => row.replace(/: .* \(/, ' ('))
      .toSorted(),
  ).toEqual([
    '      backup delivery 1 (sequence)',
    '      totals delivery 1 (sequence)',
    '    mirrored to (sequence)',
    '    screen receives (sequence)',
    '    sourced into (sequence)',
    '  stored as (same message)',
    'sensor publish: sent',
  ]);
  expect((await cluster.trace('ALL', 50)).spans[0]).toMatchObject({ program: 'sensor', subject: 'heat.roof' });
});

test('tells a stream from an earlier one with its name', async () => {
  await using all = new TracedPrograms(cluster);
  const [first, second] = [await all.connect('first'), await all.connect('second')];
  await first.addStream('TWICE');
  await first.read('TWICE', (message) => message.ack());
  await first.js.publish('twice.a');
  await all.trace({ stream: 'TWICE', sequence: 1 }, 'acked');

  await second.manager.streams.delete('TWICE');
  await second.addStream('TWICE');
  await second.js.publish('twice.a');

  expect((await all.trace({ stream: 'TWICE', sequence: 1 })).rows).toEqual([
    'second publish: stored',
    '  no consumer in: no-consumer',
  ]);
});

test('draws a tie by time as a guess, and leaves it out of sentence and figures', async () => {
  await using all = new TracedPrograms(cluster);
  const [door, guard, bell] = await Promise.all(['door', 'guard', 'bell'].map((name) => all.connect(name)));
  await door!.addStream('DOORS');
  await door!.addStream('RINGS');
  await guard!.read('DOORS', async (message) => (await guard!.js.publish('rings.now', 'ring'), message.ack()));
  await bell!.read('RINGS', (message) => (message.info.deliveryCount === 1 ? message.nak(300) : message.ack()));

  await door!.js.publish('doors.front', 'open');

  const { rows, sentence, spans, totalMs } = await all.trace({ stream: 'DOORS', sequence: 1 }, 'bell delivery 2');
  expect(rows).toContain('    guard publish: stored (time?)');
  expect(sentence).toMatch(/^Reached guard and was acked after (?!.*bell)/);
  expect(spans[0]!.at + totalMs).toBeCloseTo(Math.max(spans[0]!.endedAt!, spans[2]!.endedAt!), 1);
});

test('does not take an id that a program remembers for the cause', async () => {
  await using all = new TracedPrograms(cluster);
  const [crm, greeter] = [await all.connect('crm'), await all.connect('greeter')];
  await crm.addStream('PEOPLE');
  await crm.addStream('GREETINGS');
  let customer = '';
  await greeter.read('PEOPLE', async (message) => {
    if (message.subject === 'people.new') customer = message.string();
    else await greeter.js.publish('greetings.sent', customer);
    message.ack();
  });

  for (let sequence = 1; sequence < 6; sequence += 2) {
    await crm.js.publish('people.new', randomUUID());
    await all.trace({ stream: 'PEOPLE', sequence }, 'acked');
    await crm.js.publish('people.visited', randomUUID());
    await all.trace({ stream: 'PEOPLE', sequence: sequence + 1 }, 'acked');
  }

  const { spans, rows } = await all.trace({ stream: 'GREETINGS', sequence: 2 });
  expect(spans[0]).toMatchObject({ subject: 'people.visited', sequence: 4 });
  expect(rows).toContain('    greeter publish: stored (time?)');
});

test('ties equal core messages only if they are apart', async () => {
  await using all = new TracedPrograms(cluster);
  const [clock, watcher] = [await all.connect('clock'), await all.connect('watcher')];
  await watcher.listen('tick');

  for (let tick = 0; tick < 3; tick++) clock.nc.publish('tick');
  await clock.nc.flush();
  // The time between the messages is what this test is about.
  await delay(1_500);
  clock.nc.publish('tick');

  const received = await until('four ticks', async () => {
    const calls = (await cluster.calls({ program: 'watcher' })).filter(({ operation }) => operation === 'receive');
    return calls.length === 4 && calls;
  });
  const traces = await Promise.all(received.map(({ id }) => cluster.trace({ call: id })));
  expect(traces.slice(1, 3).map(({ spans }) => spans[1]?.tie?.certainty)).toEqual(['guess', 'guess']);
  expect(traces[3]!.spans[0]!.at).toBeGreaterThan(received[2]!.at);
});

test('ties each event to the one that it names as its cause, not to its sibling', async () => {
  await using all = new TracedPrograms(cluster);
  const [seeder, worker] = [await all.connect('seeder'), await all.connect('worker')];
  await seeder.addStream('EVENTS');
  const causeOf = new Map<number, number>();
  await worker.read('EVENTS', async (message) => {
    const { id, correlationId, level } = message.json<{ id: string; correlationId: string; level: string }>();
    for (const side of level.length < 3 ? ['l', 'r'] : []) {
      const event = { id: randomUUID(), correlationId, causationId: id, level: level + side };
      causeOf.set((await worker.js.publish('events.new', JSON.stringify(event))).seq, message.seq);
    }
    message.ack();
  });
  const id = randomUUID();

  await seeder.js.publish('events.new', JSON.stringify({ id, correlationId: id, level: '' }));

  await until('all events are sent', () => causeOf.size === 14);
  const { spans } = await all.trace({ stream: 'EVENTS', sequence: 1 });
  const known = spans.filter(({ kind, tie }) => kind === 'send' && tie?.certainty === 'known');
  expect(known.length).toBeGreaterThan(7);
  expect(known.filter(({ parent, sequence }) => spans[parent!]!.sequence !== causeOf.get(sequence!))).toEqual([]);
});

test('says who has answered a request that several programs got', async () => {
  await using all = new TracedPrograms(cluster);
  const [asker, quiet, stock, spy] = await Promise.all(
    ['asker', 'quiet', 'stock', 'spy'].map((name) => all.connect(name)),
  );
  for (const [program, answer] of [[quiet], [stock, 'ten'], [spy]] as const)
    await program!.listen('stock.level', answer);

  await asker!.nc.request('stock.level', 'tea');

  const { rows } = await all.trace({ search: 'stock.level' }, 'quiet', 'spy', 'stock answers');
  expect(rows.slice(1).toSorted()).toEqual([
    '  quiet receives: received (reply subject)',
    '  spy receives: received (reply subject)',
    '  stock answers: replied (reply subject)',
  ]);
});

test('does not take a message from outside the links for an equal one of a program', async () => {
  await using all = new TracedPrograms(cluster);
  const [caller, callee, own] = [
    await all.connect('caller'),
    await all.connect('callee'),
    await all.connect('jetlab-test'),
  ];
  await callee.listen('hello');
  caller.nc.publish('hello', 'again');
  await all.trace({ search: 'again' }, 'callee receives');

  // A second subscription of one connection would get the same message at once.
  await delay(200);
  own.nc.publish('hello', 'again');

  expect((await all.trace({ search: 'again' }, 'its publish is not in the log')).programs).toEqual(['callee']);
});

test('follows each round of a loop with one id, and says where it cuts a long one', async () => {
  await using all = new TracedPrograms(cluster);
  const pager = await all.connect('pager');
  const [job, rounds] = [randomUUID(), 2_000];
  const done = Promise.withResolvers<void>();
  await pager.addStream('PAGES');
  await pager.read('PAGES', async (message) => {
    const { page } = message.json<{ page: number }>();
    if (page < rounds) await pager.js.publish('pages.next', JSON.stringify({ job, page: page + 1 }));
    else done.resolve();
    message.ack();
  });

  await pager.js.publish('pages.next', JSON.stringify({ job, page: 1 }));
  await done.promise;

  const [first, last] = [await cluster.trace('PAGES', 1), await cluster.trace('PAGES', rounds)];
  expect(first.spans.filter(({ tie }) => tie !== null && tie.certainty !== 'known')).toEqual([]);
  expect(first.spans.length).toBeGreaterThan(MAX_SPANS - 10);
  expect(first.spans.length).toBeLessThan(MAX_SPANS + 10);
  expect(first.notes).toEqual([expect.stringContaining('The trace is cut after')]);
  expect(last.notes).toEqual([expect.stringContaining('has earlier causes')]);
});
