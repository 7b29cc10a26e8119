import { tokenOf } from '#basics/subject/tokens.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { nanos, nanosFromWire, parseDuration, type Nanos } from '#basics/text/duration.ts';
import { subscriberName, type Design, type Placeholder, type PlannedStream, type PlannedSubject } from '../document.ts';
import { Coverage } from '../match/coverage.ts';
import { placeholdersByName } from '../placeholder.ts';
import { checkPlannedSubject, toPattern } from '../tokens.ts';
import { isInBranch } from '../tree/token-tree.ts';

/**
 * When a stream removes messages. A stream has one retention kind for all its subjects.
 *
 * - `log`: after a time.
 * - `last`: when a newer message with the same subject arrives.
 * - `queue`: when the message's only reader has processed it.
 * - `interest`: when all readers of the message have processed it.
 */
export type RetentionKind = 'log' | 'last' | 'queue' | 'interest';

/** What a subject needs of the stream that stores it. */
export interface Need {
  planned: PlannedSubject;
  /**
   * Subject patterns for the server. There are several if the subject begins with a placeholder that has known values.
   */
  patterns: readonly string[];
  retention: RetentionKind;
  /**
   * The age limit for the retention `log`: the age that the subject declares, or else the default. 0 means no limit.
   * The age limit of the subject's current stream is ignored, so that a proposal does not depend on an earlier
   * proposal.
   */
  maxAge: Nanos;
  /** Like `maxAge`, but if the subject declares no age, uses the age limit of the subject's current stream. */
  stays: Nanos;
  replicas: 1 | 3;
  /** The services that read the subject. */
  readers: readonly string[];
}

export interface Needs {
  stored: Need[];
  /** Number of subjects that need no stream. */
  core: number;
  /** Sentences that state what Jetlab assumed where the design declares nothing. */
  assumed: string[];
  /** Subjects that no stream can store, because they begin with a wildcard. */
  impossible: string[];
}

/** The age limit for subjects that do not declare how long their messages must be kept. */
export const USUAL_AGE = nanos({ days: 7 });
/** The maximum number of values into which a placeholder at the start of a subject is expanded. */
const MAX_VALUES = 50;
const RESERVED = /^(?:\$|_INBOX(?:\.|$)|_R_(?:\.|$))/;

/**
 * Determines which stream settings each subject of a branch needs. Uses the subject's declared needs first, then the
 * settings of its current stream, then the defaults for its kind.
 *
 * @param branch the path of the branch; empty for the whole design
 */
export function needsOf(design: Design, branch: string): Needs {
  const coverage = new Coverage(design);
  const streams = new Map(design.streams.map((stream) => [stream.name, stream]));
  const placeholders = placeholdersByName(design.placeholders);
  const needs: Needs = { stored: [], core: 0, assumed: [], impossible: [] };
  const missing = { durability: 0, log: 0, last: 0, queue: 0 };
  for (const planned of design.subjects) {
    const { subject, durability, keep, kind } = planned;
    if (branch !== '' && !isInBranch(subject, branch)) continue;
    if (RESERVED.test(subject) || checkPlannedSubject(subject).length > 0) continue;
    if (durability === 'loss-tolerant' && keep === undefined) needs.core += 1;
    // A stream would answer a request with its ack.
    else if (kind === 'request') needs.core += 1;
    else {
      const patterns = patternsOf(subject, placeholders);
      if (patterns === null) {
        needs.impossible.push(subject);
        continue;
      }
      if (durability === undefined) missing.durability += 1;
      const today = coverage.capturesOf(subject).find((capture) => capture.extent === 'all')?.stream;
      const readers = [...new Set((planned.subscribers ?? []).map(subscriberName))];
      const stay = retentionOf(planned, streams.get(today ?? ''), readers.length);
      if (stay.isGuessed) missing[stay.retention === 'interest' ? 'queue' : stay.retention] += 1;
      const replicas = durability === 'loss-tolerant' ? 1 : 3;
      const { retention, maxAge, stays } = stay;
      needs.stored.push({ planned, patterns, retention, maxAge, stays, replicas, readers });
    }
  }
  needs.assumed = assumptions(missing);
  return needs;
}

interface Retention extends Pick<Need, 'retention' | 'maxAge' | 'stays'> {
  isGuessed: boolean;
}

function retentionOf({ keep, kind }: PlannedSubject, today: PlannedStream | undefined, readers: number): Retention {
  const stay = (retentionKind: RetentionKind, maxAge = nanos({}), isGuessed = false): Retention => ({
    retention: retentionKind,
    maxAge,
    stays: maxAge,
    isGuessed,
  });
  const done = readers > 1 ? 'interest' : 'queue';
  if (keep === 'done') return stay(done);
  if (keep === 'last') return stay('last');
  if (keep === 'forever') return stay('log');
  if (keep !== undefined) return stay('log', parseDuration(keep));
  if (today !== undefined) {
    if (today['retention'] === 'workqueue') return stay('queue');
    if (today['retention'] === 'interest') return stay('interest');
    if (today['max_msgs_per_subject'] === 1) return stay('last');
    return { ...stay('log', USUAL_AGE), stays: nanosFromWire(Number(today['max_age'] ?? 0)) };
  }
  if (kind === 'command') return stay(done, undefined, true);
  if (kind === 'state') return stay('last', undefined, true);
  return stay('log', USUAL_AGE, true);
}

function assumptions(missing: { durability: number; log: number; last: number; queue: number }): string[] {
  const reported = (count: number, what: string): string[] =>
    count === 0 ? [] : [`${formatCountOf(count, 'subject')} ${count === 1 ? 'does' : 'do'} not say ${what}`];
  const keep = 'how long messages must stay.';
  return [
    ...reported(missing.durability, 'whether messages may be lost. Jetlab takes them as loss-critical.'),
    ...reported(missing.log, `${keep} Jetlab takes 7 days.`),
    ...reported(missing.queue, `${keep} They are commands, so Jetlab takes “until done”.`),
    ...reported(missing.last, `${keep} They are states, so Jetlab takes the last message of each subject.`),
  ];
}

/**
 * Returns the patterns with which a stream captures a subject. A leading placeholder is expanded into its values; the
 * result is `null` if the first token would remain a wildcard.
 */
function patternsOf(subject: string, placeholders: ReadonlyMap<string, Placeholder>): string[] | null {
  const pattern = toPattern(subject);
  if (!/^[*>](?:\.|$)/.test(pattern)) return [pattern];
  const token = tokenOf(subject.split('.', 1)[0] ?? '');
  const values = token.is === 'placeholder' ? placeholders.get(token.name)?.values : undefined;
  if (values === undefined || values.length === 0 || values.length > MAX_VALUES) return null;
  return values.map((value) => value + pattern.slice(1));
}
