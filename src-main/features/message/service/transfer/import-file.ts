import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import type { PublishResult } from '../../model/publish.ts';
import { AckWindow } from '../publish/ack-window.ts';
import { headersOf } from '../publish/outgoing.ts';
import { publishOne, type PublishTo } from '../publish/publish-one.ts';
import { isActing, takes } from './check-file.ts';
import type { FileLine } from './line-reader.ts';
import { readLine } from './message-line.ts';
import { readMessages } from './message-records.ts';
import type { Job } from './transfer-job.ts';

/**
 * The limits for messages that wait for their ack. Although many are in flight at once, the stream stores them in the
 * order of the file.
 */
const MAX_WAITING = { messages: 512, bytes: 16 * 1024 * 1024 };

export interface ImportPlan {
  path: string;
  stream: string;
  subjects: readonly string[];
  leaveOutActing: boolean;
  /**
   * The prefix of the message ids to generate; each id is this prefix and the line number. `null` keeps the ids in the
   * file.
   */
  idPrefix: string | null;
}

/** Files get the same ids only if they have the same content. */
export async function idPrefixOf(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return hash.digest('hex').slice(0, 16);
}

/**
 * Publishes the messages of a file in order. Every line is counted under exactly one outcome, such as acked or
 * duplicate.
 */
export async function importFile(plan: ImportPlan, to: PublishTo, job: Job): Promise<void> {
  const { size } = await stat(plan.path);
  const counts = { acked: 0, duplicates: 0, refused: 0, indeterminate: 0, skipped: 0 };
  const waiting = new AckWindow(MAX_WAITING);
  let done = 0;
  job.set({ totalBytes: size, counts: { ...counts } });
  const notify = (bytes: number): void => job.set({ done, bytes, counts: { ...counts } });
  try {
    for await (const { lines, end } of readMessages(plan.path, job.signal)) {
      for (const line of lines) {
        if (job.signal.aborted) break;
        send(line);
        if (waiting.isFull) await waiting.half();
      }
      notify(Math.min(end, size));
    }
  } finally {
    // Wait for the messages in flight, so that they are counted even after a cancellation.
    await waiting.empty();
    notify(job.signal.aborted ? job.state.bytes : size);
  }

  function send(fileLine: FileLine): void {
    const { line } = fileLine;
    const read = 'problem' in fileLine ? fileLine : readLine(fileLine.text);
    const problem =
      'problem' in read
        ? read.problem
        : takes(plan.subjects, read.subject)
          ? null
          : `${plan.stream} does not store ${read.subject}.`;
    if ('problem' in read || problem !== null) {
      counts.skipped++;
      done++;
      job.problem(line, problem ?? '');
      return;
    }
    const { subject, data } = read;
    const headers = headersFor(read.headers, plan, line);
    waiting.enter(data.length);
    void publishOne({ subject, payload: data, reply: '', headers }, to).then((result) => {
      done++;
      count(result, line);
      waiting.leave(data.length);
    });
  }

  function count(result: PublishResult, line: number): void {
    if (result.at === 'acked') {
      counts.acked++;
      if (result.ack.duplicate) counts.duplicates++;
    } else if (result.at === 'refused') {
      counts.refused++;
      job.problem(line, result.error.message);
    } else {
      counts.indeterminate++;
      job.problem(line, result.at === 'indeterminate' ? result.reason : 'No ack came.');
    }
  }
}

function headersFor(
  headers: readonly (readonly [string, string])[],
  { leaveOutActing, idPrefix }: ImportPlan,
  line: number,
) {
  const kept = headers.filter(
    ([name]) => !(leaveOutActing && isActing(name)) && !(idPrefix !== null && name.toLowerCase() === 'nats-msg-id'),
  );
  if (idPrefix !== null) kept.push(['Nats-Msg-Id', `${idPrefix}:${line}`]);
  return kept.length === 0 ? undefined : headersOf(kept);
}
