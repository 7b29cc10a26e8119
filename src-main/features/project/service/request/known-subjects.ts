import { completeSubject } from '#basics/subject/complete.ts';
import type { Host } from '#features/contracts.ts';
import type { SchemaRegistry } from '#features/message/service/payload/schema/schema-registry.ts';
import { callOther } from '../call-other.ts';

const MAX_SUBJECTS = 60;

/** A subject, with or without wildcards, and where it comes from, such as "the service orders". */
export interface NamedSubject {
  subject: string;
  from: string;
}

/** Subjects that complete the typed text: from designs, services and mocks, schemas and streams. */
export async function knownSubjects(
  typed: string,
  { host, schemas, served }: { host: Host; schemas: SchemaRegistry; served: readonly NamedSubject[] },
): Promise<NamedSubject[]> {
  type Planned = { subjects: { subject: string; design: string; purpose: string }[] };
  // Failures are ignored, so that the other sources still work if the servers are off or this build has no designer.
  const [planned, streams] = await Promise.all([
    callOther<Planned>(host, 'design.complete', { typed }).catch(() => ({ subjects: [] })),
    host.call('stream.configs', null).catch(() => []),
  ]);
  const patterns = [
    ...served,
    ...schemas.rules.map(({ pattern, from }) => ({ subject: pattern, from })),
    ...streams.flatMap(({ name, subjects }) => (subjects ?? []).map((subject) => ({ subject, from: name }))),
  ];
  const all = [
    ...planned.subjects.map(({ subject, design, purpose }) => ({ subject, from: purpose || design })),
    ...patterns.flatMap(({ subject: pattern, from }) =>
      completeSubject(typed, pattern).map((subject) => ({ subject, from })),
    ),
  ].filter(({ subject }) => typed.startsWith('$') || !subject.startsWith('$'));
  return [...new Map(all.toReversed().map((item) => [item.subject, item])).values()]
    .toReversed()
    .slice(0, MAX_SUBJECTS);
}
