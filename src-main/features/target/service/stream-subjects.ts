import type { StreamSubjects } from '#domain/call/call-log.ts';
import type { NodeAnswer } from './node-answers.ts';

/** The streams of all accounts with the subjects that they take, from the last reports of the nodes. */
export function streamSubjectsIn(answers: readonly NodeAnswer[]): StreamSubjects[] {
  const streams = new Map<string, StreamSubjects>();
  for (const { name: account, stream_detail: details } of answers.flatMap(({ jsz }) => jsz?.account_details ?? [])) {
    for (const { name, created, config } of details) {
      const subjects: unknown = config?.['subjects'];
      if (!Array.isArray(subjects)) continue;
      streams.set(`${account} ${name}`, {
        name,
        subjects: subjects.map(String),
        createdAt: Date.parse(created ?? '') || 0,
      });
    }
  }
  return [...streams.values()];
}
