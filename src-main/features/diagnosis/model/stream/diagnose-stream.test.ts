import { expect, test } from 'vitest';
import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { Background } from '../background.ts';
import type { ConsumerCase } from '../consumer/case.ts';
import { caseOfCounters } from '../consumer/from-counters.ts';
import { at, figures } from '../consumer/testing/sample-case.ts';
import { diagnoseSilentStream, diagnoseStream } from './diagnose-stream.ts';

const STORED = '2026-12-24T12:00:00Z';
const NOW = Date.parse(STORED) + 3_600_000;

type Reader = Pick<ConsumerCase, 'config' | 'first' | 'second'> & { nextAt?: number };

/** The diagnosis, as text, of a stream that stored two messages an hour ago. */
function said(
  config: StreamConfig,
  background: Partial<Background> = {},
  readers: Reader[] = [],
  leader: string | null = null,
): string {
  const range = { first_seq: 1, first_ts: STORED, last_seq: 2, last_ts: STORED };
  const state = { ...range, messages: 2, bytes: 80, consumers: 0, subjects: 1, deleted: 0 };
  const cluster = { leader, group: null, replicas: [] };
  const flow = { config, created: null, first: state, second: state, apartMs: 2_000 };
  const consumers = readers.map(({ nextAt, ...own }) => ({
    ...caseOfCounters({
      stream: config.name,
      consumer: 'w',
      created: Date.parse(STORED),
      ...own,
      apartMs: 2_000,
      streamConfig: config,
      state,
      flow,
      now: NOW,
    }),
    next: nextAt ? { seq: 1, size: 1, at: nextAt } : null,
  }));
  return JSON.stringify(
    diagnoseStream({
      who: config.name,
      stream: { config, state, cluster, revision: '', created: STORED, mirror: null, sources: [], move: null },
      flow,
      background: { changes: [], consumers: [], subscribers: [], newest: null, remarks: [], ...background },
      bucket: bucketKindOf(config),
      keyCounts: null,
      unusedChunks: null,
      consumers,
      closer: new Map(),
      silentConsumers: [],
      schedules: { schedules: [], unread: 0 },
      orphans: null,
      members: [],
      storage: { account: null, server: null },
      copies: [],
      origins: new Map([['KV_origin', { name: 'KV_origin', subjects: ['$KV.origin.>'] }]]),
      cameAfterCopies: null,
      reusedIds: [],
      now: NOW,
    }),
  );
}

test('a wipe is no loss for a stream that has older messages', () => {
  const wipedAt = (at: number) => said({ name: 'S' }, { changes: [{ kind: 'wipe', at, text: '' }] });

  expect(wipedAt(NOW)).not.toContain('stream.wiped');
  expect(wipedAt(NOW - 7_200_000)).toContain('stream.wiped');
});

test('a stream with fewer members than num_replicas says so', () => {
  expect(said({ name: 'S', num_replicas: 3 }, {}, [], 'n1')).toContain('S has 1 of 3 replicas.');
  expect(said({ name: 'S', num_replicas: 1 }, {}, [], 'n1')).not.toContain('few-replicas');
});

test('an object store whose chunks were not counted says so', () => {
  expect(said({ name: 'OBJ_files' })).toContain('{"code":"bucket.missing-chunks","result":"not-checked"');
  expect(said({ name: 'S' })).not.toContain('bucket.missing-chunks');
});

test('only wildcards match the random part of an inbox', () => {
  expect(said({ name: 'S', subjects: ['*.orders'] })).not.toContain('matches inboxes');
  expect(said({ name: 'S', subjects: ['*.>'] })).toContain('matches inboxes');
});

test('the origin decides about the duplicates in a mirror', () => {
  const text = said(
    { name: 'M', mirror: { name: 'S' } },
    { newest: { count: 2, withId: 2, copies: 1, sameId: { id: 'a', seqs: [1, 2], apartMs: 5_000 } } },
  );

  expect(text).toContain('Its origin S knows an id');
});

test('says that no counter has dropped duplicates', () => {
  expect(said({ name: 'S', duplicate_window: 120e9 })).toContain('neither stored nor counted');
});

test('a bucket can have unlimited history, keys with their own TTL, and a deletion as its last write', () => {
  const text = said({ name: 'KV_b', max_msgs_per_subject: -1, max_age: 7_200e9, allow_msg_ttl: true });

  expect(text).toContain('A TTL of its own can only shorten that');
  expect(text).not.toMatch(/only the newest value|newest key/);
});

test('a mirror cannot get a transform later', () => {
  expect(said({ name: 'KV_b', mirror: { name: 'KV_origin' } })).toContain('as a source and a subject transform');
});

test('a stream whose replicas are unknown is promised no election', () => {
  expect(JSON.stringify(diagnoseSilentStream('S', [], 'stream is offline', []))).not.toContain('An election');
});

test.each([
  [3, '"code":"consumer.behind","severity":"info"'],
  [400, '"code":"consumer.behind","severity":"warning"'],
])('a growing backlog whose next message has waited for %i s', (seconds, finding) => {
  const reader = {
    config: {},
    first: { ...figures, num_pending: 50 },
    second: { ...figures, num_pending: 60, delivered: at(14, 14) },
    nextAt: NOW - seconds * 1_000,
  };

  expect(said({ name: 'S' }, {}, [reader])).toContain(finding);
});

test.each([
  ['an ephemeral consumer without a client', {}, false, 'stream.consumer-idle'],
  ['an ephemeral consumer with a client', {}, true, 'consumer.unknown'],
  ['a durable without a client', { durable_name: 'w' }, false, 'consumer.nobody-listens'],
])('%s has delivered nothing for an hour', (_, kind, isBound, code) => {
  const still = { ...figures, num_pending: 2, delivered: at(0, 0), ack_floor: at(0, 0), push_bound: isBound };
  const reader: Reader = {
    config: { ...kind, deliver_subject: 'inbox', ack_policy: 'none', inactive_threshold: 7_200e9 },
    second: still,
    first: still,
  };

  expect(said({ name: 'S' }, {}, [reader])).toContain(code);
});

test('a push consumer without a subscriber is a warning also if a restart has erased the time of its last delivery', () => {
  const still = { ...figures, num_pending: 1, delivered: at(1, 1), ack_floor: at(1, 1), push_bound: false };
  const reader: Reader = {
    config: { durable_name: 'w', deliver_subject: 'push.w' },
    second: still,
    first: still,
  };

  const text = said({ name: 'S' }, {}, [reader]);

  expect(text).toMatch(/consumer\.nobody-listens.*No client subscribes to push\.w/);
  expect(text).not.toContain('show no delivery');
  expect(said({ name: 'S', retention: 'workqueue' }, {}, [reader])).toMatch(/No client subscribes to push\.w/);
});

test.each([
  [1, true],
  [2, false],
])('with %d of 2 messages pending, an interest stream names a remainder: %s', (pending, hasRemainder) => {
  const still = { ...figures, num_pending: pending, delivered: at(0, 0), ack_floor: at(0, 0) };
  const reader = {
    config: { filter_subject: 'a' },
    second: still,
    first: still,
  };

  expect(said({ name: 'S', retention: 'interest' }, {}, [reader]).includes('1 more that no consumer')).toBe(
    hasRemainder,
  );
});
