import { rmSync } from 'node:fs';
import { replaceFile } from '#basics/node/files/index.ts';
import { readRunFile, type RunFile } from './run-file.ts';

export function writeRunFile(path: string, run: RunFile): void {
  replaceFile(path, `${JSON.stringify(run, null, 2)}\n`);
}

/** Deletes the run file if it still belongs to this process. */
export function removeRunFile(path: string): void {
  if (readRunFile(path)?.pid === process.pid) rmSync(path, { force: true });
}
