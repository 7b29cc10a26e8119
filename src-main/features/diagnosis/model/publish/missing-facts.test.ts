import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { PublishCase } from './case.ts';
import { diagnosePublish } from './causes.ts';

const oneOf = <const T>(...values: readonly T[]) => fc.constantFrom(...values);
const quota = fc.record({ used: oneOf(0, 1_000), most: oneOf(null, 1_000, 9_000) });

const complete = fc
  .record({
    config: fc.record({
      retention: oneOf('limits', 'interest'),
      discard: oneOf('old', 'new'),
      num_replicas: oneOf(1, 3),
      max_msgs: oneOf(-1, 4, 9),
      max_bytes: oneOf(-1, 410, 9_000),
      max_msgs_per_subject: oneOf(-1, 2, 3),
      discard_new_per_subject: fc.boolean(),
    }),
    used: oneOf(0, 0, 2_000),
    isWanted: fc.boolean(),
    receivers: oneOf(0, 1),
    file: quota,
  })
  .map(({ config, used, isWanted, receivers, file }) =>
    PublishCase.parse({
      kind: 'publish',
      subject: 's.a',
      mapped: [{ subject: 's.a', share: 100, stream: 'S' }],
      size: 20,
      headers: {},
      now: 0,
      maxPayload: 1_000,
      receivers,
      nearest: [],
      mirror: null,
      denied: [],
      account: { file, memory: file },
      stream: {
        config: { name: 'S', subjects: ['s.>'], ...config },
        state: { messages: 4, bytes: 400, last_seq: 4, consumers: 1 },
        lastAt: 0,
        replicas: [],
        isUp: true,
        store: { node: 'n1', used, most: 1_000 },
        onSubject: { messages: 2, oldestBytes: 100 },
        isWanted: config.retention === 'interest' ? isWanted : null,
        duplicate: null,
        lastId: null,
      },
    }),
  );

const nulls = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, null]));

test('without a fact, nothing that was found is ruled out, and nothing that was refused is promised', async () => {
  const ofCase = fc.subarray(['mapped', 'maxPayload', 'receivers', 'denied', 'account']);
  const ofStream = fc.subarray(['store', 'onSubject', 'isWanted']);
  await fc.assert(
    fc.property(complete, ofCase, ofStream, (all, outer, inner) => {
      const full = diagnosePublish(all);
      const part = diagnosePublish(
        PublishCase.parse({ ...all, ...nulls(outer), stream: { ...all.stream, ...nulls(inner) } }),
      );

      const codes = ({ checks }: typeof full, kind: string) =>
        checks.flatMap(({ code, result }) => (result === kind ? code : []));
      expect(codes(part, 'ruled-out').filter((code) => codes(full, 'found').includes(code))).toEqual([]);
      expect(codes(part, 'found').filter((code) => codes(full, 'ruled-out').includes(code))).toEqual([]);
      const isPromised = part.outcome?.at === 'stored' && part.outcome.unless === undefined;
      expect(isPromised ? full.outcome?.at : 'stored').toBe('stored');
    }),
    { seed: 1, numRuns: caseCount(2_000) },
  );
});
