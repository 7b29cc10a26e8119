import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { CSV_HEAD } from './message-line.ts';
import { readMessages } from './message-records.ts';

const dir = mkdtempSync(join(tmpdir(), 'jetlab-records-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** Reads `text` as an import file. Returns each message's line number with its parsed JSON, or with its problem. */
async function read(text: string): Promise<(readonly [number, unknown])[]> {
  const path = join(dir, 'messages');
  writeFileSync(path, text);
  const found: (readonly [number, unknown])[] = [];
  for await (const { lines } of readMessages(path, AbortSignal.timeout(60_000)))
    for (const line of lines) found.push([line.line, 'text' in line ? parsed(line.text) : line.problem]);
  return found;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return `not valid: ${text}`;
  }
}

test('reads lines, lists and objects over several lines, and keeps an error to its line', async () => {
  expect(await read('{"a":1}\n   \n\nword\n{"a":\n{"a":2}\n')).toEqual([
    [1, { a: 1 }],
    [4, 'not valid: word'],
    [5, 'not valid: {"a":'],
    [6, { a: 2 }],
  ]);
  expect(await read('[\n  {"a":1},\n  {"a":2}\n]\n')).toEqual([
    [2, { a: 1 }],
    [3, { a: 2 }],
  ]);
  expect(await read('{"a":1}\n{"a":')).toEqual([
    [1, { a: 1 }],
    [2, 'not valid: {"a":'],
  ]);
  expect(await read('[{\n"a": "}"')).toEqual([[1, 'The object that begins here has no end.']]);
  expect(await read(`${CSV_HEAD}\n1,x\n2,y\n`)).toEqual([[1, expect.stringContaining('NDJSON')]]);
});

test('finds every message in any form of the same list', async () => {
  const messages = fc.array(fc.record({ subject: fc.string(), text: fc.string({ unit: 'binary' }) }), { minLength: 1 });
  const forms: ((all: object[]) => string)[] = [
    (all) => all.map((item) => JSON.stringify(item)).join('\n'),
    (all) => JSON.stringify(all),
    (all) => JSON.stringify(all, null, 2),
    (all) => all.map((item) => JSON.stringify(item, null, 1)).join('\r\n'),
    (all) => `[\n${all.map((item) => JSON.stringify(item)).join(',\n')}\n]`,
  ];
  await fc.assert(
    fc.property(messages, fc.constantFrom(...forms), async (all, form) => {
      expect((await read(form(all))).map(([, value]) => value)).toEqual(all);
    }),
    { numRuns: caseCount(200) },
  );
});
