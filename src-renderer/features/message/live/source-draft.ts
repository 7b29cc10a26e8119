import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import type { LiveSource } from '#features/message/model/live.ts';

/** The fields, as the user typed them, of the form that adds a subject or stream to the tail. */
export interface SourceDraft {
  kind: LiveSource['kind'];
  subject: string;
  stream: string | null;
  start: 'new' | 'first' | 'last';
  group: string;
  members: string;
  /** The reply that Jetlab sends to each request on this subject; empty for none. */
  answers: string;
}

export const EMPTY_SOURCE: SourceDraft = {
  kind: 'core',
  subject: '',
  stream: null,
  start: 'new',
  group: '',
  members: '3',
  answers: '',
};

/** Converts the form's fields to a source for the tail, or returns what is wrong with them. */
export function parseSource(draft: SourceDraft): { source: LiveSource } | { problem: string } {
  const subject = draft.subject.trim();
  if (draft.kind === 'stream') {
    if (draft.stream === null) return { problem: 'Choose a stream.' };
    const problem = subject === '' ? undefined : checkSubject(subject)[0];
    if (problem) return { problem: describeSubjectProblem(problem) };
    const { stream, start } = draft;
    return { source: { kind: 'stream', stream, start, subject: subject === '' ? null : subject } };
  }
  const [problem] = checkSubject(subject);
  if (problem) return { problem: describeSubjectProblem(problem) };
  if (draft.kind === 'system') return { source: { kind: 'system', subject } };
  const group = draft.group.trim();
  const service = draft.answers === '' ? {} : { answers: draft.answers };
  if (group === '') return { source: { kind: 'core', subject, queue: null, ...service } };
  if (/\s/.test(group)) return { problem: 'A queue group name cannot contain spaces.' };
  const members = Number(draft.members);
  if (!Number.isInteger(members) || members < 1 || members > 8) return { problem: 'Enter 1 to 8 members.' };
  return { source: { kind: 'core', subject, queue: { group, members }, ...service } };
}

/** The text on a source's chip. */
export function sourceTitle(source: LiveSource): string {
  if (source.kind === 'stream') return source.subject === null ? source.stream : `${source.stream}: ${source.subject}`;
  if (source.kind === 'core' && source.queue !== null) return `${source.subject} (${source.queue.group})`;
  return source.subject;
}

export function formatSourceKind(source: LiveSource): string {
  return { core: 'core', stream: 'stream', system: 'system account' }[source.kind];
}

/** Returns the subjects to suggest: every stream subject that contains the typed text. */
export function offeredSubjects(typed: string, streams: readonly { name: string; subjects: readonly string[] }[]) {
  const wanted = typed.trim().toLowerCase();
  const all = [
    ...streams.flatMap(({ name, subjects }) => subjects.map((subject) => ({ subject, from: name }))),
    { subject: '>', from: 'all subjects in the account' },
    { subject: '$JS.EVENT.ADVISORY.>', from: 'JetStream advisories' },
  ];
  const seen = new Set<string>();
  return all
    .filter(({ subject }) => subject.toLowerCase().includes(wanted) && !seen.has(subject) && seen.add(subject))
    .slice(0, 12);
}
