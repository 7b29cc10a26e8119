import { AckPolicy, jetstream, jetstreamManager, RetentionPolicy } from '@nats-io/jetstream';
import { nanos } from '@nats-io/transport-node';
import { beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { Answer, Delivery, PlaygroundState } from '../../model/playground.ts';

const lab = forAllTests(() => TestCore.ready());
const app = forAllTests(() => lab.connect());
const manager = forAllTests(() => jetstreamManager(app));

beforeAll(async () => {
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3, retention: RetentionPolicy.Limits });
  for (let i = 1; i <= 10; i++) await jetstream(app).publish(`jobs.${i}`, `{"job":${i}}`);
});

async function open(consumer: string, config: object = {}) {
  await manager.consumers.add('JOBS', {
    durable_name: consumer,
    ack_policy: AckPolicy.Explicit,
    ack_wait: nanos(30_000),
    ...config,
  });
  const { id } = await lab.call('playground.open', { stream: 'JOBS', consumer });
  const state = lab.topic('playground.state', { id });
  const when = (what: string, is: (state: PlaygroundState) => boolean) =>
    until(what, () => (state.value && is(state.value) ? state.value : null), { lastSeen: () => state.value });
  const pull = (count: number) => lab.call('playground.pull', { id, count, expiresMs: 2_000, group: null });
  const answer = (delivery: Delivery | undefined, how: Answer) =>
    lab.call('playground.answer', { id, delivery: delivery?.id ?? 0, answer: how });
  return { id, when, pull, answer };
}

const bySeq = (state: PlaygroundState, seq: number, attempt = 1) =>
  state.deliveries.find((delivery) => delivery.streamSeq === seq && delivery.attempt === attempt);

test('answers pulled messages with ack, nak, term and progress, and shows the consumer’s figures', async () => {
  const hand = await open('hand');
  await hand.pull(5);
  const five = await hand.when('five are there', ({ deliveries }) => deliveries.length === 5);
  expect(five.deliveries.map((delivery) => delivery.streamSeq)).toEqual([5, 4, 3, 2, 1]);
  expect(bySeq(five, 1)).toMatchObject({ attempt: 1, subject: 'jobs.1', head: '{"job":1}', state: { at: 'open' } });
  expect((bySeq(five, 1)?.deadline ?? 0) - (bySeq(five, 1)?.deliveredAt ?? 0)).toBe(30_000);

  await hand.answer(bySeq(five, 1), { how: 'double-ack' });
  await hand.answer(bySeq(five, 2), { how: 'ack' });
  await hand.answer(bySeq(five, 3), { how: 'nak', delayMs: 0 });
  await hand.answer(bySeq(five, 4), { how: 'term', reason: 'not wanted' });
  await hand.answer(bySeq(five, 5), { how: 'progress' });
  const reported = await hand.when(
    'the floor is at 2 and two are in flight',
    ({ figures }) => figures?.floorStreamSeq === 2 && figures.ackPending === 2 && figures.pending === 5,
  );
  expect(bySeq(reported, 1)?.state).toMatchObject({ at: 'double-acked' });
  expect(bySeq(reported, 4)?.state).toMatchObject({ at: 'termed', note: 'not wanted' });
  expect(bySeq(reported, 5)?.deadline).toBeGreaterThan(bySeq(five, 5)?.deadline ?? Infinity);

  await hand.pull(1);
  await hand.when(
    '3 came again and is counted',
    (state) => bySeq(state, 3, 2) !== undefined && (state.figures?.redelivered ?? 0) > 0,
  );
  await lab.call('playground.close', { id: hand.id });
  await expect(
    lab.call('playground.pull', { id: hand.id, count: 1, expiresMs: 500, group: null }),
  ).rejects.toMatchObject({ code: 'playground-unknown' });
});

test('shows when the ack wait of a delivery has passed, and when a pull request has ended', async () => {
  const hand = await open('slow', { backoff: [nanos(300), nanos(60_000)], max_deliver: 3, filter_subject: 'jobs.1' });
  await hand.pull(1);
  const late = await hand.when('the deadline passed', (state) => bySeq(state, 1)?.state.at === 'late');
  expect((bySeq(late, 1)?.deadline ?? 0) - (bySeq(late, 1)?.deliveredAt ?? 0)).toBe(300);

  await hand.pull(3);
  const second = await hand.when('it came again', (state) => bySeq(state, 1, 2) !== undefined);
  expect((bySeq(second, 1, 2)?.deadline ?? 0) - (bySeq(second, 1, 2)?.deliveredAt ?? 0)).toBe(60_000);
  const ended = await hand.when('the request ended', ({ asked, lastEnd }) => asked === 0 && lastEnd !== null);
  expect(ended.lastEnd).toBe('The pull request expired');
  await lab.call('playground.close', { id: hand.id });
});

test('says what the next pull gets, and that a nak of the last delivery brings no other one', async () => {
  const hand = await open('last', { max_deliver: 1, filter_subject: 'jobs.9' });
  const first = await hand.when('the figures', ({ figures }) => figures !== null);
  expect(first.figures?.next).toMatchObject({ gets: 'messages', most: 1 });

  await hand.pull(1);
  const { deliveries } = await hand.when('it came', (state) => state.deliveries.length === 1);
  await hand.answer(deliveries[0], { how: 'nak', delayMs: 0 });

  const reported = await hand.when('it is refused', (state) => state.deliveries[0]?.state.at === 'naked');
  expect(reported.deliveries[0]?.state).toMatchObject({ note: 'no redelivery: max_deliver is 1' });
  await lab.call('playground.close', { id: hand.id });
});

test('shows messages of a push consumer at once, and refuses to pull from it', async () => {
  const hand = await open('pushed', { deliver_subject: 'push.here', filter_subject: 'jobs.2' });
  const state = await hand.when('one was pushed', ({ deliveries }) => deliveries.length === 1);

  expect(state).toMatchObject({ kind: 'push', deliveries: [{ streamSeq: 2 }] });
  await expect(hand.pull(1)).rejects.toMatchObject({ code: 'not-allowed' });
  await hand.answer(state.deliveries[0], { how: 'ack' });
  await hand.when('nothing is in flight', ({ figures }) => figures?.ackPending === 0);
  await lab.call('playground.close', { id: hand.id });
});

test('refuses to open a consumer that does not exist, and reports one that was deleted', async () => {
  await expect(lab.call('playground.open', { stream: 'JOBS', consumer: 'none' })).rejects.toMatchObject({
    code: 'consumer-not-found',
  });
  const hand = await open('going');
  await hand.when('figures are there', ({ figures }) => figures !== null);
  await manager.consumers.delete('JOBS', 'going');
  await hand.when('it is said', ({ figures, problem }) => figures === null && (problem ?? '').includes('10014'));
  await lab.call('playground.close', { id: hand.id });
});

test('captures dead letters, shows their messages, republishes and removes them', async () => {
  const capture = lab.topic('deadLetters.capture', null);
  await until('nothing is captured', () => capture.value?.at === 'missing');
  await expect(
    lab.call('deadLetters.list', { before: null, stream: null, consumer: null, limit: 10 }),
  ).rejects.toMatchObject({ code: 'dead-letters-not-kept' });
  await lab.call('deadLetters.create', { name: 'DEAD', replicas: 3, maxAge: 0 });
  expect(await lab.call('deadLetters.list', { before: null, stream: null, consumer: null, limit: 10 })).toEqual({
    letters: [],
    next: null,
  });
  const hand = await open('giving', { max_deliver: 1, ack_wait: nanos(300), filter_subject: 'jobs.7' });
  await hand.pull(1);
  const ending = await open('ending', { filter_subject: 'jobs.8' });
  await ending.pull(1);
  const one = await ending.when('one is there', ({ deliveries }) => deliveries.length === 1);
  await ending.answer(bySeq(one, 8), { how: 'term', reason: 'poison' });
  await until('both advisories are kept', () => capture.value.at === 'captured' && capture.value.messages === 2, {
    lastSeen: () => capture.value,
  });

  const list = (consumer: string | null = null) =>
    lab.call('deadLetters.list', { before: null, stream: 'JOBS', consumer, limit: 10 });
  const { letters, next } = await list();
  expect((await list('giving')).letters).toMatchObject([{ streamSeq: 7 }]);
  const exhausted = letters.find((letter) => letter.kind === 'max-deliveries');
  const termed = letters.find((letter) => letter.kind === 'terminated');
  expect(next).toBeNull();
  expect(exhausted).toMatchObject({
    streamSeq: 7,
    deliveries: 1,
    message: { at: 'there', subject: 'jobs.7', head: '{"job":7}' },
  });
  expect(termed).toMatchObject({ streamSeq: 8, reason: 'poison' });

  const draft = { ...EMPTY_DRAFT, subject: 'jobs.fixed', body: '{"job":7,"fixed":true}' };
  const again = await lab.call('deadLetters.republish', {
    advisorySeq: exhausted?.advisorySeq ?? 0,
    draft,
    removeMessage: true,
    removeAdvisory: true,
  });
  expect(again).toMatchObject({ result: { at: 'acked', ack: { stream: 'JOBS' } }, removed: ['message', 'advisory'] });
  const refused = await lab.call('deadLetters.republish', {
    advisorySeq: termed?.advisorySeq ?? 0,
    draft: { ...draft, subject: 'nostream.x' },
    removeMessage: true,
    removeAdvisory: true,
  });
  expect(refused).toMatchObject({ result: { at: 'refused' }, removed: [] });
  expect((await list()).letters).toMatchObject([{ streamSeq: 8, message: { at: 'there' } }]);

  const asItWas = await lab.call('deadLetters.republish', {
    advisorySeq: termed?.advisorySeq ?? 0,
    draft: null,
    removeMessage: false,
    removeAdvisory: false,
  });
  expect(asItWas.result).toMatchObject({ at: 'acked' });
  const removal = { advisorySeq: termed?.advisorySeq ?? 0, message: true, advisory: false };
  await lab.call('deadLetters.remove', removal);
  expect((await list()).letters).toMatchObject([{ streamSeq: 8, message: { at: 'gone' } }]);
  await lab.call('deadLetters.remove', { ...removal, advisory: true });
  expect((await list()).letters).toEqual([]);
  for (const { id } of [hand, ending]) await lab.call('playground.close', { id });
});
