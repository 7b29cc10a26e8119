import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { TestCore } from '#core/testing/test-core.ts';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { saveKnobs } from '../model/save-knobs.ts';
import { verdictOf, verdictSoFar } from '../model/verdict.ts';
import { PlayedLab } from './testing/played-lab.ts';

let lab: TestCore;
beforeAll(async () => void (lab = await TestCore.ready({ elections: 'quick' })));
afterEach(() => lab.call('play.stop', null));
afterAll(() => lab[Symbol.asyncDispose]());

/** api ─► A ─► first ─► B ─► second, at 20 messages a second. */
function chain(work: string, more = ''): string {
  return `version: 1
name: chain
services:
  - { name: first, reads: [A/first], handles: [{ input: a.in, work: ${work}, publishes: [b.out] }] }
  - { name: second, reads: [B/second] }
subjects:
  - { subject: a.in, durability: loss-critical, rate: 20, publishers: [api]${more} }
  - { subject: b.out, durability: loss-critical }
streams: [{ name: A, subjects: [a.>] }, { name: B, subjects: [b.>] }]
consumers:
  - { stream: A, durable_name: first, ack_policy: explicit }
  - { stream: B, durable_name: second, ack_policy: explicit }
`;
}

function expectWithinATenth(measured: number | null | undefined, predicted: number): void {
  expect(measured).toBeGreaterThan(0.9 * predicted);
  expect(measured).toBeLessThan(1.1 * predicted);
}

test('a stage that handles half of what arrives has the backlog and the wait that arithmetic predicts', async () => {
  const play = await PlayedLab.start(lab, chain('100ms', ', within: 1s'));
  await play.until('240 orders', () => Number(play.row('consumer A/first').sent) >= 240);
  const ended = await play.stop();

  const { sent, handled } = play.row('consumer A/first');
  const stage = ended.times.stages.find(({ service }) => service === 'first');
  expectWithinATenth(stage?.backlog, Number(sent) / 2);
  expectWithinATenth(stage?.growthPerSecond, 10);
  expectWithinATenth(stage?.drainMs, (Number(sent) / 2) * 100);
  expectWithinATenth(stage?.workMs?.median, 100);
  // Message n arrives after n × 50 ms, and its turn comes after n × 100 ms.
  expectWithinATenth(stage?.waitMs?.median, (Number(handled) / 2) * 50);
  expectWithinATenth(ended.times.ways[0]?.totalMs.p99, Number(handled) * 50 + 100);
  expect([2, 3]).toContain(stage?.instancesNeeded);
  expect(play.row('consumer B/second').sent).toBe(handled);
  expect(verdictOf(ended)).toMatchObject({
    verdict: 'slow',
    text: expect.stringContaining('not handled within 1.0 s'),
  });
});

test('a stopped stage starves the next, and one message is followed through both', async () => {
  const play = await PlayedLab.start(lab, chain('1ms', ', within: 60s'));
  await play.grows('consumer B/second', 'handled');
  const { steps } = await lab.call('play.sendOne', { subject: 'a.in' });
  expect(steps.map(({ to }) => to)).toEqual(expect.arrayContaining(['service first', 'service second']));

  await play.set('first', { isRunning: false });
  await play.grows('consumer A/first', 'waiting', 10);
  const starved = play.row('consumer B/second').sent;
  await play.grows('consumer A/first', 'waiting', 10);
  expect(play.row('consumer B/second').sent).toBe(starved);

  await play.set('first', { isRunning: true });
  await play.grows('consumer B/second', 'handled', 25);
  expect(verdictOf(await play.stop()).verdict).toBe('held');
});

test('knobs are saved in the design, and an edit of the design then counts again', async () => {
  const play = await PlayedLab.start(lab, chain('1ms'));
  const first = () => play.status.services.find(({ name }) => name === 'first')!;
  await play.set('first', { instances: 3, handleMs: 25, failShare: 0.1 });
  await play.until('the knobs', () => first().changed.length === 3);

  const before = parseDesign(chain('1ms')).design!;
  const outcome = saveKnobs(canvasOf(before), first());
  const design = outcome && 'offers' in outcome ? applyChange(before, outcome.offers[0].edit().change).design : null;

  expect(design?.services?.[0]).toMatchObject({ instances: 3, handles: [{ work: '25ms', fails: '10%' }] });
  await lab.call('play.update', { source: { text: JSON.stringify(design) } });
  await lab.call('play.update', { source: { text: chain('7ms') } });
  await play.until('the edit', () => first().knobs.handleMs === 7 && first().knobs.instances === 1);
});

test('a stopped service has the age of its oldest message, and no time from before', async () => {
  const play = await PlayedLab.start(lab, chain('10ms'));
  await play.until('a time from end to end', ({ times }) => times.ways.length > 0);

  await play.set('first', { isRunning: false });

  await play.until('the stall', ({ times }) => Number(times.stages[0]?.stalledMs) > 3_000 && times.ways.length === 0);
  expect(play.status.times.stages[0]).toMatchObject({ service: 'first', waitMs: null, instancesNeeded: null });
  expect(verdictSoFar(play.status).text).toMatch(/first handles nothing: the oldest of \d+ messages has waited \d/);
  await play.set('first', { isRunning: true });
  await play.until('new times', ({ times }) => times.stages[0]?.stalledMs === null && times.ways.length > 0);
});

test.for(['api', 'first', 'second'])('no time from end to end is shown while %s is stopped', async (service) => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: core
services: [{ name: first, handles: [{ input: a.in, publishes: [b.out] }] }]
subjects:
  - { subject: a.in, rate: 20, publishers: [api], subscribers: [first] }
  - { subject: b.out, subscribers: [second] }
`,
  );
  await play.until('a time from end to end', ({ times }) => times.ways.length > 0);

  await play.set(service, { isRunning: false });

  await play.until('no time from end to end', ({ times }) => times.ways.length === 0);
  const timed = play.status.times.stages.filter(({ waitMs }) => waitMs !== null).map((stage) => stage.service);
  expect(timed).not.toContain('second');
  if (service === 'second') expect(timed).toEqual(['first']);
  await play.set(service, { isRunning: true });
  await play.until('new times', ({ times }) => times.ways.length > 0);
});

test('requests to a stopped replier are not called lost messages', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: asks
services: [{ name: pricing, handles: [{ input: price.quote }] }]
subjects: [{ subject: price.quote, kind: request, rate: 40, publishers: [api], subscribers: [pricing] }]
`,
  );
  await play.grows('core price.quote to pricing', 'handled');
  await play.set('pricing', { isRunning: false });
  await play.grows('core price.quote to pricing', 'lost');

  expect(verdictOf(await play.stop()).text).toMatch(/^No message was lost\. \d+ requests got no reply/);
});

test('callers time out behind a slow replier, and not once it has enough concurrency', async () => {
  const design = (concurrency: number) => `version: 1
name: asks
services: [{ name: pricing, concurrency: ${concurrency}, handles: [{ input: price.quote, work: 200ms }] }]
subjects: [{ subject: price.quote, kind: request, timeout: 3s, rate: 40, publishers: [api], subscribers: [pricing] }]
`;
  const slow = await PlayedLab.start(lab, design(1));
  await slow.until('timeouts', ({ times }) => Number(times.requests[0]?.timedOut) > 5);
  expect(verdictOf(await slow.stop())).toMatchObject({
    verdict: 'slow',
    text: expect.stringContaining('on price.quote timed out after 3.0 s'),
  });

  const quick = await PlayedLab.start(lab, design(20));
  await quick.grows('core price.quote to pricing', 'handled', 40);
  const ended = await quick.stop();
  expect(ended.times.requests).toMatchObject([{ answered: ended.balance[0]?.sent, timedOut: 0, failed: 0 }]);
  expect(verdictOf(ended).verdict).toBe('held');
});

test('each instance has its own subject, or its own consumer of all messages', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: own
placeholders: [{ name: node, type: slug }]
services:
  - { name: agent, instances: 3, per_instance: ["{node}"] }
  - { name: cache, instances: 2, reads: [NEWS/cache], per_instance: [NEWS/cache] }
subjects:
  - { subject: "command.{node}", rate: 30, publishers: [api], subscribers: [agent] }
  - { subject: news.item, rate: 30, publishers: [api] }
streams: [{ name: NEWS, subjects: [news.>] }]
consumers: [{ stream: NEWS, durable_name: cache, ack_policy: explicit }]
`,
  );
  await play.grows('consumer NEWS/cache', 'handled', 30);
  const { balance } = await play.stop();

  expect(balance.map(({ readers }) => readers.join()).toSorted()).toEqual(['agent', 'cache', 'cache']);
  for (const { sent, handled, twice } of balance) expect({ handled, twice }).toEqual({ handled: sent, twice: 0 });
});

test('a within counts first messages, and those of which an output is lost', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: rows
services:
  - { name: splitter, handles: [{ input: file.in, publishes: [{ subject: row.out, count: 200 }] }] }
  - { name: loader, handles: [{ input: row.out, fails: 0.5% }] }
subjects:
  - { subject: file.in, rate: 10, within: 60s, publishers: [ftp], subscribers: [splitter] }
  - { subject: row.out, subscribers: [loader] }
`,
  );
  await play.grows('core file.in to splitter', 'handled', 30);
  const ended = await play.stop();

  expect(ended.times.limits).toMatchObject([{ of: play.row('core file.in to splitter').sent }]);
  expect(verdictOf(ended).verdict).toBe('slow');
});

test('a caller that waits for its replier is not the one that needs instances', async () => {
  const play = await PlayedLab.start(
    lab,
    `version: 1
name: rides
services:
  - { name: match, instances: 4, handles: [{ input: ride.asked, requests: [geo.route] }] }
  - { name: geo, handles: [{ input: geo.route, work: 125ms }] }
subjects:
  - { subject: ride.asked, rate: 20, publishers: [app] }
  - { subject: geo.route, timeout: 60s, subscribers: [{ name: geo, queue: geo }] }
streams: [{ name: RIDE, subjects: [ride.>] }]
consumers: [{ stream: RIDE, durable_name: match, ack_policy: explicit }]
`,
  );
  await play.grows('consumer RIDE/match', 'waiting', 90);

  expect(verdictOf(await play.stop()).text).toMatch(/match falls behind by .*: geo needs 3 instances/);
});
