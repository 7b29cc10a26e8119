import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LogFile } from './log-file.ts';

let dir: string;
beforeEach(() => (dir = mkdtempSync(join(tmpdir(), 'jetlab-log-'))));
afterEach(() => rmSync(dir, { recursive: true, force: true }));

test('appends to the log file of the previous run', () => {
  const path = join(dir, 'nats.log');
  for (const text of ['one\n', 'two\n']) {
    const file = new LogFile(path);
    file.append(text);
    file.close();
  }

  expect(readFileSync(path, 'utf8')).toBe('one\ntwo\n');
});

test('starts a new log file when one is full, and keeps one old file', () => {
  const path = join(dir, 'nats.log');
  const file = new LogFile(path, 10);

  for (const text of ['aaaaaaaa\n', 'bbbbbbbb\n', 'cccccccc\n']) file.append(text);
  file.close();

  expect(readFileSync(path, 'utf8')).toBe('cccccccc\n');
  expect(readFileSync(`${path}.1`, 'utf8')).toBe('bbbbbbbb\n');
  expect(existsSync(`${path}.2`)).toBe(false);
});

test('does not throw if the log cannot be written', () => {
  const file = new LogFile(join(dir, 'missing', 'nats.log'));

  expect(() => file.append('text\n')).not.toThrow();
});
