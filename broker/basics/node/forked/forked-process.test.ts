import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ForkedProcess } from './forked-process.ts';

function start(folder: string, code: string) {
  const entry = join(folder, 'child.mjs');
  writeFileSync(entry, code);
  const seen: unknown[] = [];
  const ended = Promise.withResolvers<void>();
  const child = new ForkedProcess({
    entry,
    onMessage: (message) => seen.push(message),
    onEnd(how) {
      seen.push(how);
      ended.resolve();
    },
  });
  return { child, seen, ended: ended.promise };
}

test('a crash is reported after the last message, with its error', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'jetlab-fork-'));
  const code = `process.on('message', (message) => process.send(message, () => { throw new RangeError('too far'); }));`;
  const { child, seen, ended } = start(folder.path, code);

  child.send({ n: 1 });
  await ended;

  expect(seen).toEqual([{ n: 1 }, 'exit code 1: RangeError: too far']);
});

test('a kill resolves when the process is gone, and may be repeated', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'jetlab-fork-'));
  const { child, seen } = start(folder.path, `process.on('message', () => {});`);

  await child.kill();
  child.send({});
  await child.kill();

  expect(seen).toHaveLength(1);
  expect(child.hasEnded).toBe(true);
  expect(() => process.kill(child.pid, 0)).toThrow('ESRCH');
});
