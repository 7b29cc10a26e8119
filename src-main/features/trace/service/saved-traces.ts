import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { Trace, type ListedTrace, type TraceQuery } from '#broker/observe/trace/model/trace.ts';

/** The file with the traces of a case, in the case and in the workspace that was opened from it. */
export const SAVED_TRACES = 'traces.json';

export const SavedTraces = z.array(Trace.refine(isTree));

/** Reads the traces that came with a case. A workspace without the file, or with a damaged one, has none. */
export function readSavedTraces(path: string): Trace[] {
  try {
    return SavedTraces.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return [];
  }
}

/** The saved traces that have a text, as rows of a list. */
export function listSaved(traces: readonly Trace[], { search = '' }: TraceQuery): ListedTrace[] {
  const has = (text: string) => text.toLowerCase().includes(search.toLowerCase());
  return traces.flatMap(({ title, sentence, level, isOpen, isCut, at, totalMs, waitingMs, programs, spans }, place) => {
    const isFound = spans.some(({ subject, message }) =>
      has(`${subject}\n${message?.headers}\n${Buffer.from(message?.payload ?? '', 'base64').toString()}`),
    );
    const { program = null, subject = '' } = spans[0] ?? {};
    const summary = { sentence, level, isOpen, isCut, at, totalMs, waitingMs, programs, program, subject };
    return isFound
      ? {
          ...summary,
          start: { saved: place + 1 },
          title: `${title}, from the case`,
          spans: spans.length,
          isSlow: false,
        }
      : [];
  });
}

/** Whether each span stands after its parent. Those who walk a trace rely on it, and a case comes from somebody else. */
function isTree({ spans }: Trace): boolean {
  return (
    spans.length > 0 &&
    spans.every(
      ({ id, parent, depth }, place) =>
        id === place && (parent === null ? depth === 0 : parent < id && spans[parent]?.depth === depth - 1),
    )
  );
}
