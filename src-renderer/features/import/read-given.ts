import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { GivenFile } from '#features/import/model/files/given-file.ts';
import type { ChosenColumns } from '#features/import/model/formats/table/column-uses.ts';
import type { ImportResult } from '#features/import/model/index.ts';
import type { Given } from './given.ts';

export interface ImportAsk {
  ask: number;
  name: string;
  files: readonly GivenFile[];
  only: string | null;
  columns: ChosenColumns;
  /** Whether a Jetlab design should be opened as it is, instead of being imported. */
  isOpening: boolean;
}

export type ImportAnswer = { ask: number } & (
  | { is: 'design' }
  | { is: 'read'; result: ImportResult }
  | { is: 'failed'; error: ErrorData }
);

let worker: Worker | null = null;
let next = 1;
const waiting = new Map<number, (answer: ImportAnswer) => void>();

/**
 * Converts the given files to a design in the import worker, without saving anything.
 *
 * @throws JetlabError `file-not-text`
 */
export async function readGiven(given: Given, only: string | null, columns: ChosenColumns): Promise<ImportResult> {
  const read = await askWorker(given, only, columns, false);
  if (read === 'design') throw new Error('an import was asked');
  return read;
}

/**
 * Like `readGiven`, but returns `design` for a Jetlab design, which needs no import.
 *
 * @throws JetlabError `file-not-text`
 */
export function readToOpen(given: Given): Promise<ImportResult | 'design'> {
  return askWorker(given, null, {}, true);
}

async function askWorker(
  { name, files }: Given,
  only: string | null,
  columns: ChosenColumns,
  isOpening: boolean,
): Promise<ImportResult | 'design'> {
  const ask = next++;
  const answer = await new Promise<ImportAnswer>((resolve) => {
    waiting.set(ask, resolve);
    workerNow().postMessage({ ask, name, files, only, columns, isOpening } satisfies ImportAsk);
  });
  if (answer.is === 'failed') throw JetlabError.fromData(answer.error);
  return answer.is === 'design' ? 'design' : answer.result;
}

function workerNow(): Worker {
  if (worker !== null) return worker;
  worker = new Worker(new URL('./import-worker.ts', import.meta.url), { type: 'module' });
  worker.addEventListener('message', ({ data }: MessageEvent<ImportAnswer>) => {
    waiting.get(data.ask)?.(data);
    waiting.delete(data.ask);
  });
  worker.addEventListener('error', ({ message }) => {
    const error = toErrorData(new Error(message), 'design');
    for (const [ask, tell] of waiting) tell({ ask, is: 'failed', error });
    waiting.clear();
    worker = null;
  });
  return worker;
}
