import { describe, expect, test } from 'vitest';
import { diffStreamConfig, estimateStream, readStreamConfig, type StreamConfig } from './index.ts';

const NOW: StreamConfig = { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, max_age: 0, storage: 'file' };
const holds = { messages: 1_000, bytes: 5_000_000, consumers: 3 };
const diff = (after: Partial<StreamConfig>, before: Partial<StreamConfig> = {}) =>
  diffStreamConfig({ ...NOW, ...before }, { ...NOW, ...before, ...after }, holds);

test('explicit default values are no change', () => {
  expect(
    diff({ max_msgs: -1, duplicate_window: 120e9, placement: {}, metadata: { '_nats.level': '5' }, mirror: null }),
  ).toEqual([]);
});

describe('changes that the server refuses', () => {
  test.each<[Partial<StreamConfig>, Partial<StreamConfig>, number]>([
    [{ name: 'OTHER' }, {}, 10056],
    [{ storage: 'memory' }, {}, 10052],
    [{ retention: 'workqueue' }, {}, 10052],
    [{ retention: 'limits' }, { retention: 'workqueue' }, 10052],
    [{ persist_mode: 'async' }, {}, 10052],
    [{ allow_msg_counter: true }, {}, 10052],
    [{ allow_msg_ttl: false }, { allow_msg_ttl: true }, 10052],
    [{ allow_msg_schedules: false }, { allow_msg_schedules: true }, 10052],
    [{ deny_delete: false }, { deny_delete: true }, 10052],
    [{ deny_purge: false }, { deny_purge: true }, 10052],
    [{ sealed: false }, { sealed: true }, 10052],
    [{ mirror: { name: 'X' } }, {}, 10034],
    [{ mirror: { name: 'Y' } }, { subjects: [], mirror: { name: 'X' } }, 10055],
    [{ num_replicas: 1, placement: { tags: ['a'] } }, {}, 10123],
  ])('%o', (after, before, code) => {
    expect(diff(after, before).find((change) => change.refused !== undefined)?.code).toBe(code);
  });
});

describe('effects of a change on stored messages', () => {
  test.each<[Partial<StreamConfig>, Partial<StreamConfig>, RegExp]>([
    [{ num_replicas: 5 }, {}, /copy 1,000 messages .* to 2 more servers/],
    [{ num_replicas: 1 }, {}, /delete 2 of 3 copies/],
    [{ placement: { tags: ['node:n1'] } }, {}, /to other servers/],
    [{ max_msgs: 400 }, {}, /its oldest 600 messages/],
    [{ max_bytes: 1_000_000 }, {}, /about 3\.81 MiB/],
    [{ max_age: 60e9 }, {}, /older than 1 min/],
    [{ max_msgs_per_subject: 1 }, {}, /only the newest message /],
    [{ retention: 'interest' }, {}, /no consumer needs/],
    [{ sealed: true }, {}, /no new messages/],
  ])('%o', (after, before, words) => {
    expect(
      diff(after, before)
        .map((change) => change.moves ?? '')
        .join(' '),
    ).toMatch(words);
  });

  test('a limit above the current size removes no messages', () => {
    expect(diff({ max_msgs: 5_000, max_bytes: 9_000_000 }).every((change) => change.moves === undefined)).toBe(true);
  });

  test.each([{ max_msgs: 400 }, { max_bytes: 1_000_000 }])('with discard new, %o removes no messages', (limit) => {
    expect(diff(limit, { discard: 'new' })).toEqual([
      { field: Object.keys(limit)[0], from: -1, to: Object.values(limit)[0], note: expect.stringMatching(/keeps its/) },
    ]);
  });

  test('notes a promoted mirror, a removed subject and a first_seq without effect', () => {
    expect(diff({ mirror: null }, { subjects: [], mirror: { name: 'X' } }).map((change) => change.note)).toContainEqual(
      expect.stringMatching(/independent stream/),
    );
    expect(diff({ subjects: ['orders.eu'] })[0]?.note).toMatch(/no longer stores new messages on orders\.>/);
    expect(diff({ first_seq: 9 })[0]?.note).toMatch(/sequences do not change/);
  });
});

describe('estimate', () => {
  const traffic = { rate: 100, size: 954, subjectBytes: 16 };

  test('names the first limit that takes effect, and the size on one and on all replicas', () => {
    const estimate = estimateStream({ ...NOW, max_age: 3_600e9, max_bytes: 1e9 }, traffic);

    expect(estimate).toMatchObject({
      bytesPerDay: 8_640_000_000,
      limit: 'max_age',
      fullAfter: 3_600,
      messages: 360_000,
      bytes: 360_000_000,
      bytesOnAll: 1_080_000_000,
      whenFull: 'oldest-go',
    });
  });

  test('says when the storage is full if the stream has no limit', () => {
    expect(estimateStream(NOW, traffic, 1e9)).toMatchObject({
      limit: null,
      bytes: null,
      storeFullAfter: 10_000,
      whenFull: 'grows',
    });
    expect(estimateStream({ ...NOW, max_msgs: 100, discard: 'new' }, traffic).whenFull).toBe('new-refused');
    expect(estimateStream({ ...NOW, max_msgs: 100 }, { rate: 0, size: 10 })).toMatchObject({
      bytes: null,
      bytesPerDay: 0,
    });
  });
});

test('names the path of each invalid value', () => {
  expect(readStreamConfig({ name: 'A', sources: [{ filter: 1 }], discard: 'maybe' })).toMatchObject({
    ok: false,
    problems: [{ path: 'sources.0.name' }, { path: 'discard' }],
  });
  expect(readStreamConfig({ max_age: '24h' })).toMatchObject({
    problems: [
      { path: 'name', text: 'it is missing, and must be text' },
      { path: 'max_age', text: 'it must be a number, not "24h"' },
    ],
  });
  expect(readStreamConfig(JSON.parse('{"name": "A", "__proto__": {"subjects": 5}}'))).toMatchObject({ ok: true });
});
