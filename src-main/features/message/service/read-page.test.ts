import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readPage } from './read-page.ts';
import type { StoredMessage } from './stored-message.ts';
import type { StreamReader } from './stream-reader.ts';

/**
 * Returns a fake reader for a stream with these sequences. Like a server, it reads forwards, and returns at most
 * `count` matching messages.
 */
function reader(seqs: readonly number[], matches = (_: number) => true): StreamReader & { reads: number } {
  const messages = seqs.map((seq): StoredMessage => ({
    seq,
    subject: 's',
    time: '',
    headers: [],
    headerBytes: 0,
    data: new Uint8Array(),
  }));
  return {
    reads: 0,
    async read(_stream, from, filter, count) {
      this.reads += 1;
      const all = messages.filter((message) => message.seq >= from && (filter === null || matches(message.seq)));
      return { messages: all.slice(0, count), isEnd: all.length <= count };
    },
  };
}

const bounds = (seqs: readonly number[]) => ({ first: seqs[0] ?? 0, last: seqs.at(-1) ?? 0 });

test('a page has every matching message of its range, in both directions, past deleted ones', async () => {
  const streams = fc.uniqueArray(fc.integer({ min: 1, max: 5_000 }), { minLength: 1, maxLength: 300 });
  await fc.assert(
    fc.property(
      streams,
      fc.integer({ min: 1, max: 5_000 }),
      fc.constantFrom('newer' as const, 'older' as const),
      fc.integer({ min: 1, max: 50 }),
      fc.integer({ min: 1, max: 40 }),
      async (unsorted, seq, towards, limit, every) => {
        const seqs = unsorted.toSorted((a, b) => a - b);
        const matches = (one: number) => one % every === 0;
        const filter = every === 1 ? null : 'f';

        const page = await readPage(reader(seqs, matches), { stream: 'S', seq, towards, filter, limit }, bounds(seqs));

        const inside = seqs.filter((seq) => seq >= page.from && seq <= page.to && (filter === null || matches(seq)));
        expect(page.messages.map((message) => message.seq)).toEqual(inside);
        expect(page.messages.length).toBeLessThanOrEqual(limit);
        if (towards === 'newer') expect(page.from).toBe(seq);
        else expect(page.to).toBe(seq);
        // Each page has a message or reaches the end of the stream, so reading always ends.
        const isAtEnd = towards === 'newer' ? page.to >= (seqs.at(-1) ?? 0) : page.from <= (seqs[0] ?? 0);
        expect(page.messages.length > 0 || isAtEnd).toBe(true);
      },
    ),
    { numRuns: 3_000 },
  );
});

test('returns an empty page after the end of the stream', async () => {
  const page = await readPage(
    reader([1, 2, 3]),
    { stream: 'S', seq: 4, towards: 'newer', filter: null, limit: 10 },
    { first: 1, last: 3 },
  );

  expect(page).toEqual({ from: 4, to: 3, messages: [] });
});

test('returns the last message before the start of an older page', async () => {
  const request = { stream: 'S', seq: 3, towards: 'older', filter: null, limit: 1 } as const;

  expect(
    (await readPage(reader([1, 4]), request, { first: 1, last: 4 })).messages.map((message) => message.seq),
  ).toEqual([1]);
});

test('reads a page with one request if no message is deleted', async () => {
  const seqs = Array.from({ length: 1_000 }, (_, i) => i + 1);
  const stream = reader(seqs);

  const page = await readPage(
    stream,
    { stream: 'S', seq: 700, towards: 'older', filter: null, limit: 200 },
    bounds(seqs),
  );

  expect(page).toMatchObject({ from: 501, to: 700 });
  expect(stream.reads).toBe(1);
});

test('reads past ten million deleted messages with a few requests', async () => {
  const seqs = [1, 2, 10_000_000];
  const stream = reader(seqs);

  const page = await readPage(
    stream,
    { stream: 'S', seq: 9_999_999, towards: 'older', filter: null, limit: 200 },
    bounds(seqs),
  );

  expect(page.messages.map((message) => message.seq)).toEqual([1, 2]);
  expect(stream.reads).toBeLessThan(12);
});
