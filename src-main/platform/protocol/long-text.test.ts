import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { FrameReader, splitAnswer } from './long-text.ts';
import type { HostFrame } from './wire.ts';

const answer = (output: unknown): HostFrame => ({ t: 'answer', id: 7, ok: true, output });

test('splits a long answer and joins it, even between two surrogates; other frames come meanwhile', async () => {
  const before = answer({ version: '1', text: `\ufeff${'x'.repeat(499_998)}😀😀` });
  const other: HostFrame = { t: 'value', id: 8, value: 5 };
  const split = splitAnswer(before);
  const read: HostFrame[] = [];
  const reader = new FrameReader((frame) => read.push(frame));

  for (const part of split?.parts ?? []) reader.receive(Buffer.concat([Buffer.from('7:'), gzipSync(part)]));
  reader.receive(JSON.stringify(split?.frame));
  reader.receive(JSON.stringify(other));
  await vi.waitFor(() => expect(read).toHaveLength(2), { timeout: 10_000 });

  expect(split?.parts.length).toBeGreaterThan(1);
  // Compare with `===` and not in `expect`, so that a failure does not print megabytes.
  expect([read[0]?.t, JSON.stringify(read[1]) === JSON.stringify(before)]).toEqual(['value', true]);
});

test('refuses an answer whose text arrives damaged, so that nobody waits for it', async () => {
  const read: HostFrame[] = [];
  const reader = new FrameReader((frame) => read.push(frame));

  reader.receive(Buffer.from('7:no gzip'));
  reader.receive(JSON.stringify({ ...answer({}), long: 'text' }));

  await vi.waitFor(() => expect(read).toMatchObject([{ t: 'refusal', id: 7 }]));
});

test.each([
  ['an answer with short texts', answer({ text: 'short' })],
  ['an answer with half a surrogate pair, which has no UTF-8', answer({ text: `${'x'.repeat(200_000)}\ud83d` })],
  ['an answer without output', answer(null)],
  ['the value of a topic', { t: 'value', id: 1, value: { text: 'x'.repeat(200_000) } } satisfies HostFrame],
])('does not split %s', (_what, frame) => {
  expect(splitAnswer(frame)).toBeNull();
});
