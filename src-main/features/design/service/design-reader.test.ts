import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseDesign } from '../model/text/parse.ts';
import { DesignFiles } from './design-files.ts';
import { DesignReader } from './design-reader.ts';

const reader = new DesignReader(new DesignFiles(tmpdir()), join(import.meta.dirname, 'parse/worker.ts'));

function designText(name: string, subjects: number, end = ''): string {
  const items = Array.from(
    { length: subjects },
    (_, i) => `  # Number ${i}\n  - subject: orders.s${i}\n    later: 1\n`,
  );
  return `version: 1\nname: ${name}\nsubjects:\n${items.join('')}streams:\n  - name: ORDERS\n    subjects: [orders.>]\n${end}`;
}

test.for([
  ['a long plain text', designText('shop', 4_200)],
  ['a text that only `yaml` reads', designText('&name shop', 600)],
] as const)('parses %s without blocking the event loop, and loses nothing', async ([, text]) => {
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));

  const parsed = await reader.parse(text);

  expect(hasTurned).toBe(true);
  const { design, problems } = parseDesign(text);
  expect(design?.subjects.length).toBeGreaterThan(500);
  expect(parsed).toEqual({ design, problems });
});

test('names the line of an error in a large text', async () => {
  const text = designText('shop', 600, 'name: again\n');

  await expect(reader.read({ text })).rejects.toMatchObject({
    code: 'design-unreadable',
    details: { line: text.split('\n').length - 1 },
  });
});
