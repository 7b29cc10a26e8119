import { isJetlabError } from '#basics/errors/errors.ts';
import { checkSubject, describeSubjectProblem, hasWildcard } from '#basics/subject/subject.ts';
import { parseBytes, writeBytes } from '#basics/text/bytes.ts';
import type { LoadPlan } from '#broker/cluster/load/model/load.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { count } from '#renderer/ui/figures.ts';
import { notCaptured } from './sample-subjects.ts';

/** The value of the node field that lets the client choose any node. */
export const ANY_NODE = 'any';

/** The fields of the load dialog as typed. */
export interface LoadDraft {
  /** One literal subject on each line. */
  subjects: string;
  rate: string;
  size: string;
  /** The node that the client first connects to; `ANY_NODE` lets the client choose. */
  node: string;
}

export const defaultDraft: Omit<LoadDraft, 'subjects'> = { rate: '1000', size: writeBytes(512), node: ANY_NODE };

const MAX_RATE = 50_000;
const MAX_SIZE = 1_000_000;
const MAX_SUBJECTS = 64;

export type LoadErrors = Partial<Record<'subjects' | 'rate' | 'size', string>>;

/** Parses the dialog's fields into the settings of a load, and returns the problems to correct first. */
export function parseLoad(draft: LoadDraft, stream: StreamSummary): { plan: LoadPlan; errors: LoadErrors } {
  const errors: LoadErrors = {};
  const subjects = draft.subjects
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const subjectError = checkSubjects(subjects, stream);
  if (subjectError) errors.subjects = subjectError;

  const rate = Number(draft.rate.replaceAll(/[,\s]/g, ''));
  if (!Number.isInteger(rate) || rate < 1 || rate > MAX_RATE)
    errors.rate = `Enter 1 to ${count(MAX_RATE)} messages per second.`;

  const size = readSize(draft.size);
  if (size === null || size > MAX_SIZE) errors.size = `Enter 0 to ${count(MAX_SIZE)} bytes, such as 512 B or 4 KiB.`;

  const plan = { stream: stream.name, subjects, rate, size: size ?? 0 };
  return { plan: draft.node === ANY_NODE ? plan : { ...plan, node: draft.node }, errors };
}

function checkSubjects(subjects: readonly string[], stream: StreamSummary): string | null {
  if (subjects.length === 0) return 'Enter at least one subject.';
  if (subjects.length > MAX_SUBJECTS) return `Enter at most ${MAX_SUBJECTS} subjects.`;
  for (const subject of subjects) {
    const [problem] = checkSubject(subject);
    if (problem) return `${subject}: ${describeSubjectProblem(problem)}`;
    if (hasWildcard(subject)) return `${subject} has a wildcard. Enter a subject without wildcards.`;
  }
  const [stray] = notCaptured(subjects, stream.subjects);
  return stray ? `${stream.name} does not capture ${stray}.` : null;
}

function readSize(text: string): number | null {
  try {
    return parseBytes(text);
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return null;
    throw error;
  }
}
