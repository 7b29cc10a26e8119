import { stat } from 'node:fs/promises';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCount } from '#basics/text/count.ts';
import type { ImportReport } from '../../model/transfer.ts';
import type { FileLine } from './line-reader.ts';
import { readLine } from './message-line.ts';
import { readMessages } from './message-records.ts';
import type { Job } from './transfer-job.ts';

/**
 * Matches the headers that control the server. Importing messages with these headers may be refused, or may delete
 * stored messages.
 */
const ACTING = /^Nats-(Expected-.*|Rollup|TTL|Schedule.*|Batch-.*|Incr|Msg-Id|Stream-Source)$/i;
const MAX_SUBJECTS = 100_000;
const MAX_FIELDS = 50;

export function isActing(header: string): boolean {
  return ACTING.test(header) && header.toLowerCase() !== 'nats-msg-id';
}

/** Checks an import file: reads it as an import would, but publishes nothing. */
export async function checkFile(
  options: { path: string; subjects: readonly string[]; stream: string; maxPayload: number | null },
  job: Job,
): Promise<void> {
  const { size } = await stat(options.path);
  const subjects = new Map<string, { messages: number; isTaken: boolean }>();
  const acting = new Map<string, number>();
  const others = new Map<string, number>();
  const report = { lines: 0, messages: 0, bytes: 0, notTaken: 0 };
  job.set({ totalBytes: size });
  for await (const { lines, end } of readMessages(options.path, job.signal)) {
    for (const line of lines) checkLine(line);
    job.set({ done: report.lines, bytes: Math.min(end, size) });
    // Lets the host do other work.
    await new Promise((resolve) => void setImmediate(resolve));
  }
  const top = [...subjects].toSorted(([, a], [, b]) => b.messages - a.messages).slice(0, 20);
  const done: ImportReport = {
    ...report,
    subjects: top.map(([subject, { messages }]) => ({ subject, messages })),
    distinctSubjects: subjects.size,
    acting: [...acting].map(([header, messages]) => ({ header, messages })),
    others: [...others].map(([field, messages]) => ({ field, messages })),
  };
  job.set({ done: report.lines, bytes: size, report: done });

  function checkLine(fileLine: FileLine): void {
    const { line } = fileLine;
    report.lines++;
    const read = 'problem' in fileLine ? fileLine : readLine(fileLine.text);
    if ('problem' in read) return job.problem(line, read.problem);
    if (options.maxPayload !== null && read.data.length > options.maxPayload)
      return job.problem(
        line,
        `The payload has ${formatCount(read.data.length)} bytes. The server accepts at most ${formatCount(options.maxPayload)} (max_payload).`,
      );
    report.messages++;
    report.bytes += read.data.length;
    const known = subjects.get(read.subject) ?? { messages: 0, isTaken: takes(options.subjects, read.subject) };
    if (subjects.size < MAX_SUBJECTS) subjects.set(read.subject, known);
    known.messages++;
    if (!known.isTaken) {
      report.notTaken++;
      if (known.messages === 1) job.problem(line, `${options.stream} does not store ${read.subject}.`);
    }
    for (const name of read.others)
      if (others.has(name) || others.size < MAX_FIELDS) others.set(name, (others.get(name) ?? 0) + 1);
    for (const [name] of read.headers) if (ACTING.test(name)) acting.set(name, (acting.get(name) ?? 0) + 1);
  }
}

export function takes(patterns: readonly string[], subject: string): boolean {
  return patterns.some((pattern) => subjectMatches(subject, pattern));
}
