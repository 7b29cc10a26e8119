import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { subscriberName, type Design, type PlannedSubject } from '#features/design/model/document.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { fieldLines } from './payload-shape.ts';
import type { TrafficReport, TrafficRow } from './traffic.ts';

/** Compares the observed traffic with a plan, to find the subjects, clients and fields that the plan lacks. */
export function againstPlan(rows: readonly TrafficRow[], plan: Design | null): Pick<TrafficReport, 'rows' | 'silent'> {
  if (plan === null) return { rows: rows.map((row) => ({ ...row, isPlanned: null, news: [] })), silent: [] };
  const index = new PatternIndex<PlannedSubject>();
  for (const planned of plan.subjects) index.add(toPattern(planned.subject), planned);
  const observed = new Set<PlannedSubject>();
  const compared = rows.map((row) => {
    const planned = [...index.colliding(toPattern(row.subject))];
    if (row.messages > 0) for (const item of planned) observed.add(item);
    return { ...row, isPlanned: planned.length > 0, news: planned.length > 0 ? newsOf(row, planned, plan) : [] };
  });
  return {
    rows: compared,
    silent: plan.subjects.filter((subject) => !observed.has(subject)).map(({ subject }) => subject),
  };
}

function newsOf(row: TrafficRow, planned: readonly PlannedSubject[], plan: Design): string[] {
  const publishers = planned.flatMap((item) => item.publishers ?? []);
  const subscribers = planned.flatMap((item) => (item.subscribers ?? []).map(subscriberName));
  const schemas = planned.map(({ schema }) =>
    typeof schema === 'string' ? plan.schemas.find(({ name }) => name === schema)?.schema : schema,
  );
  const known = new Set(schemas.flatMap((schema) => (isRecord(schema) ? fieldLines(schema).map(nameOf) : [])));
  const fields = row.schema === null || known.size === 0 ? [] : fieldLines(row.schema).map(nameOf);
  const others = (all: readonly string[], inPlan: readonly string[]): string[] =>
    inPlan.length === 0 ? [] : all.filter((item) => !inPlan.includes(item));
  return [
    ...others(row.publishers, publishers).map((client) => `${client} publishes it.`),
    ...others(row.subscribers, subscribers).map((client) => `${client} subscribes to it.`),
    ...fields.filter((field) => !known.has(field)).map((field) => `Its payload has ${field}.`),
  ];
}

function nameOf(line: string): string {
  return line.slice(0, line.lastIndexOf(': '));
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/**
 * Whether `subject` belongs to a `TrafficRow`, whose subject is `row`. A client's subscription can have wildcards, and
 * then an overlap is enough.
 */
export function isOfRow(row: string, subject: string): boolean {
  const pattern = toPattern(row);
  return subject.includes('*') || subject.includes('>')
    ? subjectsCollide(subject, pattern)
    : subjectMatches(subject, pattern);
}
