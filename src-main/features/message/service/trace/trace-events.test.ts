import { expect, test } from 'vitest';
import { inPathOrder, parseTraceEvent } from './trace-events.ts';

/** A trace event in the form that nats-server sends (server/msgtrace.go). */
const sent = {
  server: { name: 'n1', host: '127.0.0.1', id: 'X', ver: '2.15.1' },
  request: { header: { 'Nats-Trace-Dest': ['_INBOX.x'], 'Nats-Trace-Hop': ['1'] }, msgsize: 120 },
  hops: 1,
  events: [
    { type: 'in', ts: '2026-11-21T06:00:00Z', kind: 0, cid: 7, name: 'app', acc: 'LAB', subj: 'orders.a' },
    { type: 'sm', ts: '2026-11-21T06:00:00Z', to: 'orders.b' },
    { type: 'eg', ts: '2026-11-21T06:00:00Z', kind: 1, cid: 3, name: 'n2', hop: '1.1' },
    { type: 'eg', ts: '2026-11-21T06:00:00Z', kind: 0, cid: 9, sub: 'orders.>', queue: 'q', error: 'client closed' },
    { type: 'js', ts: '2026-11-21T06:00:00Z', stream: 'ORDERS', subj: 'orders.b' },
    { type: 'of the future' },
  ],
};

test('reads from a trace where a message came from and where it went', () => {
  expect(parseTraceEvent(JSON.stringify(sent))).toEqual({
    node: 'n1',
    hop: '1',
    hops: 1,
    steps: [
      { at: 'in', from: 'client', name: 'app', subject: 'orders.a', error: null },
      { at: 'mapped', to: 'orders.b' },
      { at: 'out', to: 'route', name: 'n2', subscription: null, queue: null, error: null },
      { at: 'out', to: 'client', name: null, subscription: 'orders.>', queue: 'q', error: 'client closed' },
      { at: 'stored', stream: 'ORDERS', subject: 'orders.b', noInterest: false, error: null },
    ],
  });
});

test.each(['', '[]', '{}', '{"server":1}', 'null'])('does not read %j as an event of a trace', (body) => {
  expect(parseTraceEvent(body)).toBeNull();
});

test('sorts the servers of a trace by their place on the path', () => {
  const hops = ['2', '1.1', '', '1', '10'].map((hop) => ({ hop }));

  expect(inPathOrder(hops).map(({ hop }) => hop)).toEqual(['', '1', '1.1', '2', '10']);
});
