import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readLines, type FileLine } from './line-reader.ts';

const dir = mkdtempSync(join(tmpdir(), 'jetlab-lines-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

async function linesOf(bytes: Buffer): Promise<{ lines: FileLine[]; end: number }> {
  const path = join(dir, 'file.ndjson');
  writeFileSync(path, bytes);
  const lines: FileLine[] = [];
  let end = 0;
  for await (const read of readLines(path, AbortSignal.timeout(60_000))) {
    lines.push(...read.lines);
    ({ end } = read);
  }
  return { lines, end };
}

test('numbers the lines of a file correctly, with any line ends and in any block size', async () => {
  const long = 'ü'.repeat(300_000);

  const { lines, end } = await linesOf(Buffer.from(`\uFEFFone\r\n\n${long}\nfour`));

  expect(lines).toEqual([
    { line: 1, text: 'one' },
    { line: 3, text: long },
    { line: 4, text: 'four' },
  ]);
  expect(end).toBe(600_014);
});

test('reads a file in UTF-16, as PowerShell writes it', async () => {
  const texts = Array.from({ length: 20_000 }, (_, i) => `{"subject":"größe.${i}","text":"👍"}`);

  const { lines } = await linesOf(Buffer.from(`\uFEFF${texts.join('\r\n')}\r\n`, 'utf16le'));

  expect(lines).toEqual(texts.map((text, i) => ({ line: i + 1, text })));
});

test('reports a line that is too long or not UTF-8, and reads the other lines', async () => {
  const { lines } = await linesOf(
    Buffer.concat([
      Buffer.from('first\n'),
      Buffer.from('café\n', 'latin1'),
      Buffer.alloc(17 * 1024 * 1024, 'x'),
      Buffer.from('\nlast\n'),
    ]),
  );

  expect(lines).toEqual([
    { line: 1, text: 'first' },
    { line: 2, problem: expect.stringContaining('not UTF-8') as string },
    { line: 3, problem: 'The line is longer than 16 MiB.' },
    { line: 4, text: 'last' },
  ]);
});
