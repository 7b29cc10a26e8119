import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FilteredView } from './filtered-view.ts';
import { MessageRing, type Arrival } from './message-ring.ts';
import { payloadHead } from './payload-head.ts';

function arrival(n: number, payload: string, subject = 'a'): Arrival {
  return {
    n,
    at: n,
    source: 1,
    member: 0,
    subject,
    reply: null,
    headers: [],
    payload: new TextEncoder().encode(payload),
    seq: 0,
  };
}

const words = (ring: MessageRing, ordinal: number) => new TextDecoder().decode(ring.at(ordinal)?.payload);

test('keeps the newest messages within both limits, and counts the dropped ones', async () => {
  const sizes = fc.array(fc.nat(400), { maxLength: 300 });
  await fc.assert(
    fc.property(
      sizes,
      fc.integer({ min: 1, max: 40 }),
      fc.integer({ min: 1, max: 2_000 }),
      (lengths, messages, bytes) => {
        const ring = new MessageRing({ messages, bytes });
        let gone = 0;
        for (const [i, length] of lengths.entries()) gone += ring.push(arrival(i + 1, 'x'.repeat(length)));

        expect(ring.kept + gone).toBe(lengths.length);
        expect(ring.kept).toBeLessThanOrEqual(messages);
        expect(ring.kept <= 1 || ring.bytes <= bytes).toBe(true);
        for (let at = ring.first; at < ring.end; at++) {
          expect(ring.at(at)?.n).toBe(at + 1);
          expect(words(ring, at)).toBe('x'.repeat(lengths[at] ?? 0));
        }
      },
    ),
  );
});

test('keeps payloads unchanged, including those larger than a slab', () => {
  const ring = new MessageRing({ messages: 50, bytes: 1e9 });
  for (let i = 0; i < 200; i++) ring.push(arrival(i, `${i}:${'y'.repeat(i % 7 === 0 ? 1_500_000 : 100_000)}`));

  for (let at = ring.first; at < ring.end; at++) expect(words(ring, at).startsWith(`${at}:y`)).toBe(true);
});

test('forgets cleared messages, and continues their numbering', () => {
  const ring = new MessageRing({ messages: 10, bytes: 1_000 });
  for (let i = 1; i <= 7; i++) ring.push(arrival(i, `${i}`));

  expect(ring.clear()).toBe(7);
  expect(ring.at(6)).toBeNull();
  ring.push(arrival(8, 'eight'));
  expect(words(ring, 7)).toBe('eight');
});

test('a filter finds the same messages whether it was set before or after they arrived', async () => {
  const subjects = ['a.b', 'a.c', 'b.b'];
  const messages = Array.from({ length: 25_000 }, (_, i) =>
    arrival(i + 1, i % 3 === 0 ? 'Hello' : 'other', subjects[i % subjects.length] ?? 'a'),
  );
  const filter = { subject: 'a.*', text: 'hELLO' };
  const early = new MessageRing({ messages: 10_000, bytes: 1e9 });
  const before = new FilteredView(early);
  before.setFilter(filter);
  const late = new MessageRing({ messages: 10_000, bytes: 1e9 });
  const after = new FilteredView(late);

  for (const message of messages) {
    early.push(message);
    before.pushed();
    late.push(message);
    after.pushed();
  }
  after.setFilter(filter);
  while (!after.isComplete) await new Promise((resolve) => void setImmediate(resolve));

  const list = (view: FilteredView, ring: MessageRing) =>
    Array.from({ length: view.end - view.first }, (_, i) => ring.at(view.ordinalOf(view.first + i) ?? -1)?.n);
  expect(list(before, early)).toEqual(list(after, late));
  expect(list(after, late).length).toBeGreaterThan(3_000);
  expect(list(after, late)).toEqual(
    messages.slice(-10_000).flatMap(({ n, subject }, i) => (subject !== 'b.b' && (15_000 + i) % 3 === 0 ? [n] : [])),
  );
});

test('a filter with letters beyond ASCII is case-sensitive', () => {
  const ring = new MessageRing({ messages: 10, bytes: 1_000 });
  const view = new FilteredView(ring);
  view.setFilter({ subject: null, text: 'grün' });
  for (const [i, text] of ['ist grün', 'GRÜN', 'gruen'].entries()) {
    ring.push(arrival(i + 1, text));
    view.pushed();
  }

  expect(view.end).toBe(1);
});

test.each([
  ['short', 'short'],
  ['', ''],
  ['x'.repeat(239) + 'é', 'x'.repeat(239)],
  ['x'.repeat(238) + 'é', 'x'.repeat(238) + 'é'],
  ['x'.repeat(238) + '😀', 'x'.repeat(238)],
  ['a\u0000b', null],
  ['tab\tand\r\nline', 'tab\tand\r\nline'],
])('cuts the preview of %j between two characters', (text, head) => {
  const rest = text.length > 200 ? 'z'.repeat(100) : '';

  expect(payloadHead(new TextEncoder().encode(text + rest))).toBe(head);
});

test('shows no preview of bytes that are not UTF-8', () => {
  expect(payloadHead(new Uint8Array([0xff, 0xfe, 0x41]))).toBeNull();
});
