import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { nameOfSpan } from '#broker/observe/trace/model/trace.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { withPossibleCures } from '../model/cure.ts';
import { PlayedLab, SHOP } from './testing/played-lab.ts';

let lab: TestCore;
beforeAll(async () => void (lab = await TestCore.ready({ elections: 'quick' })));
afterEach(() => lab.call('play.stop', null));
afterAll(() => lab[Symbol.asyncDispose]());

test('a design with an error in its text is not played, neither at the start nor as an edit', async () => {
  const twice = SHOP.replace('placeholders:\n', 'placeholders:\n  - { name: region, type: string }\n');
  const refusal = { code: 'play-has-errors', message: expect.stringContaining('region is listed twice') };
  await expect(lab.call('play.start', { source: { text: twice } })).rejects.toMatchObject(refusal);
  const play = await PlayedLab.start(lab, SHOP);

  await lab.call('play.update', { source: { text: twice } });

  expect(play.status.refusedEdit).toMatchObject(refusal);
});

test('what a mapping drops, a limit removes or a reader misses of a republish is lost, and an inactive consumer gives no verdict', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: hidden
subjects:
${['half', 'none', 'small', 'in', 'idle'].map((name) => `  - { subject: ${name}.a, durability: loss-critical, rate: 30, publishers: [pub] }`).join('\n')}
  - { subject: out.a, subscribers: [away] }
services: [{ name: rd, reads: [HALF/rd] }, { name: away, reads: [IDLE/away] }]
streams:
  - { name: HALF, subjects: [half.>] }
  - { name: NONE, subjects: [none.>] }
  - { name: SMALL, subjects: [small.>], max_msgs: 5, first_seq: 5000000000 }
  - { name: IN, subjects: [in.>], republish: { src: in.>, dest: out.> } }
  - { name: IDLE, subjects: [idle.>] }
consumers:
  - { stream: HALF, durable_name: rd, ack_policy: explicit }
  - { stream: IDLE, durable_name: away, ack_policy: explicit, inactive_threshold: 1s }
mappings:
  - { subject: half.a, to: [{ subject: half.a, weight: 50 }] }
  - { subject: none.a, to: [{ subject: none.a, weight: 1 }] }
`,
  );
  await play.grows('core out.a to away', 'handled');
  await play.set('away', { isRunning: false });
  await play.grows('consumer IDLE/away', 'waiting', 60);
  const traces = await Promise.all([1, 2, 3, 4].map(() => lab.call('play.sendOne', { subject: 'none.a' })));
  const { spans } = await lab.call('traces.read', traces[0]!.start);
  const { unchecked } = await play.stop();

  expect(spans.at(-1)).toMatchObject({ name: 'may be dropped by a mapping', result: expect.stringContaining('99 %') });
  const { sent } = play.row('stream IN');
  expect(play.row('consumer HALF/rd')).toMatchObject({ sent, losses: [{ cause: 'mapped-away' }] });
  expect(play.row('stream SMALL')).toMatchObject({ sent, stored: 5, losses: [{ cause: 'limit' }] });
  expect(play.row('core out.a to away')).toMatchObject({ sent, waiting: 0 });
  expect(play.losses('core out.a to away')['not-subscribed']).toBeGreaterThan(0);
  expect(unchecked).toEqual([expect.stringContaining('The consumer away of IDLE had no reader for more than 1')]);
});

test('knobs and figures follow a service to its new name, and nothing is lost by that', async () => {
  const play = await PlayedLab.start(lab, SHOP);
  await play.grows('core stock.level to storefront', 'handled');
  await play.set('billing', { isRunning: false, instances: 2 });
  await play.grows('consumer ORDERS/billing', 'waiting');
  const { handled } = play.row('core stock.level to storefront');

  const text = SHOP.replaceAll('billing', 'invoices').replaceAll('storefront', 'web');
  await lab.call('play.update', { source: { text } });

  const { knobs } = play.status.services.find(({ name }) => name === 'invoices') ?? {};
  expect(knobs).toMatchObject({ isRunning: false, instances: 2 });
  expect(play.row('core stock.level to web').handled).toBeGreaterThanOrEqual(Number(handled));
  expect(play.status.balance.filter(({ lost }) => lost !== 0)).toEqual([]);
  await play.set('invoices', { isRunning: true });
  await play.grows('consumer ORDERS/invoices', 'handled', 10);
  expect((await play.stop()).balance.filter(({ lost }) => lost !== 0)).toEqual([]);
});

test('a renamed service keeps its watch, and the login and connection of its own program', async () => {
  const watch = 'watch KV_prices storefront';
  const play = await PlayedLab.start(lab, SHOP);
  await play.grows(watch, 'handled', 2);
  await play.set('warehouse', { isOwnProgram: true });
  const own = await lab.connect(['n1'], { user: 'play-warehouse', pass: 'play-warehouse' });

  for (const name of ['web', 'site']) {
    const text = SHOP.replaceAll('storefront', name).replaceAll('warehouse', `${name}-stock`);
    await lab.call('play.update', { source: { text } });
  }

  await own.flush();
  const { ownProgram } = play.status.services.find(({ name }) => name === 'site-stock') ?? {};
  expect(ownProgram?.login[0]?.value).toBe('play-warehouse');
  await own.close();
  await play.set('site-stock', { isOwnProgram: false });
  await play.until('the stand-in is back', () => play.row(watch).sent !== null);
  await play.grows(watch, 'handled', 2);
  expect(play.status.balance.filter(({ isRemoved }) => isRemoved)).toEqual([]);
  expect(play.row(watch)).toMatchObject({ readers: ['site'], twice: 0, lost: 0 });
});

test('the status follows one message until it is handled, and a start leaves no warning', async () => {
  const play = await PlayedLab.start(lab, SHOP.replace('rate: 40', 'rate: 140'));
  const outcomeAt = (service: string) =>
    play.status.trace?.steps.findLast(({ to }) => to === `service ${service}`)?.outcome;
  await play.set('shipping', { isRunning: false });
  await lab.call('play.sendOne', { subject: 'orders.{region}.paid' });
  await play.until('it waits', () => outcomeAt('shipping') === 'waiting');

  await play.set('shipping', { isRunning: true });
  await play.until('it is handled', () => outcomeAt('shipping') === 'passed');

  await play.set('storefront', { isOwnProgram: true });
  await lab.call('play.sendOne', { subject: 'stock.level' });
  await play.until('no program receives it', () => outcomeAt('storefront') === 'lost');
  for (const isRunning of [false, true, false, true]) await play.set('checkout', { isRunning });
  expect(play.status.scaledDown?.text ?? '').not.toContain('no connection');
});

test('the status says how many messages a publisher without a connection has not sent', async () => {
  const play = await PlayedLab.start(
    lab,
    'version: 1\nname: core\nsubjects: [{ subject: a.b, rate: 20, publishers: [pub], subscribers: [rd] }]',
  );
  const nodes = ['n1', 'n2', 'n3'];

  for (const node of nodes) await lab.call('node.kill', { node });
  await play.until('unsent messages', ({ scaledDown }) => scaledDown?.text.includes('pub had no connection'));
  await Promise.all(nodes.map((node) => lab.call('node.start', { node })));
  await lab.waitForLab('all nodes', (snapshot) => snapshot.nodes.every(({ state }) => state.at === 'ready'));

  expect((await play.stop()).scaledDown?.text).toMatch(
    /\d+ planned messages? w\w+ not sent, because pub had no connection/,
  );
});

test('a refusal has the words of the server, and a cure names only the limit that was reached', async () => {
  const streams = {
    COUNT: 'allow_msg_counter: true',
    EACH: 'max_msgs: 1000, max_msgs_per_subject: 2, discard: new, discard_new_per_subject: true',
    FULL: 'max_msgs: 2, max_bytes: 1000000, discard: new',
    SIZE: 'max_msgs: 1000, max_msg_size: 10',
    OLD: 'max_msgs: 2, max_bytes: 1000000, max_age: 1h',
    AGE: 'max_msgs: 100000, max_bytes: 1000000, max_age: 500ms',
  };
  const names = Object.keys(streams);
  const text = `version: 1
name: refusals
subjects: [${names.map((name) => `{ subject: ${name.toLowerCase()}.a, rate: 20, publishers: [pub] }`).join()}]
streams: [${Object.entries(streams)
    .map(([name, fields]) => `{ name: ${name}, subjects: [${name.toLowerCase()}.>], num_replicas: 3, ${fields} }`)
    .join()}]
`;
  const play = await PlayedLab.start(lab, text);

  for (const name of names) await play.until(`a loss in ${name}`, () => play.row(`stream ${name}`).lost);
  const { balance, streams: figures } = await play.stop();

  const design = parseDesign(text).design!;
  const losses = withPossibleCures({ design, system: systemOf(design) }, balance).flatMap((row) => row.losses);
  expect(losses.map(({ cause, text, cure }) => [cause, text, cure && 'label' in cure ? cure.label : null])).toEqual([
    ['refused', expect.stringMatching(/^COUNT refused them: .*counter.* \(10169\)\.$/), null],
    ['refused', expect.stringContaining('per subject exceeded (10077)'), 'Remove max_msgs_per_subject'],
    ['refused', expect.stringContaining('maximum messages exceeded (10077)'), 'Remove max_msgs'],
    ['refused', expect.stringContaining('(10054)'), 'Remove max_msg_size'],
    ['limit', expect.stringMatching(/^max_msgs removed/), 'Remove max_msgs'],
    ['limit', expect.stringMatching(/^max_age removed/), 'Remove max_age'],
  ]);
  expect(figures[0]?.lastGap?.isOver ?? true).toBe(true);
});

test('what a source or a mirror does not copy is blamed neither on a limit nor on a node', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: copies
subjects: [{ subject: in.a, rate: 20, publishers: [pub] }]
streams:
  - { name: IN, subjects: [in.>] }
  - { name: SOURCE, sources: [{ name: IN, opt_start_seq: 4 }] }
  - { name: MIRROR, mirror: { name: IN, opt_start_seq: 4 } }
`,
  );

  for (const name of ['SOURCE', 'MIRROR']) {
    await play.until(`the losses of ${name}`, () => play.row(`stream ${name}`).lost === 3);
    expect(play.row(`stream ${name}`).losses).toMatchObject([
      { cause: 'not-copied', text: `${name} did not copy them from IN.` },
    ]);
  }
});

test('the steps of one message have its republish and its failed deliveries', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: steps
subjects: [{ subject: in.a, rate: 0, publishers: [pub], subscribers: [rd] }, { subject: out.a, subscribers: [ui] }]
streams: [{ name: IN, subjects: [in.>], republish: { src: in.>, dest: out.> } }]
consumers: [{ stream: IN, durable_name: rd, ack_policy: explicit, max_deliver: 2 }]
`,
  );
  await play.set('rd', { failShare: 1 });

  await lab.call('play.sendOne', { subject: 'in.a' });
  await play.until('it is lost', ({ trace }) => trace?.steps.some(({ outcome }) => outcome === 'lost'));

  const { start, steps } = play.status.trace!;
  const { sentence, spans } = await lab.call('traces.read', start);
  expect(sentence).toMatch(/^IN\/rd gave up on it after .*rd nak'ed it twice/);
  expect(
    spans
      .filter(({ kind }) => kind !== 'wait')
      .map(nameOfSpan)
      .toSorted(),
  ).toEqual(['given up by rd', 'pub publish in.a', 'rd delivery 1', 'rd delivery 2', 'ui receives']);
  expect(steps.map(({ from, to, outcome }) => `${from} > ${to}: ${outcome}`).toSorted()).toEqual([
    'consumer IN/rd > service rd: lost',
    'service pub > subject in.a: passed',
    'stream IN > consumer IN/rd: passed',
    'stream IN > subject out.a: passed',
    'subject in.a > stream IN: passed',
    'subject out.a > service ui: passed',
  ]);
  expect((await lab.call('calls.list', { filter: { subject: 'in.a' }, limit: 0 })).total).toBe(0);
});
