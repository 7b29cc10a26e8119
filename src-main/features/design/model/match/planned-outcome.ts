import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { mapSubject } from '#basics/subject/transform/mapping.ts';
import type { Taken } from '#features/diagnosis/model/publish/case.ts';
import { predictPublish } from '#features/diagnosis/model/publish/predict.ts';
import type { PublishOutcome } from '#features/message/model/publish-outcome.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import { consumerFilters, streamSubjects, type Design, type PlannedStream } from '../document.ts';

/**
 * Predicts what happens to a message without headers that is published on `subject`, assuming that the design is
 * applied and its streams are empty.
 */
export function plannedOutcome(design: Design, subject: string): PublishOutcome {
  const capturingStream = (candidate: string) =>
    design.streams.find((stream) => streamSubjects(stream).some((pattern) => subjectMatches(candidate, pattern)));
  const mapped = mapSubject(design.mappings, subject).map(({ subject: to, share }) => ({
    subject: to,
    share,
    stream: to === null ? null : (capturingStream(to)?.name ?? null),
  }));
  const to = mapped.find(({ stream }) => stream !== null)?.subject ?? subject;
  const capturing = capturingStream(to);
  const config = capturing && StreamConfig.safeParse(capturing).data;
  const outcome = predictPublish({
    kind: 'publish',
    subject,
    mapped,
    size: null,
    headers: {},
    headerBytes: 0,
    minor: null,
    now: 0,
    maxPayload: null,
    receivers: null,
    nearest: [],
    mirror: null,
    denied: null,
    account: null,
    edges: [],
    stream: config ? emptyStream(config, isWanted(design, config, to)) : null,
  });
  return outcome.at === 'stored' ? { ...outcome, seq: null } : outcome;
}

/** The subject under which a planned stream stores a message. */
export function storedAs(stream: PlannedStream | undefined, subject: string): string {
  if (!stream?.['subject_transform'] || hasWildcard(subject)) return subject;
  const config = StreamConfig.safeParse(stream).data;
  return config ? subjectIn(config, subject).subject : subject;
}

function emptyStream(config: StreamConfig, wanted: boolean | null): Taken {
  return {
    config,
    state: { messages: 0, bytes: 0, last_seq: 0, consumers: 0 },
    lastAt: null,
    replicas: [],
    isUp: true,
    store: null,
    isWanted: wanted,
    onSubject: { messages: 0, oldestBytes: 0 },
    lastExpected: 0,
    duplicate: null,
    mayForgetId: false,
    lastId: '',
    scheduler: 'nothing',
    hasSchedule: null,
    removingConsumers: null,
    counter: { value: '0' },
  };
}

function isWanted(design: Design, config: StreamConfig, subject: string): boolean | null {
  if (config.retention !== 'interest') return null;
  const { subject: stored } = subjectIn(config, subject);
  return design.consumers.some((consumer) => {
    const filters = consumerFilters(consumer);
    return (
      consumer.stream === config.name &&
      (filters.length === 0 || filters.some((filter) => subjectMatches(stored, filter)))
    );
  });
}
