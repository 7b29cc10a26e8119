import { natsError } from '#basics/errors/nats-errors.ts';
import { checkSubject, describeSubjectProblem, hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LoadPlan } from '#broker/cluster/load/model/load.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';

/** The fields of a stream that `checkPlan` needs. */
export type PlannedStream = Pick<StreamSummary, 'name' | 'subjects'>;

/**
 * Refuses a load plan if its stream would not store the load's messages, or if it names an unknown node.
 *
 * @throws JetlabError `stream-not-found`, `invalid-config` (names the field), `node-unknown`
 */
export function checkPlan(plan: LoadPlan, streams: readonly PlannedStream[], nodes: readonly NodeName[]): void {
  const stream = streams.find((candidate) => candidate.name === plan.stream);
  if (!stream) {
    throw natsError('stream-not-found', {
      stream: plan.stream,
      serverCode: 10059,
      description: 'stream not found',
    });
  }
  for (const subject of plan.subjects) {
    const reason = problemOf(subject, stream);
    if (reason !== null) throw natsError('invalid-config', { field: 'subjects', reason });
  }
  if (plan.node !== undefined && !nodes.includes(plan.node)) {
    throw labError('node-unknown', { node: plan.node, known: [...nodes] });
  }
}

/** Room for the header with the message id, which counts towards max_payload. */
const HEADER_BYTES = 64;

/** Refuses a load plan whose messages would exceed max_payload. @throws JetlabError `invalid-config` */
export function checkSize({ size }: LoadPlan, maxPayload = Infinity): void {
  if (size + HEADER_BYTES <= maxPayload) return;
  const reason = `A message with its header must fit max_payload. Choose ${maxPayload - HEADER_BYTES} bytes or less`;
  throw natsError('invalid-config', { field: 'size', reason });
}

function problemOf(subject: string, stream: PlannedStream): string | null {
  const [problem] = checkSubject(subject);
  if (problem) return `${subject} is not a subject. ${describeSubjectProblem(problem).replace(/\.$/, '')}`;
  if (hasWildcard(subject)) return `${subject} has a wildcard. You can publish only to a subject without wildcards`;
  if (stream.subjects.some((pattern) => subjectMatches(subject, pattern))) return null;
  if (stream.subjects.length === 0) return `${stream.name} has no subjects, so you cannot publish to it`;
  return `${stream.name} does not have the subject ${subject}, only ${stream.subjects.join(', ')}`;
}
