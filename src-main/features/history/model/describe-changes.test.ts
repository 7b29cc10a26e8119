import { expect, test } from 'vitest';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { SeenChange } from './change.ts';
import { describeBreak, describeEvents, describeSeen } from './describe-changes.ts';

let id = 0;
const event = (over: Partial<TimelineEvent>): TimelineEvent => ({
  id: ++id,
  lane: 'actions',
  kind: 'node.kill',
  at: 1_000,
  endedAt: null,
  open: false,
  title: '',
  text: '',
  severity: 'info',
  actor: null,
  node: null,
  group: null,
  causeId: null,
  facts: {},
  ...over,
});
const seen = (over: Partial<SeenChange>): SeenChange => ({
  what: 'created',
  thing: 'stream/ORDERS',
  at: 60_000,
  after: 55_000,
  field: null,
  from: null,
  to: null,
  ...over,
});
const elected = (group: string, from: string | null, to: string, over: Partial<TimelineEvent> = {}) =>
  event({ kind: 'leader.elected', group: `stream/${group}`, facts: { group, from, to }, ...over });

test('names the field, both values and who changed it', () => {
  const update = event({ kind: 'stream.update', at: 57_000, actor: 'cli', facts: { stream: 'ORDERS' } });
  const change = seen({ what: 'config', field: 'max_age', from: '0', to: '86400000000000' });

  expect(describeSeen(change, [update])).toMatchObject({
    at: 57_000,
    after: null,
    by: 'cli',
    event: update.id,
    text: 'Stream ORDERS: Max age (max_age) changed from no limit to 1 d from the command line.',
  });
});

test.each([
  ['another stream', { facts: { stream: 'OTHER' } }],
  ['a consumer of the stream', { facts: { stream: 'ORDERS', consumer: 'billing' } }],
  ['a refused change', { severity: 'late' as const }],
  ['an earlier change', { at: 30_000 }],
  ['an edit of another field', { facts: { stream: 'ORDERS', changed: 'max_msgs' } }],
  ['an edit to another value', { facts: { stream: 'ORDERS', changed: 'max_age', max_age: 2 } }],
  ['another action', { kind: 'stream.purge' }],
] as const)('does not name who did it from the event of %s', (_, over) => {
  const update = event({ kind: 'stream.update', at: 57_000, actor: 'app', facts: { stream: 'ORDERS' }, ...over });

  expect(describeSeen(seen({ what: 'config', field: 'max_age', from: '0', to: '1' }), [update])).toMatchObject({
    at: 60_000,
    after: 55_000,
    by: null,
    event: null,
  });
});

test('says since when something is gone if nobody looked for a while', () => {
  const after = new Date(2026, 11, 22, 23, 10).getTime();

  expect(describeSeen(seen({ what: 'deleted', after, at: after + 36e6 }), []).text).toBe(
    'Stream ORDERS was deleted, at some time after 2026-12-22 23:10:00.',
  );
  expect(describeSeen(seen({ what: 'deleted' }), []).text).toBe('Stream ORDERS was deleted.');
});

test('tells of moved leaders, but not of first ones', () => {
  const moves = [elected('ORDERS', 'n1', 'n3'), elected('NEW', null, 'n2'), elected('SAME', 'n2', 'n2')];

  expect(describeEvents(moves).map((item) => item.text)).toEqual(['The leader of ORDERS moved from n1 to n3.']);
});

test('one line tells of many leaders that one cause has moved', () => {
  const moves = ['A', 'B', 'C', 'D', 'E', 'F', 'G'].map((group) => elected(group, 'n1', 'n3', { causeId: 7 }));

  expect(describeEvents(moves).map((item) => item.text)).toEqual([
    'The leaders of 7 groups moved: A, B, C, D, E and 2 more.',
  ]);
});

test('tells how long a killed node was away', () => {
  const kill = event({ node: 'n1', text: 'With its proof.', actor: 'app' });
  const text = 'n1 was killed with SIGKILL by you.';
  const ready = event({ kind: 'node.ready', node: 'n1', at: 43_000 });

  expect(describeEvents([kill]).map((item) => item.text)).toEqual([text]);
  expect(describeEvents([kill, ready])).toMatchObject([
    { what: 'node', thing: 'node/n1', by: 'app', text: `${text} It was ready again after 42.0 s.` },
  ]);
});

test('tells of a fault, and of its end', () => {
  const cut = event({ kind: 'fault.link.cut', title: 'isolation of n3', actor: 'app', endedAt: 31_000 });
  const unproved = event({ kind: 'fault.link.cut', title: 'n1-n2 cut: not proved', severity: 'late' });

  expect(describeEvents([cut, unproved]).map((item) => item.text)).toEqual([
    'Fault by you: isolation of n3. It ended after 30.0 s.',
  ]);
});

test('a broken pattern names both rates, and whether there was data in between', () => {
  const at = new Date(2026, 11, 23, 2, 14).getTime();
  const found = { index: 9, before: 120, after: 0 };

  expect(describeBreak('stream/ORDERS', found, { at, after: null }).text).toBe(
    'Publish rate of ORDERS: about 120/s before, 0 from 02:14:00 on.',
  );
  expect(describeBreak('consumer/ORDERS/billing', found, { at, after: at - 9e6 }).text).toBe(
    'Delivery rate of ORDERS / billing: about 120/s before, 0 when Jetlab looked again at 02:14:00.',
  );
});
