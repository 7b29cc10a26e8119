import { deserialize } from 'node:v8';
import { forEachInTurns } from '#basics/node/wait/turns.ts';
import { runInThread } from '#platform/worker-thread.ts';
import type { DesignList } from '../../model/document.ts';
import type { ParsedDesign } from '../../model/text/parse.ts';

export type ParsedText = Pick<ParsedDesign, 'design' | 'problems'>;

/**
 * The worker thread's result. The lists of `design` are empty, and their items are serialized in `pieces`, so that the
 * host can deserialize one piece at a time. Receiving a whole design at once would block the host for half the time
 * that parsing it takes.
 */
export interface ParsedInPieces extends ParsedText {
  pieces: { list: DesignList; items: Uint8Array }[];
}

/** The memory limit of the worker thread. It is enough for the longest text that `parseDesign` accepts. */
const MAX_MEMORY_MB = 4_096;

/** Runs `parseDesign` in a worker thread, and returns its result. */
export async function parseInThread(entry: string, text: string): Promise<ParsedText> {
  const { design, problems, pieces } = await runInThread<ParsedInPieces>({
    entry,
    data: text,
    maxMemoryMb: MAX_MEMORY_MB,
  });
  await forEachInTurns(pieces, ({ list, items }) => design?.[list].push(...deserialize(items)));
  return { design, problems };
}
