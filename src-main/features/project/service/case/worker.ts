import { parentPort, workerData } from 'node:worker_threads';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { readCase } from './case-file.ts';
import type { CaseOutcome, CaseResults, CaseTask } from './run-case-task.ts';
import { unpackCase } from './unpack-case.ts';

/* The thread that reads or unpacks one case. */
const task = workerData as CaseTask;
let outcome: CaseOutcome<CaseTask>;
try {
  outcome = { ok: true, result: run() };
} catch (error) {
  outcome = { ok: false, error: toErrorData(error, `case.${task.kind}`) };
}
parentPort?.postMessage(outcome);

function run(): CaseResults[CaseTask['kind']] {
  if (task.kind === 'read') return readCase(task.path, 'about').about;
  const { folder, workspace } = unpackCase(task.path, task.root, null);
  return { folder, workspace };
}
