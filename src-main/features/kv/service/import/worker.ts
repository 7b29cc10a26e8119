import { parentPort, workerData } from 'node:worker_threads';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { KeyTable } from './key-table.ts';
import { parseText } from './parse-text.ts';
import type { ReadOutcome, ReadTask } from './read-text.ts';

/* The thread that parses the keys of one text, which arrives in parts. The host terminates it. */
const port = parentPort;
if (port === null) throw new Error('this file runs as a worker thread');
const parts: string[] = [];
port.on('message', (part: string | null) => (part === null ? answer() : parts.push(part)));

function answer(): void {
  const outcome = read();
  port?.postMessage(outcome, outcome.ok ? Object.values(outcome.columns).map(({ buffer }) => buffer) : []);
}

function read(): ReadOutcome {
  const { format, options } = workerData as ReadTask;
  try {
    const { keys, remarks } = parseText(format, parts.splice(0).join(''), options);
    return { ok: true, columns: KeyTable.of(keys).columns, remarks };
  } catch (error) {
    return { ok: false, error: toErrorData(error, 'kv.planImport') };
  }
}
