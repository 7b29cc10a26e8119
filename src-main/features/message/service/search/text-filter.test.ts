import { expect, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { FrameReader } from '#broker/cluster/link/frame-reader.ts';
import type { Frame } from '#broker/cluster/link/frame.ts';
import { textFilterOf } from './text-filter.ts';

const WORDS = ['order', 'ORDER', 'a-47', '11', ' ', 'Größe', 'GRÖßE', 'İ', '注文', '\r\n', '.*'];

test.for([1, 2, 3, 4, 5])('lets every frame with the text pass, in any order (seed %i)', (seed) => {
  const random = seededRandom(seed);
  const words = (most: number) =>
    Array.from({ length: 1 + random() * most }, () => WORDS[Math.floor(random() * WORDS.length)]).join('');
  const payloads = Array.from({ length: 300 }, () => words(6));
  const bytes = Buffer.from(payloads.map((text) => `MSG s 1 ${Buffer.byteLength(text)}\r\n${text}\r\n`).join(''));
  const frames: Frame[] = [];
  const reader = new FrameReader();
  for (let at = 0; at < bytes.length;)
    reader.read(bytes.subarray(at, (at += Math.ceil(random() * 900))), (frame) => frames.push(frame));
  const hasText = (value: string) => (frame: Frame) => frame.text(Infinity).toLowerCase().includes(value.toLowerCase());

  for (let round = 0; round < 40; round += 1) {
    const value = words(2);
    const ordered = round % 2 === 0 ? frames : frames.toReversed();
    const passed = ordered.filter(textFilterOf({ text: { value, isCaseSensitive: false } }));

    expect(passed.filter(hasText(value)), value).toEqual(ordered.filter(hasText(value)));
  }
  expect(frames.filter(textFilterOf({ text: { value: 'A-47', isCaseSensitive: false } }))).toEqual(
    frames.filter(hasText('A-47')),
  );
});
