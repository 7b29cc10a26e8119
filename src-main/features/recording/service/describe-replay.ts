import { basename } from 'node:path';
import type { Recording } from '../model/recording.ts';
import { readBounded, readReplay, type ReplayContent } from './replay-file.ts';
import type { Reports } from './reports.ts';

export interface ReplayInfo extends Pick<Recording, 'name' | 'origin' | 'from' | 'to' | 'bytes' | 'marks' | 'dropped'> {
  /** The number of chunks, each about a minute long. */
  chunks: number;
  events: number;
}

/**
 * Checks a replay file or a report as thoroughly as opening it would, and returns a summary of it.
 *
 * @throws JetlabError `replay-unreadable`
 */
export async function describeReplay(path: string, reports: Reports | null): Promise<ReplayInfo> {
  const file = await readBounded(path);
  const { name, origin, marks, dropped, chunks, events } = await readAny(file, basename(path), reports);
  return {
    name,
    origin,
    from: chunks[0]?.from ?? 0,
    to: chunks.at(-1)?.until ?? 0,
    bytes: file.length,
    marks,
    dropped,
    chunks: chunks.length,
    events: events.length,
  };
}

/**
 * Parses a file that Jetlab has saved, which is either a replay or a report.
 *
 * @throws JetlabError `replay-unreadable`
 */
export async function readAny(file: Buffer, name: string, reports: Reports | null): Promise<ReplayContent> {
  const isReport = file[0] === '{'.charCodeAt(0);
  return isReport && reports !== null ? reports.read(file.toString(), name) : readReplay(file, name);
}
