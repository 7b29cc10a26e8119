import { isSlip } from '#basics/subject/near-miss.ts';
import { storedSubjects } from '#basics/subject/stored-subjects.ts';
import { subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { givenUp } from '#features/consumer/model/given-up.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { subjectCounts } from '#features/stream/service/read-stream.ts';
import type { ConsumerCase } from '../model/consumer/case.ts';
import { timeOf } from '../model/format.ts';
import { readSchedules, readStored } from './read-stored.ts';
import type { Sources } from './sources.ts';
import { countMatching } from './stream-flow.ts';

/* The functions in this file read what a stream has stored for the filters of a consumer. */

/** The most similar subjects to name for a filter. */
export const MAX_NEAR = 3;
const MAX_SUBJECTS = 10_000;
const MAX_FILTERS = 20;

/** The stored schedules whose target matches the filters; `null` if the stream has too many subjects to read them. */
export async function schedulesFor({ target }: Sources, { config }: StreamDetail, filters: readonly string[]) {
  const { schedules, unread } = await readSchedules(target.run.account, config);
  if (unread > 0) return null;
  return schedules.filter(
    (one) => filters.length === 0 || filters.some((filter) => subjectsCollide(one.target, filter)),
  );
}

/** How many stored messages match the filters; `null` if the messages have too many subjects to count. */
export async function countOf({ target }: Sources, { config, state }: StreamDetail, filters: readonly string[]) {
  return filters.length === 0 ? state.messages : countMatching(target.run.account, config.name, filters);
}

/** Counts the stored messages that match none of the filters; `undefined` if they have too many subjects. */
export async function filteredOutOf({ target }: Sources, { config, state }: StreamDetail, filters: readonly string[]) {
  if (filters.length === 0 || filters.length > MAX_FILTERS || state.subjects > MAX_SUBJECTS) return undefined;
  const others = [...(await subjectCounts(target.run.account, config.name, '>')).counts]
    .filter(([subject]) => !filters.some((filter) => subjectMatches(subject, filter)))
    .toSorted(([, a], [, b]) => b - a);
  return {
    messages: others.reduce((sum, [, count]) => sum + count, 0),
    subjects: others.length,
    largest: others.slice(0, MAX_NEAR).map(([subject]) => subject),
  };
}

/** The newest stored message that matches the filters; `undefined` if that needs too many requests. */
export async function newestFor({ target }: Sources, { config, state }: StreamDetail, filters: readonly string[]) {
  if (filters.length > MAX_FILTERS) return undefined;
  if (state.messages === 0) return null;
  if (filters.length === 0) return { seq: state.last_seq, at: timeOf(state.last_ts) };
  const found = await Promise.all(
    filters.map((filter) => readStored(target.run.account, config.name, { last_by_subj: filter })),
  );
  const [last] = found.flatMap((message) => message ?? []).toSorted((a, b) => b.seq - a.seq);
  return last === undefined ? null : { seq: last.seq, at: timeOf(last.time) };
}

/**
 * Reads the next undelivered message of the consumer, so that the diagnosis can compare its size with the `max_bytes`
 * of pull requests.
 */
export async function nextOf(options: Sources, detail: ConsumerDetail) {
  const next = await firstAfter(options, detail, detail.figures.delivered.stream_seq);
  if (next === undefined) return null;
  // A `last_per_subject` consumer skips some of the messages that were stored before its creation, so such a message
  // may not be its next one.
  const isChosen = detail.config.deliver_policy === 'last_per_subject' && detail.figures.num_pending > 0;
  if (isChosen && Date.parse(next.time) < Date.parse(detail.created)) return null;
  const size = next.subject.length + next.headerBytes + next.data.length;
  return { seq: next.seq, size, at: timeOf(next.time) };
}

/**
 * Returns the oldest unacked message. Without the consumer's state file, it takes the first message above the ack
 * floor, provided that this message was delivered.
 */
export async function oldestOf(options: Sources, detail: ConsumerDetail, held: ConsumerCase['held']) {
  const { config, figures } = detail;
  const { num_ack_pending: open, ack_floor: floor, delivered } = figures;
  if (open === 0 || filtersOf(config).length > MAX_FILTERS) return null;
  const [first] = (held ?? []).filter(({ isGone }) => isGone !== true).toSorted((a, b) => a.seq - b.seq);
  const policy = config.deliver_policy ?? 'all';
  const isFloorSure = policy === 'all' || (policy !== 'last_per_subject' && floor.consumer_seq > 0);
  if (first === undefined && (!isFloorSure || givenUp(config, figures).most !== 0)) return null;
  const found = await (first
    ? readStored(options.target.run.account, detail.stream, { seq: first.seq })
    : firstAfter(options, detail, floor.stream_seq));
  return found && found.seq <= delivered.stream_seq
    ? { seq: found.seq, subject: found.subject, at: Date.parse(found.time) }
    : null;
}

/** Reads the first message after `seq` that matches the consumer's filters. */
export async function firstAfter({ target }: Pick<Sources, 'target'>, { stream, config }: ConsumerDetail, seq: number) {
  const found = await Promise.all(
    (filtersOf(config).length === 0 ? ['>'] : filtersOf(config)).map((filter) =>
      readStored(target.run.account, stream, { seq: seq + 1, next_by_subj: filter }),
    ),
  );
  return found
    .flatMap((message) => message ?? [])
    .toSorted((a, b) => a.seq - b.seq)
    .at(0);
}

/**
 * Returns the subjects that differ from one of the filters by a typo. It searches both the stored subjects and the
 * subjects in the stream's configuration.
 */
export async function slipsOf({ target }: Sources, { config, state }: StreamDetail, filters: readonly string[]) {
  // If the stream has many subjects, read only the subjects that differ from a filter in one token.
  const patterns = state.subjects > MAX_SUBJECTS ? filters.slice(0, MAX_NEAR).flatMap(withOneOpen) : ['>'];
  const stored = await Promise.all(
    patterns.map(async (pattern) => [...(await subjectCounts(target.run.account, config.name, pattern)).counts.keys()]),
  );
  return [...new Set([...stored.flat(), ...(storedSubjects(config, new Map()) ?? [])])].filter((subject) =>
    filters.some((filter) => isSlip(subject, filter)),
  );
}

/** Finds the filters that match no stored message; `null` if there are too many to look up. */
export async function idleFiltersOf(options: Sources, detail: StreamDetail, filters: readonly string[]) {
  // A work queue deletes what is done, so even a single filter that works can leave only misspelt subjects.
  if (filters.length < (detail.config.retention === 'workqueue' ? 1 : 2)) return [];
  if (filters.length > MAX_FILTERS) return null;
  const newest = await Promise.all(filters.map((filter) => newestFor(options, detail, [filter])));
  const idle = filters.filter((_, at) => newest[at] === null);
  const near = idle.length === 0 ? [] : await slipsOf(options, detail, idle);
  // Do not suggest a subject that another of the consumer's filters already matches.
  const untaken = near.filter((subject) => !filters.some((filter) => subjectsCollide(subject, filter)));
  return idle.map((filter) => ({
    filter,
    nearest: untaken.filter((subject) => isSlip(subject, filter)).slice(0, MAX_NEAR),
  }));
}

/** Returns the variants of a filter with one token replaced by a wildcard: `a.b` gives `*.b` and `a.*`. */
function withOneOpen(filter: string): string[] {
  const tokens = filter.split('.');
  return tokens.flatMap((token, at) => (token === '>' ? [] : tokens.with(at, '*').join('.')));
}
