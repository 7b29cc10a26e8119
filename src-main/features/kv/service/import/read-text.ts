import { setImmediate as turn } from 'node:timers/promises';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { WorkerThread } from '#platform/worker-thread.ts';
import { kvError } from '../../model/errors.ts';
import { requireImportSize, splitAdvice } from '../../model/import-format.ts';
import type { KvImportFormat } from '../../model/kv-bulk.ts';
import { KeyTable, type KeyColumns } from './key-table.ts';
import { parseText } from './parse-text.ts';
import type { ParseOptions } from './parsed-key.ts';

/** The first message to the worker thread. The text follows in parts, and `null` marks its end. */
export interface ReadTask {
  format: KvImportFormat;
  options: ParseOptions;
}

export type ReadOutcome = { ok: true; columns: KeyColumns; remarks: string[] } | { ok: false; error: ErrorData };

/** The result of parsing an import file: its keys, and remarks about the file as a whole. */
export interface KeyText {
  keys: KeyTable;
  remarks: string[];
}

/** A text up to this length is parsed on the main thread, because that takes only a few milliseconds. */
const AT_ONCE = 50_000;
const TIMEOUT_MS = 60_000;
const THREAD_MEMORY_MB = 2_048;

/**
 * Parses the keys of an import file. A long text is parsed in a worker thread, so that the host stays responsive and
 * the memory is freed as soon as the thread exits.
 *
 * @param entry the entry file of the worker thread
 * @throws JetlabError `import-invalid`
 */
export async function readKeyText(
  entry: string,
  parts: readonly string[],
  { format, options }: ReadTask,
): Promise<KeyText> {
  const refuse = (problem: string) =>
    kvError('import-invalid', {
      format: format.toUpperCase(),
      problems: [`${problem}. ${splitAdvice(format)}`],
    });
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  requireImportSize(format, length);
  if (length <= AT_ONCE) {
    const { keys, remarks } = parseText(format, parts.join(''), options);
    return { keys: KeyTable.of(keys), remarks };
  }
  const outcome = Promise.withResolvers<ReadOutcome>();
  // Prevent an unhandled rejection: the thread can fail while parts are still being sent, before the outcome is
  // awaited.
  outcome.promise.catch(() => undefined);
  const worker = new WorkerThread<string | null, ReadOutcome>({
    entry,
    data: { format, options } satisfies ReadTask,
    maxMemoryMb: THREAD_MEMORY_MB,
    onMessage: outcome.resolve,
    onEnd(error) {
      if (error?.code === 'ERR_WORKER_OUT_OF_MEMORY') outcome.reject(refuse('reading it needs too much memory'));
      else outcome.reject(error ?? new Error('The import thread ended without an answer.'));
    },
  });
  const timer = setTimeout(
    () => outcome.reject(refuse(`reading it takes longer than ${TIMEOUT_MS / 1000} s`)),
    TIMEOUT_MS,
  );
  try {
    for (const part of parts) {
      worker.send(part);
      await turn();
    }
    worker.send(null);
    const read = await outcome.promise;
    if (!read.ok) throw JetlabError.fromData(read.error);
    return { keys: new KeyTable(read.columns), remarks: read.remarks };
  } finally {
    clearTimeout(timer);
    await worker.terminate();
  }
}
