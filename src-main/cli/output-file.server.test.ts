import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from './testing/run-cli.ts';

let lab: CliLab;
beforeAll(async () => {
  lab = await CliLab.up();
  await lab.json('stream', 'add', 'ORDERS', '--subjects', 'orders.>');
  await lab.json('consumer', 'add', 'ORDERS', 'billing');
  await lab.json('pub', 'orders.created', 'one');
  await lab.json('kv', 'add', 'config');
  await lab.json('kv', 'put', 'config', 'colour', 'red');
  await until('an election', async () => {
    const { code } = await lab.run('election');
    if (code !== 0) await lab.run('stepdown', 'meta');
    return code === 0;
  });
});
afterAll(() => lab[Symbol.asyncDispose]());

const JSON_TEXT = '{\n  "name": "shop",\n  "version": "1.0.0"\n}\n';
const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><title>Logo</title></svg>\n';

test.for([
  ['trace ORDERS 1 --otlp', 'package.json', JSON_TEXT],
  ['trace ORDERS 1 --svg', 'logo.svg', SVG],
  ['election --picture', 'icon.svg', SVG],
  ['why ORDERS/billing --for 100ms --save', 'tsconfig.json', JSON_TEXT],
  ['audit --save', 'settings.json', JSON_TEXT],
  ['audit --report', 'README.md', '# Audit\n\nOur notes.\n'],
  ['audit --report', 'index.html', '<!doctype html>\n<title>Shop</title>\n'],
  ['kv export config -o', 'rows.ndjson', '{"key":"a","value":"b"}\n'],
  ['kv export config --format json -o', 'rows.json', '[\n{"key":"a","value":"b"}\n]\n'],
  ['kv export config --format yaml -o', 'values.yaml', 'colour: "blue"\n'],
  ['kv export config --format env -o', '.env', 'colour="blue"\n'],
] as const)('%s does not replace %s, but an empty file and its own', async ([line, name, theirs]) => {
  const file = join(lab.workspace, name);
  const run = () => lab.run(...line.split(' '), file);
  writeFileSync(file, theirs);

  const refused = await run();

  expect(refused).toMatchObject({
    code: 1,
    out: '',
    err: expect.stringMatching(/exists, and is not .*\n.*delete that/),
  });
  expect(readFileSync(file, 'utf8')).toBe(theirs);
  writeFileSync(file, '');
  await run();
  expect(readFileSync(file, 'utf8')).not.toBe('');
  expect((await run()).err).not.toContain('error');
});

test('standard output is no file to protect, and gets the exact text', async () => {
  const log = join(lab.workspace, 'log');
  writeFileSync(log, 'earlier\n');

  await lab.shell(`jetlab kv export config --format env -o /dev/stdout >> '${log}'`);

  expect(readFileSync(log, 'utf8')).toBe('earlier\ncolour="red"\n');
  expect((await lab.run('kv', 'export', 'config', '--format', 'env', '-o', '/dev/stdout')).out).toBe('colour="red"\n');
});

test('a refusal comes before any other file is written', async () => {
  const [fresh, theirs] = [join(lab.workspace, 'fresh.json'), join(lab.workspace, 'theirs.svg')];
  writeFileSync(theirs, SVG);

  expect((await lab.run('trace', 'ORDERS', '1', '--otlp', fresh, '--svg', theirs)).code).toBe(1);
  expect(() => readFileSync(fresh)).toThrow('ENOENT');
});
