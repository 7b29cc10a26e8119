import { describe, expect, test } from 'vitest';
import { ACK_CONFIRMED, DeliveryLog } from '../history/deliveries.ts';
import type { History } from '../history/history.ts';
import { ACKED, OPEN, REFUSED } from '../history/outcome.ts';
import { NO_PUBLISHER } from '../history/stored.ts';
import type { VerdictWord } from '../model/experiment-verdict.ts';
import { messagesOf, withOperation, withStored } from '../testing/forge.ts';
import { modelHistory, type ModelPlan } from '../testing/model-history.ts';
import { check } from './check.ts';
import { INVARIANTS } from './registry.ts';

const plan: ModelPlan = {
  seed: 2,
  replicas: 3,
  publishers: [
    { messages: 60, everyMs: 50, window: 1, ids: 'own' },
    { messages: 600, everyMs: 4, window: 50, ids: 'own' },
  ],
  duplicateWindowMs: 120_000,
  outage: { from: 1_000, until: 2_200 },
  lostAnswers: 0.02,
};
const valid = modelHistory(plan);
const { operations } = valid;
const rows = Array.from({ length: operations.length }, (_, row) => row);
const acked = rows.filter((row) => operations.outcome[row] === ACKED && operations.duplicate[row] === 0);
const first = acked[0]!;
const middle = acked[Math.floor(acked.length / 2)]!;
const last = acked.at(-1)!;
const refused = rows.find((row) => operations.outcome[row] === REFUSED)!;

const nameOf = (row: number) => `p${operations.publisher[row]! + 1} #${operations.number[row]}`;
const sequenceOf = (row: number) => operations.sequence[row]!;
const messageOf = (row: number) => messagesOf(valid.replicas[0]!.stored)[sequenceOf(row) - 1]!;
const without = (row: number, places?: number[]) =>
  withStored(valid, (messages) => messages.filter((message) => message.sequence !== sequenceOf(row)), places);
const changed = (row: number, change: object, places?: number[]) =>
  withStored(
    valid,
    (messages) =>
      messages.map((message) => (message.sequence === sequenceOf(row) ? { ...message, ...change } : message)),
    places,
  );
const after = Math.max(...messagesOf(valid.replicas[0]!.stored).map((message) => message.sequence)) + 1;
const added = (message: object, places?: number[]) =>
  withStored(valid, (messages) => [...messages, { ...messageOf(last), sequence: after, ...message }], places);

/**
 * Two consecutive acked messages of the async publisher that were in flight together on one connection, and were each
 * sent once.
 */
const pair = acked
  .filter((row) => operations.publisher[row] === 1 && operations.attempts[row] === 1)
  .flatMap((row, i, all) => {
    const next = all[i + 1];
    if (next === undefined || operations.connection[row] !== operations.connection[next]) return [];
    return operations.invokedAt[next]! < operations.endedAt[row]! ? [[row, next] as const] : [];
  })[0]!;

interface Forgery {
  name: string;
  history: History;
  /** The ids of exactly those invariants that the verdict must report as violated. */
  violated: string[];
  /** The expected verdict; `fail` by default. */
  word?: VerdictWord;
  /** Text that must appear among the named violations of the first violated invariant. */
  names: string;
}

const forgeries: Forgery[] = [
  ...[
    { which: 'first', row: first },
    { which: 'middle', row: middle },
    { which: 'last', row: last },
  ].map(({ which, row }): Forgery => ({
    name: `the ${which} acked message is lost`,
    history: without(row),
    violated: ['acked-stored'],
    names: `${nameOf(row)}, acked at sequence ${sequenceOf(row)}`,
  })),
  {
    name: 'a message is stored that nobody published',
    history: added({ publisher: NO_PUBLISHER, number: 0 }),
    violated: ['only-attempted'],
    names: `unknown #0 at sequence ${after} on n2 was never published`,
  },
  {
    name: 'a stored message has a number that its publisher never reached',
    history: added({ number: 100_000, idNumber: 100_000 }),
    violated: ['only-attempted'],
    names: '#100000',
  },
  {
    name: 'a message is stored twice within the duplicate window',
    history: added({ ...messageOf(middle), sequence: after, storedAt: messageOf(middle).storedAt + 119_000 }),
    violated: ['no-duplicates'],
    names: `${nameOf(middle)} at sequence ${sequenceOf(middle)} and again at ${after}, 1 min 59 s later`,
  },
  {
    name: 'two messages of a publisher are swapped',
    history: ((): History => {
      const [a, b] = pair;
      const swapped = withOperation(withOperation(valid, a, { sequence: sequenceOf(b) }), b, {
        sequence: sequenceOf(a),
      });
      const [storedMessage, other] = [messageOf(a), messageOf(b)];
      return withStored(swapped, (messages) =>
        messages.map((message) => {
          if (message.sequence === storedMessage.sequence) return { ...other, sequence: storedMessage.sequence };
          return message.sequence === other.sequence ? { ...storedMessage, sequence: other.sequence } : message;
        }),
      );
    })(),
    violated: ['publisher-order'],
    names: `${nameOf(pair[1])} at sequence ${sequenceOf(pair[0])}, before ${nameOf(pair[0])}`,
  },
  {
    name: 'a message has another body',
    history: changed(middle, { hash: 1 }),
    violated: ['body-intact'],
    names: `${nameOf(middle)} at sequence ${sequenceOf(middle)} on n2 has another body`,
  },
  {
    name: 'a message has another subject',
    history: changed(middle, { subject: 7 }),
    violated: ['body-intact'],
    names: 'the subject that nobody used',
  },
  {
    name: 'a message has another body on one replica',
    history: changed(middle, { hash: 1 }, [2]),
    violated: ['every-replica', 'body-intact'],
    names: `${nameOf(middle)} at sequence ${sequenceOf(middle)}`,
  },
  {
    name: 'a message that was refused is stored',
    history: added({
      publisher: operations.publisher[refused],
      number: operations.number[refused],
      idNumber: operations.idNumber[refused],
      subject: operations.subject[refused],
      hash: operations.hash[refused],
    }),
    violated: ['refused-not-stored'],
    names: `${nameOf(refused)} was refused (no leader) and is stored at ${after}`,
  },
  {
    name: 'one replica lacks a message',
    history: without(middle, [1]),
    violated: ['every-replica'],
    names: `${nameOf(middle)} at sequence ${sequenceOf(middle)} is missing on n1`,
  },
  {
    name: 'one replica has an extra message',
    history: added({ ...messageOf(first), sequence: after, storedAt: 1e6 }, [1]),
    violated: ['every-replica'],
    names: `${nameOf(first)} at sequence ${after} is on n1, but not on n2`,
  },
  {
    name: 'a replica delivers more messages than its node reports',
    history: {
      ...valid,
      replicas: valid.replicas.map((replica, place) =>
        place === 2 ? { ...replica, own: { ...replica.own!, messages: 10 } } : replica,
      ),
    },
    violated: ['every-replica'],
    names: 'n3 reports 10 messages, but delivered',
  },
  {
    name: 'the stream lost a message and used its sequence again',
    history: ((): History => {
      const again = sequenceOf(middle);
      const rolledBack = withOperation(valid, last, { sequence: again });
      return withStored(rolledBack, (messages) =>
        messages.flatMap((message) => {
          if (message.sequence === again) return { ...messageOf(last), sequence: again };
          return message.sequence === sequenceOf(last) ? [] : message;
        }),
      );
    })(),
    violated: ['acked-stored', 'publisher-order', 'sequence-forward'],
    names: `${nameOf(middle)}, acked at sequence ${sequenceOf(middle)}`,
  },
  {
    name: 'a message is stored at another sequence than its ack said',
    history: withStored(valid, (messages) =>
      messages.map((message) =>
        message.sequence === sequenceOf(last) ? { ...message, sequence: after + 5 } : message,
      ),
    ),
    violated: ['acked-sequence'],
    names: `${nameOf(last)}, acked at sequence ${sequenceOf(last)}, found at ${after + 5}`,
  },
  {
    name: 'the stream was created again during the run',
    history: { ...valid, created: [...valid.created, { at: 9_000, consumer: null, created: '2026-11-21T10:00:09Z' }] },
    violated: ['not-recreated'],
    names: 'stream MODEL, created 2026-11-21T10:00:00Z, was created again 2026-11-21T10:00:09Z',
  },
  {
    name: 'a consumer was created again during the run',
    history: { ...valid, created: [...valid.created, { at: 9_000, consumer: 'worker', created: 'later' }] },
    violated: ['not-recreated'],
    names: 'consumer worker',
  },
  {
    name: 'the ack floor of a consumer went down',
    history: { ...valid, floors: [...valid.floors, { at: valid.lengthMs, consumer: 'worker', ackFloor: 1 }] },
    violated: ['ack-floor'],
    names: 'to 1',
  },
  {
    name: 'a message was redelivered after its ack was confirmed',
    history: ((): History => {
      const log = new DeliveryLog();
      log.answered(log.add({ consumer: 0, sequence: 5, delivery: 1 }, 100), ACK_CONFIRMED, 110);
      log.add({ consumer: 0, sequence: 5, delivery: 2 }, 30_110);
      return { ...valid, deliveries: log.view() };
    })(),
    violated: ['no-redelivery'],
    names: 'sequence 5 to worker, delivery 2, 30.0 s after its ack was confirmed',
  },
  {
    name: 'a fault is not proved',
    history: {
      ...valid,
      faults: [{ ...valid.faults[0]!, proof: { state: 'unproved', evidence: 'process 4711 still runs' } }],
    },
    violated: ['faults-proved'],
    word: 'invalid',
    names: 'n1 killed: process 4711 still runs',
  },
  {
    name: 'no fault was injected at all',
    history: { ...valid, faults: [] },
    violated: ['faults-proved'],
    word: 'invalid',
    names: 'no fault was injected',
  },
  {
    name: 'a fault was still active at the end',
    history: { ...valid, faults: [{ ...valid.faults[0]!, endedAt: null }] },
    violated: ['faults-undone'],
    word: 'invalid',
    names: 'n1 killed was still active',
  },
  {
    name: 'a fault ended but its link did not recover',
    history: {
      ...valid,
      faults: [{ ...valid.faults[0]!, healed: { state: 'unproved', evidence: 'n1 has no route to n2' } }],
    },
    violated: ['faults-undone'],
    word: 'invalid',
    names: 'n1 killed: n1 has no route to n2',
  },
  {
    name: 'an operation has no outcome',
    history: withOperation(valid, last, { outcome: OPEN, endedAt: Number.NaN }),
    violated: ['operations-ended'],
    word: 'invalid',
    names: `${nameOf(last)} has no outcome`,
  },
  {
    name: 'the machine slept',
    history: { ...valid, stalls: [{ at: 500, lengthMs: 61_000 }] },
    violated: ['awake'],
    word: 'invalid',
    names: '1 min 01 s from 0.5 s on',
  },
  {
    name: 'publishing stopped for longer than the limit',
    history: { ...valid, limits: { ...valid.limits, publishGapMs: 500 } },
    violated: ['publish-gap'],
    names: 'p1: ',
  },
  {
    name: 'publishing recovered later than the limit',
    history: { ...valid, limits: { ...valid.limits, recoveryMs: 300 } },
    violated: ['recovery'],
    names: 'n1 killed: ',
  },
  {
    name: 'the replicas were complete again later than the limit',
    history: { ...valid, limits: { ...valid.limits, wholeAgainMs: 1_000 } },
    violated: ['whole-again'],
    names: '',
  },
  {
    name: 'an assertion does not hold',
    history: { ...valid, assertions: [{ at: 1, text: 'n1 leads', holds: false, evidence: 'n2 leads' }] },
    violated: ['assertions'],
    names: 'n1 leads: n2 leads',
  },
];

describe('the check of a forged history', () => {
  test('passes before the history is changed', () => {
    const { word, figures } = check(valid);

    expect(word).toBe('pass');
    // The tests forge violations by altering acked, refused and indeterminate publishes, so the valid history must have
    // some of each.
    expect(Math.min(figures.acked, figures.refused, figures.indeterminate)).toBeGreaterThan(1);
  });

  test.each(forgeries)('reports that $name', ({ history, violated, word = 'fail', names }) => {
    const verdict = check(history);

    const found = verdict.findings.filter(({ state }) => state === 'violated');
    expect(found.map(({ id }) => id)).toEqual(violated);
    expect(verdict.word).toBe(word);
    expect(found[0]?.named.join('\n')).toContain(names);
  });

  test('is tested for every invariant', () => {
    const forged = new Set(forgeries.flatMap(({ violated }) => violated));
    const never = INVARIANTS.map(({ id }) => id).filter((id) => !forged.has(id));
    // These two invariants cannot be violated. If the run or the reading of the stream was stopped early, they report
    // `unknown` instead.
    expect(never).toEqual(['played', 'read-back']);
  });

  test('is inconclusive when a replica could not be read, and reports no loss', () => {
    const [served, ...others] = without(last).replicas;
    const cutShort = { ...served!, own: null, read: { state: 'partial', reason: 'n2 did not answer' } } as const;

    const verdict = check({ ...valid, replicas: [cutShort, ...others] });

    expect(verdict.word).toBe('inconclusive');
    expect(verdict.figures.lost).toBeNull();
    expect(verdict.findings.filter(({ state }) => state === 'violated')).toEqual([]);
  });

  test('is inconclusive when somebody ended the run early', () => {
    const brokenOff = ['Wait until the stream has another leader', 'Heal kill'];

    const verdict = check({ ...valid, brokenOff });

    expect(verdict.word).toBe('inconclusive');
    expect(verdict.because).toContain('before 2 steps had finished: “Wait until the stream has another leader”');
    expect(check({ ...valid, replicas: without(middle).replicas, brokenOff }).word).toBe('fail');
  });

  test('fails when data is lost, even if a fault was not proved', () => {
    const { replicas } = without(middle);
    const faults = [{ ...valid.faults[0]!, proof: { state: 'unproved', evidence: '' } as const }];

    expect(check({ ...valid, replicas, faults })).toMatchObject({ word: 'fail', figures: { lost: 1 } });
  });

  test('reports a duplicate without an id only if it is stored more often than sent', () => {
    const withoutIds = modelHistory({
      ...plan,
      publishers: plan.publishers.map((publisher) => ({ ...publisher, ids: 'none' })),
    });
    const { attempts, number, publisher } = withoutIds.operations;
    const [storedMessage] = messagesOf(withoutIds.replicas[0]!.stored).filter((message) => message.publisher === 0);
    const row = rows.find((at) => publisher[at] === 0 && number[at] === storedMessage!.number)!;
    const stored = (times: number) =>
      withStored(withoutIds, (messages) => [
        ...messages.filter((message) => message.publisher !== 0 || message.number !== storedMessage!.number),
        ...Array.from({ length: times }, (_, i) => ({ ...storedMessage!, sequence: after + 1_000 + i })),
      ]);
    const duplicated = (times: number) => check(stored(times)).figures.duplicated;

    expect([duplicated(attempts[row]!), duplicated(attempts[row]! + 1)]).toEqual([0, 1]);
  });

  test('passes when an id occurs again after the duplicate window', () => {
    const again = { ...messageOf(middle), sequence: after, storedAt: messageOf(middle).storedAt + 120_000 };

    const verdict = check(added(again));

    expect(verdict.word).toBe('pass');
    expect(verdict.findings.find(({ id }) => id === 'no-duplicates')?.text).toContain(
      '1 id occurred again later, which is allowed',
    );
  });
});
