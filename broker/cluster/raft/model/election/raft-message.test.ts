import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readRaftMessage, writeVoteRequest, type RaftMessage } from './raft-message.ts';

const SUBJECT = { append: '$NRG.AE.S', request: '$NRG.V.S', answer: '$NRG.R.abc', vote: '$NRG.R.abc' };

const figure = fc.maxSafeNat();
const id = fc.string({ minLength: 8, maxLength: 8, unit: fc.constantFrom(...'0aZ9xY') });
const logEnd = fc.record({ index: figure, term: figure });
const anyMessage: fc.Arbitrary<RaftMessage> = fc.oneof(
  fc.record({
    kind: fc.constant('append' as const),
    leader: id,
    term: figure,
    committed: figure,
    previous: logEnd,
    entries: fc.nat(65_535),
  }),
  fc.record({ kind: fc.constant('request' as const), candidate: id, term: figure, last: logEnd }),
  fc.record({ kind: fc.constant('answer' as const), peer: id, term: figure, index: figure, accepted: fc.boolean() }),
  fc.record({
    kind: fc.constant('vote' as const),
    peer: id,
    term: figure,
    granted: fc.boolean(),
    empty: fc.boolean(),
  }),
);

/** Encodes a message as the server does. */
function written(message: RaftMessage): Buffer {
  const number = (value: number) => {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64LE(BigInt(value));
    return bytes;
  };
  const text = (value: string) => Buffer.from(value, 'latin1');
  switch (message.kind) {
    case 'append': {
      const { leader, term, committed, previous, entries } = message;
      const count = Buffer.from([entries & 255, entries >> 8]);
      return Buffer.concat([
        text(leader),
        ...[term, committed, previous.term, previous.index].map(number),
        count,
        text('entries follow'),
      ]);
    }
    case 'request':
      return Buffer.concat([
        ...[message.term, message.last.term, message.last.index].map(number),
        text(message.candidate),
      ]);
    case 'answer':
      return Buffer.concat([
        number(message.term),
        number(message.index),
        text(message.peer),
        Buffer.from([message.accepted ? 1 : 0]),
      ]);
    case 'vote':
      return Buffer.concat([
        number(message.term),
        text(message.peer),
        Buffer.from([(message.granted ? 1 : 0) + (message.empty ? 2 : 0)]),
      ]);
  }
}

test('reads every message as the server writes it, also inside a larger buffer', async () => {
  await fc.assert(
    fc.property(anyMessage, fc.nat(9), (message, offset) => {
      const bytes = Buffer.concat([Buffer.alloc(offset, 255), written(message)]).subarray(offset);

      expect(readRaftMessage(SUBJECT[message.kind], bytes)).toEqual(message);
      if (message.kind === 'request') expect(Buffer.from(writeVoteRequest(message))).toEqual(written(message));
    }),
  );
});

test('reads bytes of another layout as nothing', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...Object.values(SUBJECT), '$NRG.P.S'),
      fc.uint8Array({ maxLength: 60 }),
      (subject, bytes) => {
        const message = readRaftMessage(subject, bytes);

        if (message) expect(Number.isSafeInteger(message.term)).toBe(true);
        if (message && message.kind !== 'append') expect([17, 25, 32]).toContain(bytes.length);
      },
    ),
  );
  expect(readRaftMessage('$NRG.V.S', new Uint8Array(31))).toBeNull();
  expect(readRaftMessage('$NRG.V.S', new Uint8Array(32).fill(255))).toBeNull();
});
