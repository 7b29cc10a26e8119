import { expect, test } from 'vitest';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { permanentChanges } from './permanent-changes.ts';

const HOUR = 3_600e9;
const CONTENT = { messages: 10, bytes: 1_000, consumers: 0, subjects: 8, first_ts: '2026-01-01T00:00:00Z' };
const TWO_HOURS_LATER = Date.parse('2026-01-01T02:00:00Z');
type Fields = Partial<StreamConfig>;

test.each<[Fields, Fields, string[]]>([
  [{}, { sealed: true }, ['locks']],
  [{}, { deny_delete: true, deny_purge: true }, ['locks', 'locks']],
  [{ deny_delete: true }, { description: 'a' }, []],
  [{ mirror: { name: 'B' } }, { mirror: null }, ['locks']],
  [{}, { subject_delete_marker_ttl: HOUR }, ['enables']],
  [{}, { allow_msg_schedules: true }, ['enables']],
  [{}, { max_msgs: 9 }, ['deletes']],
  [{}, { max_msgs: 10 }, []],
  [{}, { max_bytes: 999 }, ['deletes']],
  [{}, { max_age: HOUR }, ['deletes']],
  [{}, { max_age: 3 * HOUR }, []],
  [{}, { max_msgs_per_subject: 2 }, ['deletes']],
  [{}, { max_msgs_per_subject: 3 }, []],
  [{}, { retention: 'interest' }, ['deletes']],
  [{}, { discard: 'new', max_msgs: 1 }, []],
  [{ discard: 'new', max_msgs: 1 }, { discard: 'old' }, ['deletes']],
  [{ discard: 'new', max_msgs: 10 }, { discard: 'old' }, []],
  [{ num_replicas: 3 }, { num_replicas: 1 }, []],
  [{}, { sealed: true, storage: 'memory' }, []],
])('a stream with %j that gets %j: %j', (fields, change, kinds) => {
  const before = { name: 'A', ...fields };

  const found = permanentChanges(before, { ...before, ...change }, CONTENT, TWO_HOURS_LATER);

  expect(found.map(({ kind }) => kind)).toEqual(kinds);
});
