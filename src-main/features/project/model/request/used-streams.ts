import { subjectsCollide } from '#basics/subject/subject.ts';
import type { RequestOutcome } from './outcome.ts';
import type { RequestFile } from './request-file.ts';

interface Stream {
  name: string;
  subjects: string[];
}

/** Whether request files name a stream, or a subject of it. A subject that begins with an unknown value does not count. */
export function isNamedBy({ name, subjects }: Stream, requests: readonly RequestFile[]): boolean {
  return requests.some(({ steps, variables }) =>
    steps.some(({ subject, expect }) => {
      const pattern = patternOf(subject, variables);
      const named = [
        expect?.stream ?? '',
        ...[...(expect?.stored ?? []), ...(expect?.consumers ?? [])].map(({ stream }) => stream),
        ...(expect?.keys ?? []).map(({ bucket }) => `KV_${bucket}`),
      ];
      if (named.some((written) => patternOf(written, variables) === name)) return true;
      return !pattern.startsWith('*') && subjects.some((own) => subjectsCollide(own, pattern));
    }),
  );
}

/** Whether a stream has acked a sent request, or has its subject. Only the ack shows a mapping. */
export function isReachedBy({ name, subjects }: Stream, outcomes: readonly RequestOutcome[]): boolean {
  return outcomes.some(({ steps }) =>
    steps.some(({ subject, result }) =>
      result?.at === 'acked'
        ? result.ack.stream === name
        : result !== null && subjects.some((own) => subjectsCollide(own, subject)),
    ),
  );
}

/** Fills the variables into a subject. A token whose value is known only when the request is sent becomes `*`. */
export function patternOf(subject: string, variables: RequestFile['variables']): string {
  return subject
    .replaceAll(/\{\{\s*([^{}\s]*)\s*\}\}/g, (field, name: string) => {
      const value = variables[name];
      return typeof value === 'string' || typeof value === 'number' ? String(value) : field;
    })
    .replaceAll(/[^.]*\{\{[^{}]*\}\}[^.]*/g, '*');
}
