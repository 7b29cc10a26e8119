import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { formatFew } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire, parseDuration } from '#basics/text/duration.ts';
import { scheduleRisks } from '#features/stream/model/schedule-risks.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  type Design,
  type PlannedStream,
  type PlannedSubject,
} from '../document.ts';
import { toPattern } from '../tokens.ts';
import type { RuleResult } from './violation.ts';

type Consumers = Parameters<typeof scheduleRisks>[1];

/**
 * Reports why a message schedule that the server has accepted may never fire. If a stream stores planned subjects that
 * have the field `schedule`, checks each of those subjects. Otherwise checks only the stream's settings and consumers.
 */
export function checkSchedules(design: Design): RuleResult[] {
  const streams = design.streams.filter((stream) => stream['allow_msg_schedules'] === true);
  if (streams.length === 0) return [];
  const marked = design.subjects.filter(({ schedule }) => schedule !== undefined);
  return streams.flatMap((stream) => {
    const consumers = design.consumers
      .filter((consumer) => consumer.stream === stream.name)
      .map((consumer) => ({ name: consumerName(consumer), filters: consumerFilters(consumer) }));
    const own = marked.filter(({ subject }) =>
      streamSubjects(stream).some((pattern) => subjectsCollide(pattern, toPattern(subject))),
    );
    if (own.length === 0) return bySettings(stream, consumers);
    return own.flatMap((planned) => bySubject(planned, stream, consumers, design));
  });
}

function settingsOf(stream: PlannedStream) {
  const { name, retention, max_age: age } = stream;
  return {
    name,
    subjects: streamSubjects(stream),
    retention: typeof retention === 'string' ? retention : 'limits',
    maxAge: typeof age === 'number' && Number.isInteger(age) && age > 0 ? age : 0,
  };
}

function bySettings(stream: PlannedStream, consumers: Consumers): RuleResult[] {
  return scheduleRisks(settingsOf(stream), consumers).map(({ cause, text }) => ({
    rule: `schedule-${cause}`,
    target: { is: 'stream', stream: stream.name },
    text,
    // Report expiry only as a note: whether max_age is long enough depends on the schedules' delays, which this design
    // does not state.
    ...(cause === 'expires' && { severity: 'note' }),
  }));
}

function bySubject(planned: PlannedSubject, stream: PlannedStream, consumers: Consumers, design: Design): RuleResult[] {
  const { subject, schedule = 'repeats' } = planned;
  const { name, retention, maxAge } = settingsOf(stream);
  const pattern = toPattern(subject);
  const reported: RuleResult[] = [];
  const report = (rule: RuleResult['rule'], text: string): void =>
    void reported.push({ rule, target: { is: 'subject', subject }, also: [{ is: 'stream', stream: name }], text });

  if (maxAge > 0 && (schedule === 'repeats' || parseDuration(schedule) >= maxAge)) {
    const need = schedule === 'repeats' ? 'repeat' : `wait up to ${formatDuration(parseDuration(schedule))}`;
    const age = formatDuration(nanosFromWire(maxAge));
    report('schedule-expires', `The schedules on ${subject} ${need}, but ${name} removes them after ${age} (max_age).`);
  }

  const receivers = consumers.filter(
    ({ filters }) => filters.length === 0 || filters.some((filter) => subjectsCollide(filter, pattern)),
  );
  // An interest stream keeps a schedule only while a consumer is interested in it. Assume that a consumer whose filters
  // match only schedules exists for that purpose, and does not ack them.
  const isKept = receivers.some(
    ({ filters }) => filters.length > 0 && filters.every((filter) => isOnlyForSchedules(filter, design)),
  );
  if (receivers.length > 0 && (retention === 'workqueue' || (retention === 'interest' && !isKept))) {
    const names = formatFew(receivers.map((consumer) => consumer.name));
    report(
      'schedule-acked',
      `The schedules on ${subject} go to ${names}. ${name} removes an acked schedule, which then never fires.`,
    );
  }
  const isCovered = receivers.some(
    ({ filters }) => filters.length === 0 || filters.some((filter) => isSubset(pattern, filter)),
  );
  if (retention === 'interest' && !isCovered)
    report('schedule-no-interest', `No consumer gets all of ${subject}, so ${name} removes schedules there at once.`);

  const plain = plainSubjects(design).filter((other) => subjectsCollide(toPattern(other), pattern));
  if (plain.length > 0)
    report(
      'schedule-overwritten',
      `A plain message on ${formatFew(plain)} ends a schedule on ${subject} if both have the same subject.`,
    );
  return reported;
}

function plainSubjects({ subjects }: Design): string[] {
  return subjects.flatMap(({ subject, schedule }) => (schedule === undefined ? [subject] : []));
}

function isOnlyForSchedules(filter: string, design: Design): boolean {
  return !plainSubjects(design).some((subject) => subjectsCollide(toPattern(subject), filter));
}
