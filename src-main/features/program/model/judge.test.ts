import { expect, test } from 'vitest';
import type { Sent, Delivery } from '#broker/observe/program/model/ledger.ts';
import type { Evidence, StoredEntry } from '#broker/observe/verdict/model/evidence.ts';
import { judge } from '#broker/observe/verdict/model/judge.ts';
import { describeGap } from './format-gap.ts';

/*
 * These tests cover cases that are hard to produce on real servers. The usual cases are in
 * broker/observe/program/programs.server.test.ts.
 */

const heard = {
  program: 'api',
  connection: 1,
  subject: 'orders.new',
  size: 9,
  id: null,
  trip: null,
  gist: null,
  marks: null,
  fields: null,
  isConditional: false,
  batch: null,
};

/**
 * Builds the ledger entry of a publish that ORDERS acked with `sequence`, or that got no ack if `sequence` is `null`.
 */
function sent(at: number, print: number, sequence: number | null, more: Partial<Sent> = {}): Sent {
  const answer =
    sequence === null
      ? { answer: null, answeredAt: null, stream: null }
      : { answer: 'stored' as const, answeredAt: at + 2, stream: 'ORDERS' };
  return { ...heard, at, print, reply: `_INBOX.${at}`, sequence, reason: null, ...answer, ...more };
}

function entry(sequence: number, print: number, more: Partial<StoredEntry> = {}): StoredEntry {
  return { sequence, at: 5_000, subject: 'orders.new', id: null, print, ...more };
}

/** A delivery of the input with this sequence, which the worker acks. */
const input = (at: number, sequence: number, attempt: number): Delivery => ({
  ...heard,
  at,
  subject: 'carts.new',
  print: sequence,
  gist: sequence,
  marks: [sequence],
  stream: 'CARTS',
  consumer: 'worker',
  sequence,
  attempt,
  ackSubject: `ack.${at}`,
  hasArrived: true,
  reply: 'ack',
  repliedAt: at + 100,
  nakDelayMs: null,
});

function evidence(
  publishes: Sent[],
  entries: StoredEntry[],
  more: Partial<Evidence> & { taken?: Delivery[]; last?: number } = {},
): Evidence {
  const lastSequence = more.last ?? entries.length;
  return {
    programs: ['api'],
    from: 0,
    to: 10_000,
    now: 60_000,
    patienceMs: 8_000,
    consumers: [],
    unread: [],
    ledger: { sent: publishes, taken: more.taken ?? [], open: [1], wholeSince: 0 },
    streams: [{ name: 'ORDERS', subjects: ['orders.>'], lastSequence, after: 0, reachesBack: true, entries }],
    ...more,
  };
}

test('counts a retry whose first ack was sent just before the connection broke', () => {
  const stored = [entry(1, 7), entry(2, 7)];
  const twice = (first: Partial<Sent>) => judge(evidence([sent(100, 7, 1, first), sent(1_200, 7, 2)], stored));

  expect([twice({ isAnswerUncertain: true }).storedTwice, twice({}).storedTwice]).toEqual([1, 0]);
});

test('does not take equal messages for retries, and says what it cannot tell of them', () => {
  const publishes = [sent(1_000, 7, 1), sent(2_000, 7, 2), sent(3_000, 7, null), sent(4_000, 7, 3)];

  const verdict = judge(evidence(publishes, [entry(1, 7), entry(2, 7), entry(3, 7)]));

  expect(verdict).toMatchObject({ published: 4, stored: 3, lost: 0, storedTwice: 0 });
  expect(verdict.unknown).toEqual([expect.stringContaining('equal messages without a Nats-Msg-Id')]);
});

test('counts the copies of a batch that starts again with new ids, and calls no refused attempt lost', () => {
  const refused = { answer: 'refused', reason: 'no responders', answeredAt: 3_002 } as const;
  const publishes = [
    sent(1_000, 1, 1, { id: 'a' }),
    sent(1_100, 2, null, { id: 'b' }),
    sent(3_000, 1, null, { id: 'c', ...refused }),
    sent(4_000, 1, 2, { id: 'd' }),
    sent(4_100, 2, 3, { id: 'e' }),
  ];

  const verdict = judge(
    evidence(publishes, [entry(1, 1, { id: 'a' }), entry(2, 1, { id: 'd' }), entry(3, 2, { id: 'e' })]),
  );

  expect(verdict).toMatchObject({ published: 2, lost: 0, storedTwice: 1, unknown: [] });
});

test('takes equal readings around a retry for new messages, if the program also repeats without a failure', () => {
  const prints = [1, 1, 2, 3, 2, 3];
  const sequences = [1, 2, 3, null, 4, 5];
  const publishes = prints.map((print, i) => sent(1_000 * (i + 1), print, sequences[i] ?? null));
  const entries = [1, 1, 2, 2, 3].map((print, i) => entry(i + 1, print));

  expect(judge(evidence(publishes, entries))).toMatchObject({ published: 5, lost: 0, storedTwice: 0 });
});

test('calls nothing lost that a work queue may have had and given away', () => {
  const verdict = judge(evidence([sent(1_000, 1, 1), sent(2_000, 2, null), sent(3_000, 3, 3)], [], { last: 3 }));

  expect(verdict).toMatchObject({ lost: 0, unknown: [expect.stringContaining('whether ORDERS stored it')] });
});

test('finds a message that the stream has stored under another subject', () => {
  const verdict = judge(evidence([sent(1_000, 1, null)], [entry(1, 1, { subject: 'v2.orders.new' })]));

  expect(verdict).toMatchObject({ stored: 1, lost: 0, unknown: [] });
});

test('waits for a retry before it calls a message lost', () => {
  const at = (now: number) => judge(evidence([sent(9_000, 1, null)], [], { now }));

  expect(at(17_000)).toMatchObject({ open: 1, lost: 0 });
  expect(at(18_001)).toMatchObject({ open: 0, lost: 1, mistakes: [{ kind: 'not-sent-again' }] });
});

test('names acked messages that a stream in memory no longer has', () => {
  const verdict = judge(evidence([sent(1_000, 1, 1), sent(2_000, 2, 2), sent(9_000, 3, 1)], [entry(1, 3)]));

  expect(verdict).toMatchObject({ lost: 2, mistakes: [{ kind: 'gone-after-ack' }] });
});

test('takes a refused create of a key for an answer, and the same value again for no duplicate', () => {
  const key = { subject: '$KV.b.k' };
  const conflict = sent(3_000, 2, null, { ...key, answer: 'conflict', answeredAt: 3_002, stream: 'ORDERS' });

  const verdict = judge(
    evidence(
      [sent(1_000, 1, 1, { ...key, answeredAt: null }), sent(2_500, 1, 2, key), conflict],
      [entry(1, 1, key), entry(2, 1, key)],
    ),
  );

  expect(verdict.mistakes).toEqual([]);
});

test('does not blame a killed publisher for what was on its way', () => {
  expect(judge(evidence([sent(9_000, 1, null)], [], { killedAt: 9_050 }))).toMatchObject({ lost: 0, open: 0 });
});

test('holds a killed service to each message whose call has not failed', () => {
  const lostWith = (failedCalls: { from: number; to: number }[]) =>
    judge(evidence([sent(9_000, 1, null)], [], { killedAt: 9_500, hasCallers: true, failedCalls })).lost;

  expect(lostWith([{ from: 8_990, to: 9_510 }])).toBe(0);
  expect(lostWith([{ from: 9_490, to: 9_510 }])).toBe(1);
});

test('does not call a message lost whose order id comes again after the crash, in another envelope', () => {
  const publishes = [sent(9_000, 1, null, { marks: [4711] }), sent(11_000, 2, 1, { marks: [4711] })];

  const verdict = judge(evidence(publishes, [entry(1, 2)], { killedAt: 9_500, starts: [9_600], hasCallers: true }));

  expect(verdict).toMatchObject({ lost: 0, unknown: [expect.stringContaining('after the crash')] });
});

const REFUSED = { answer: 'refused', reason: 'no responders', answeredAt: 1_002 } as const;

test.each([
  { trouble: 'is lost', first: sent(1_000, 1, null), stored: [2] },
  { trouble: 'is refused', first: sent(1_000, 1, null, REFUSED), stored: [2] },
  { trouble: 'loses its ack', first: sent(1_000, 1, null), stored: [1, 2] },
  { trouble: 'has a late ack', first: sent(1_000, 1, 1, { answeredAt: 7_000 }), stored: [1, 2] },
])('cannot tell of a publish that $trouble, if its order id comes again in another envelope', ({ first, stored }) => {
  const publishes = [{ ...first, marks: [4711] }, sent(3_000, 2, stored.length, { marks: [4711] })];
  const entries = stored.map((print, i) => entry(i + 1, print));

  expect(judge(evidence(publishes, entries))).toMatchObject({
    lost: 0,
    unknown: [expect.stringContaining('another payload repeats an id')],
  });
});

test('counts the first row of a job as lost, although all later rows repeat the id of its run', () => {
  const publishes = [null, 1, 2].map((sequence, i) => sent(1_000 * (i + 1), i, sequence, { marks: [4711] }));

  expect(judge(evidence(publishes, [entry(1, 1), entry(2, 2)]))).toMatchObject({ lost: 1, unknown: [] });
});

test('takes a second event of an order for a new message, if it follows the late ack of the first', () => {
  const publishes = [sent(1_000, 1, 1, { marks: [4711], answeredAt: 7_000 }), sent(7_010, 2, 2, { marks: [4711] })];

  expect(judge(evidence(publishes, [entry(1, 1), entry(2, 2)])).unknown).toEqual([]);
});

test('does not call a result lost that had a used id, and was stored when its input came again', () => {
  const publishes = [
    sent(1_010, 1, 1, { id: 'a', gist: 1, marks: [1] }),
    sent(2_010, 2, 1, { id: 'a', gist: 2, marks: [2], answer: 'duplicate' }),
    sent(4_010, 2, 2, { id: 'b', gist: 2, marks: [2] }),
  ];
  const taken = [input(1_000, 1, 1), input(2_000, 2, 1), input(4_000, 2, 2)];
  const entries = [entry(1, 1, { id: 'a' }), entry(2, 2, { id: 'b' })];
  const lostAfter = (count: number) =>
    judge(
      evidence(publishes.slice(0, count), entries.slice(0, count - 1), {
        taken: taken.slice(0, count),
        starts: [3_000],
      }),
    ).lost;

  expect([lostAfter(2), lostAfter(3)]).toEqual([1, 0]);
});

test('says that it has not heard all of the time', () => {
  const all = evidence([], []);

  expect(judge({ ...all, ledger: { ...all.ledger, wholeSince: 1 } }).unknown).toEqual([
    expect.stringContaining('100,000'),
  ]);
});

test('tells what a gap did', () => {
  const publishes = [sent(1_000, 1, null), sent(1_001, 2, null), sent(1_002, 3, null), sent(5_600, 1, 3)];
  const verdict = judge(evidence(publishes, [entry(1, 1), entry(2, 2), entry(3, 1)]));

  expect(describeGap('api', { startedAt: 1_000, endedAt: 5_600, publishes: 3, broken: 0 }, verdict)).toBe(
    'api: 3 publishes had no ack for 4.6 s. 2 are stored, 1 is not. The program sent 1 again: 1 is stored twice, because it had no Nats-Msg-Id.',
  );
});

test('finds a message whose id another message took before its retry', () => {
  const duplicate = { answer: 'duplicate', id: 'a', gist: 1 } as const;
  const publishes = [
    sent(1_000, 1, null, { id: 'a', gist: 1 }),
    sent(1_100, 2, 1, { id: 'a', gist: 2 }),
    sent(2_000, 1, 1, duplicate),
  ];

  const verdict = judge(evidence(publishes, [entry(1, 2, { id: 'a' })]));

  expect(verdict).toMatchObject({ lost: 1, mistakes: [{ kind: 'id-reused', count: 1 }] });
});

test('counts a result that had a used id and never reached the server', () => {
  const publishes = [
    sent(1_010, 1, 1, { id: 'a', gist: 1, marks: [1] }),
    sent(2_010, 2, null, { id: 'a', gist: 2, marks: [2], trip: 'program.lose-publish' }),
  ];
  const taken = [input(1_000, 1, 1), input(2_000, 2, 1)];

  expect(judge(evidence(publishes, [entry(1, 1, { id: 'a' })], { taken })).lost).toBe(1);
});

test('does not claim an exact loss if a program that reuses ids also had a failed publish', () => {
  const publishes = [
    sent(1_000, 1, 1, { id: 'a', gist: 1 }),
    sent(1_100, 2, 1, { id: 'a', gist: 2, answer: 'duplicate' }),
    sent(2_000, 3, null, { id: 'b', gist: 3 }),
    sent(4_000, 4, 2, { id: 'b', gist: 4 }),
  ];
  const entries = [entry(1, 1, { id: 'a' }), entry(2, 4, { id: 'b' })];

  expect(judge(evidence(publishes, entries)).unknown).toEqual([expect.stringContaining('whether it was new')]);
  expect(judge(evidence(publishes.slice(0, 2), entries.slice(0, 1))).unknown).toEqual([]);
});

const SIX = [1, 2, 3, 4, 5, 6];

/**
 * Builds the ledger entry of a result that a worker published for input `n`. The result is stored at `sequence`, and
 * contains the input's id.
 */
const result = (at: number, n: number, sequence: number, subject = 'orders.new') =>
  sent(at, sequence, sequence, { subject, gist: sequence, marks: [n] });

const entriesOf = (publishes: Sent[]) =>
  publishes.map(({ sequence, print, subject }) => entry(sequence ?? 0, print, { subject }));

test.each([
  { second: null, lost: 1 },
  { second: 'orders.mailed', lost: 0 },
  { second: 'orders.postponed', lost: 0 },
])('counts $lost lost if a redelivered input has $second as its second result', ({ second, lost }) => {
  const publishes = SIX.flatMap((n) => {
    const subjects = ['orders.new', n < 6 ? 'orders.mailed' : second].filter((subject) => subject !== null);
    return subjects.map((subject, i) => result(1_000 * n + 10 + i, n, 2 * n - 1 + i, subject));
  });
  const taken = SIX.map((n) => input(1_000 * n, n, n < 6 ? 1 : 2));

  expect(judge(evidence(publishes, entriesOf(publishes), { taken }))).toMatchObject({ lost, unknown: [] });
});

test('counts a terminated redelivery as lost, unless the worker also terminates first deliveries', () => {
  const publishes = [result(1_010, 1, 1)];
  const dropped = { hasArrived: false, reply: null, repliedAt: null, trip: 'program.lose-delivery' } as const;
  const terminated = (delivery: Delivery): Delivery => ({ ...delivery, reply: 'term' });
  const taken = [input(1_000, 1, 1), { ...input(2_000, 2, 1), ...dropped }, terminated(input(3_000, 2, 2))];
  const lostOf = (all: Delivery[]) => judge(evidence(publishes, entriesOf(publishes), { taken: all })).lost;

  expect(lostOf(taken)).toBe(1);
  expect(lostOf([...taken, terminated(input(4_000, 3, 1))])).toBe(0);
});

test('counts the work that a new consumer repeats after a crash, in the period of the crash', () => {
  const taken = [
    ...SIX.map((n) => input(500 * n, n, 1)),
    ...SIX.map((n) => ({ ...input(6_000 + 500 * n, n, 1), consumer: 'next' })),
  ];
  const publishes = taken.map(({ at, sequence }, i) => result(at + 10, sequence, i + 1));
  const twiceIn = (from: number, to: number) =>
    judge(evidence(publishes, entriesOf(publishes), { taken, kills: [6_000], from, to })).handledTwice;

  expect([twiceIn(0, 5_000), twiceIn(5_000, 10_000)]).toEqual([0, 6]);
});

test.for([
  { ackMs: 2, pauseMs: 1, kinds: ['retry-at-once'] },
  { ackMs: 2, pauseMs: 25, kinds: [] },
  { ackMs: 60, pauseMs: 25, kinds: ['retry-at-once'] },
  { ackMs: 300, pauseMs: 50, kinds: [], unknown: [expect.stringContaining('whether the program paused')] },
  { ackMs: 300, pauseMs: 400, kinds: [] },
])('retries after $pauseMs ms, where an ack takes $ackMs ms: $kinds', ({ ackMs, pauseMs, kinds, unknown = [] }) => {
  const at = (attempt: number) => 1_000 + attempt * (pauseMs + 1);
  const refused = Array.from({ length: 20 }, (_, i) =>
    sent(at(i), 7, null, { id: 'a', answer: 'refused', answeredAt: at(i) + 1 }),
  );
  const stored = sent(at(20), 7, 1, { id: 'a', answeredAt: at(20) + ackMs });

  const verdict = judge(evidence([...refused, stored], [entry(1, 7, { id: 'a' })]));

  expect(verdict.mistakes.map(({ kind }) => kind)).toEqual(kinds);
  expect(verdict.unknown).toEqual(unknown);
});
