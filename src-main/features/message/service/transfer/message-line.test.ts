import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CSV_BOM } from '#basics/text/csv.ts';
import { CSV_HEAD, readLine, writeCsv, writeLine } from './message-line.ts';

const message = (data: Uint8Array, headers: [string, string][] = []) => ({
  seq: 7,
  time: '2026-11-21T05:00:00.123456789Z',
  subject: 'a.b',
  headers,
  data,
});
const bytes = (text: string) => new TextEncoder().encode(text);

test('writes any bytes to a line and reads them back unchanged', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (data) => {
      const line = writeLine(message(data));
      const read = readLine(line);

      expect(line).not.toContain('\n');
      expect('data' in read && [...read.data]).toEqual([...data]);
    }),
  );
});

test('writes any text and headers to a line and reads them back in the same order', async () => {
  const value = fc.string({ unit: 'binary', maxLength: 8 }).filter((text) => !/[\r\n]/.test(text));
  const name = fc.constantFrom('X-A', 'x-a', 'Nats-Msg-Id', '__proto__', 'constructor');
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), fc.array(fc.tuple(name, value), { maxLength: 4 }), (text, headers) => {
      const data = bytes(text);
      expect(readLine(writeLine(message(data, headers)))).toEqual({ subject: 'a.b', headers, data, others: [] });
    }),
  );
});

test('keeps a byte order mark and line ends', () => {
  const data = bytes('\ufeffone\r\ntwo\u2028');

  expect(readLine(writeLine(message(data)))).toMatchObject({ data });
});

test.each([
  ['{"subject":"a","seq":"3","payload":{"id":12345678901234567890}}', '{"id":12345678901234567890}', []],
  ['{"subject":"a","seq":null,"body":"x","headers":{"A":["1","2"]}}', 'x', ['A 1', 'A 2']],
  ['{"subject":"a","hdrs":"TkFUUy8xLjANClRyYWNlLUlkOiAxDQoNCg==","data":"eA=="}', 'x', ['Trace-Id 1']],
])('reads the message of another program %j', (line, text, headers) => {
  const read = readLine(line);

  expect('data' in read && [Buffer.from(read.data).toString(), read.headers.map((header) => header.join(' '))]).toEqual(
    [text, headers],
  );
});

test('names the fields that no message has', () => {
  expect(readLine('{"subject":"a","text":"x","priority":5}')).toMatchObject({ others: ['priority'] });
});

test.each([
  ['', 'This line is not valid JSON'],
  ['{', 'This line is not valid JSON'],
  ['[]', 'The line'],
  ['{"text":"x"}', 'subject'],
  ['{"subject":"a..b"}', 'subject: Token 2 is empty'],
  ['{"subject":"a.*"}', 'has a wildcard'],
  ['{"subject":"a","data":"###"}', 'not valid base64'],
  ['{"subject":"a","text":"x","data":""}', 'either text or data'],
  ['{"subject":"a","headers":[["A"]]}', 'headers'],
  ['{"subject":"a","headers":[["A","x\\ny"]]}', 'is not a valid header'],
  ['{"subject":"a","headers":{"A":1}}', 'headers'],
  ['{"subject":"a","words":"x"}', 'There is no text or data (it has: words)'],
  ['{"subject":"a","body":"x","value":"y"}', 'several payloads: body, value'],
  ['{"subject":"a","hdrs":"eA=="}', 'no headers of a stored message'],
])('reports the problem of the line %j', (line, words) => {
  const read = readLine(line);

  expect('problem' in read && read.problem).toContain(words);
});

test('quotes cells of CSV so that a spreadsheet does not run them as formulas', () => {
  expect(writeCsv({ ...message(bytes('=1+1,"x"\n')), subject: '@cmd' })).toBe(
    `7,2026-11-21T05:00:00.123456789Z,'@cmd,9,,"'=1+1,""x""\n",utf-8`,
  );
});

test('CSV tells bytes from a text that looks like their base64, and quotes a semicolon', () => {
  const cellsOf = (data: Uint8Array) => writeCsv(message(data)).split(',').slice(-2);

  expect(cellsOf(new Uint8Array([0xff, 0, 1]))).toEqual(['/wAB', 'base64']);
  expect(cellsOf(bytes('/wAB'))).toEqual(['/wAB', 'utf-8']);
  expect(cellsOf(bytes('a;=1+1'))).toEqual(['"a;=1+1"', 'utf-8']);
});

test.skipIf(spawnSync('python3', ['--version']).status !== 0)(
  'the CSV reader of Python gets each payload, and no formula',
  async () => {
    const piece = fc.constantFrom('=1+1', '-', '@', ',', ';', '"', "'", ' ', '\t', '\n', '\r', 'ü😀');
    const texts = (await fc.sample(fc.array(piece, { maxLength: 5 }), { seed: 11, numRuns: 500 })).map((pieces) =>
      pieces.join(''),
    );
    const input = [CSV_BOM + CSV_HEAD, ...texts.map((text) => writeCsv(message(bytes(text))))].join('\n');
    const program = `import csv, json
print(json.dumps([row["payload"] for row in csv.DictReader(open(0, encoding="utf-8-sig", newline=""), strict=True) if row["seq"]]))`;

    const cells = JSON.parse(spawnSync('python3', ['-c', program], { input, encoding: 'utf8' }).stdout) as string[];

    expect(cells.map((cell, at) => (cell === `'${texts[at]}` ? texts[at] : cell))).toEqual(texts);
    expect(cells.filter((cell) => /^[=+@-]/.test(cell.trim()))).toEqual([]);
  },
);
