import { jetstreamManager } from '@nats-io/jetstream';
import { beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { EMPTY_DRAFT } from '../../model/empty-draft.ts';
import type { TraceHop, TraceStep } from '../../model/trace.ts';

const lab = forAllTests(() => TestCore.ready());
const app = forAllTests(() => lab.connect(['n1'], { name: 'listener' }));

beforeAll(async () => {
  const manager = await jetstreamManager(app);
  await manager.streams.add({ name: 'TRACED', subjects: ['traced.>'], num_replicas: 3 });
  await manager.consumers.add('TRACED', { durable_name: 'takes', filter_subject: 'traced.a' });
  await manager.consumers.add('TRACED', { durable_name: 'other', filter_subject: 'traced.b' });
  const groups = lab.topic('raft.groups', null);
  await until('the group is known', () => groups.value?.find((item) => item.id === 'stream/TRACED')?.leader);
});

const draft = { ...EMPTY_DRAFT, subject: 'traced.a', body: 'x' };
const stepsOf = ({ hops }: { hops: TraceHop[] }) => hops.flatMap((hop) => hop.steps);
const stored = async () => (await (await jetstreamManager(app)).streams.info('TRACED')).state.messages;

test('traces a message to its stream and listeners without storing it', async () => {
  app.subscribe('traced.*');
  // Repeat the trace until it shows the subscriber. The message may be published on another node, which learns about
  // the subscription a little later.
  const report = await until('the listener is on the path', async () => {
    const traced = await lab.call('trace.publish', { draft, isOnlyTraced: true });
    const isHeard = (step: TraceStep) => step.at === 'out' && step.to === 'client' && step.subscription === 'traced.*';
    return traced.at === 'traced' && stepsOf(traced).some(isHeard) ? traced : null;
  });

  const steps = stepsOf(report);
  expect(report.hops[0]?.hop).toBe('');
  expect(report.hops[0]?.steps[0]).toMatchObject({ at: 'in', from: 'client', subject: 'traced.a' });
  expect(steps).toContainEqual(expect.objectContaining({ at: 'stored', stream: 'TRACED', error: null }));
  expect(report).toMatchObject({
    isOnlyTraced: true,
    result: null,
    replicas: [],
    consumers: [{ name: 'takes', state: null }],
  });
  expect(await stored()).toBe(0);
});

test('a message that is traced is stored by every replica, and its consumers are named', async () => {
  const report = await lab.call('trace.publish', { draft, isOnlyTraced: false });

  expect(report).toMatchObject({
    at: 'traced',
    result: { at: 'acked', ack: { stream: 'TRACED', seq: 1 } },
    replicas: [{ isLeader: true, state: 'stored' }, { state: 'stored' }, { state: 'stored' }],
    consumers: [{ name: 'takes', filters: ['traced.a'], state: 'pending' }],
  });
  expect(await stored()).toBe(1);
});

test('every consumer of the stream is named, also after the first 256', async () => {
  const manager = await jetstreamManager(app);
  const names = Array.from({ length: 260 }, (_, i) => `many-${i}`);
  await manager.streams.add({ name: 'MANY', subjects: ['many'] });
  // One at a time: sent at once, all would have to be created within the timeout of one request.
  for (const name of names) await manager.consumers.add('MANY', { durable_name: name, mem_storage: true });

  const report = await lab.call('trace.publish', { draft: { ...draft, subject: 'many' }, isOnlyTraced: false });

  if (report.at !== 'traced') throw new Error(JSON.stringify(report));
  expect(report.consumers.map((consumer) => consumer.name).toSorted()).toEqual(names.toSorted());
});

test('names the consumers of a message that its stream renames', async () => {
  const manager = await jetstreamManager(app);
  const subject_transform = { src: 'old.*', dest: 'new.{{wildcard(1)}}' };
  await manager.streams.add({ name: 'RENAMES', subjects: ['old.*'], subject_transform });
  await manager.consumers.add('RENAMES', { durable_name: 'before', filter_subject: 'old.a' });
  await manager.consumers.add('RENAMES', { durable_name: 'after', filter_subject: 'new.a' });

  const report = await lab.call('trace.publish', { draft: { ...draft, subject: 'old.a' }, isOnlyTraced: false });

  expect(report).toMatchObject({ consumers: [{ name: 'after' }] });
});

test('traces a message that no stream stores', async () => {
  const report = await lab.call('trace.publish', { draft: { ...draft, subject: 'nowhere.a' }, isOnlyTraced: true });

  if (report.at !== 'traced') throw new Error(JSON.stringify(report));
  expect(stepsOf(report).some((step) => step.at === 'stored')).toBe(false);
  expect(report.consumers).toEqual([]);
});
