import { z } from 'zod';
import { notChecked, type Figure } from '#basics/check/check-result.ts';
import { formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { countSequences, startOfFlow, type StreamFlow } from './balance/stream-balance.ts';
import { nameOfClient, Listener } from './clients.ts';
import { CopyingStream, namesOfCopying } from './copied-by.ts';
import { deniedCheck } from './denied-request.ts';
import { DirectMirror } from './direct-mirrors.ts';
import type { Verdict } from './finding.ts';
import { advice } from './format.ts';
import { describeDrop, describeLoggedError, isDrop, LoggedError } from './logged-error.ts';
import { republishFact, RepublishingStream } from './republished-by.ts';
import type { Rule } from './rule.ts';
import { Unreadable } from './unreadable.ts';

/** A change of the stream or the consumer, as recorded in Jetlab's history or timeline. */
const RecentChange = z.object({
  at: z.number(),
  text: z.string(),
  /**
   * `wipe`: a node that had a replica lost its disk.
   * `removal`: messages were purged or deleted.
   * `deletion`: the consumer was deleted.
   * `unacked`: the stream deleted a delivered message before its ack.
   * `terminated`: a client ended the delivery of a message with `term`.
   * `restart`: a node that had the consumer's state in memory was started while no other one ran.
   * `memory-lost`: a replica of a memory stream was started while no other one ran.
   * `damage`: a fault damaged the files of a replica, or rolled them back.
   */
  kind: z.enum([
    'wipe',
    'removal',
    'reset',
    'deletion',
    'unacked',
    'terminated',
    'restart',
    'memory-lost',
    'damage',
    'other',
  ]),
  /** For `damage`: the nodes whose replicas were damaged. */
  nodes: z.array(z.string()).optional(),
  /** For `wipe` and `damage`: how many replicas the stream had then. Missing in case files from older versions. */
  replicas: z.number().optional(),
  /** For a wipe or a start: whether no other node had the data any more. Missing in case files from older versions. */
  isLastReplica: z.boolean().optional(),
  /** For a reset among the changes of a stream: the consumer that was reset. */
  consumer: z.string().optional(),
  /** Set if it sums up the deleted consumers of a stream: their names, the latest first. */
  deleted: z.array(z.string()).optional(),
  /** For a purge: the id of the snapshot that Jetlab took before it. */
  snapshot: z.string().optional(),
  /** Set for the snapshot before an edit that can delete messages. */
  isLossyEdit: z.literal(true).optional(),
  /** Set for an election, or a start that lost nothing. One restart causes several. */
  isFailover: z.literal(true).optional(),
  /** Set if the change is a start of the whole lab. */
  isLabStart: z.literal(true).optional(),
  /** Set if the change is the deletion of the stream. */
  isStreamDeletion: z.literal(true).optional(),
  /** Set for a wipe, damaged files or a reset of the lab. `kind` is `other` if no replica was affected. */
  isStorageLoss: z.literal(true).optional(),
});
export type RecentChange = z.infer<typeof RecentChange>;

/** Signs of duplicate publishes and of damage among the newest messages of a stream. It holds no payloads. */
const NewestMessages = z.object({
  count: z.number(),
  withId: z.number(),
  /** The `Nats-Msg-Id` of the newest message that has one. */
  lastId: z.string().optional(),
  /** How many of these messages repeat the subject and payload of an earlier one. */
  copies: z.number(),
  /** One such pair on the diagnosed subjects, unless its payload looks like a constant. */
  equal: z.object({ subject: z.string(), seqs: z.tuple([z.number(), z.number()]), apartMs: z.number() }).optional(),
  /** The newest message with `Nats-Rollup` that concerns the diagnosed subjects. */
  rollup: z.object({ seq: z.number(), at: z.number(), subject: z.string(), isAll: z.boolean() }).optional(),
  unreadable: Unreadable.optional(),
  /** Two stored messages with the same `Nats-Msg-Id`. */
  sameId: z
    .object({
      id: z.string(),
      seqs: z.tuple([z.number(), z.number()]),
      apartMs: z.number(),
      /** Set if their subjects or payloads differ. */
      differs: z.literal(true).optional(),
    })
    .nullable(),
});
export type NewestMessages = z.infer<typeof NewestMessages>;

/**
 * The context that a diagnosis shows beside the counters: recent changes, other readers of the same subjects, and
 * errors that the servers reported. A part that Jetlab could not read is `null`.
 */
export const Background = z.object({
  /** Recent changes of the stream or consumer, newest first. */
  changes: z.array(RecentChange).nullable(),
  /** Outside the lab: the newest change of each kind that advisories reported during the watch. */
  heard: z.array(RecentChange).optional(),
  /** Set if the asset has also existed at times that `changes` does not cover. */
  hasHistoryGaps: z.literal(true).optional(),
  /** `null` if the logs were not read. */
  loggedError: LoggedError.nullable().optional(),
  /** In the lab: the newest warnings and errors of the logs that name the stream or the consumer. */
  logged: z.array(LoggedError).optional(),
  /** In the lab: the newest purge of the stream that can be undone. */
  undoablePurge: RecentChange.optional(),
  /** The other consumers that read the same subjects. */
  consumers: z
    .array(
      z.object({
        name: z.string(),
        filters: z.array(z.string()),
        answers: z.boolean(),
        deliverSubject: z.string().optional(),
      }),
    )
    .nullable(),
  /** The subject of a request for the consumers that the login is not permitted to send. */
  deniedConsumers: z.string().optional(),
  /** For an interest stream or a work queue: the streams of the account that mirror or source it. */
  copying: z.array(CopyingStream).nullable().optional(),
  /** The streams that were found to republish to the stream's subjects. */
  republishing: z.array(RepublishingStream).nullable().optional(),
  /** For a stream: the mirrors that answer its direct gets. */
  directMirrors: z.array(DirectMirror).nullable().optional(),
  /** For a consumer of a work queue: the filters of all other consumers, which its own must not overlap. */
  takenFilters: z.array(z.string()).optional(),
  /** For a consumer: the filters of all other consumers. Missing in case files from older versions. */
  otherFilters: z.array(z.object({ consumer: z.string(), filter: z.string() })).optional(),
  /** Clients that subscribe to the same subjects with core NATS. */
  subscribers: z.array(Listener).nullable(),
  /** Whether Jetlab asked the servers for their connections. Missing in case files from older versions. */
  isClientsAsked: z.boolean().optional(),
  newest: NewestMessages.nullable(),
  /** The subject of the request for stored messages, if the login is not permitted to send it. */
  deniedRead: z.string().optional(),
  /** Why the newest messages could not be read, if the reason is not a missing permission. */
  readError: z.string().optional(),
  /** For a memory stream whose last sequence is 0: when its leader's server started. */
  leaderStartedAt: z.number().nullable().optional(),
  /** With `discard_new_per_subject`: how many subjects have reached their limit, and some of them. */
  fullSubjects: z
    .object({ count: z.number(), some: z.array(z.string()) })
    .nullable()
    .optional(),
  /** What the servers' responses report as errors, as missing or as offline, in the servers' own words. */
  remarks: z.array(z.string()),
});
export type Background = z.infer<typeof Background>;

/** Whether Jetlab would know of an event that the servers announce, however long ago it was. */
export function hasWholeHistory(background: Background | undefined): boolean {
  return Boolean(background?.changes) && !background?.hasHistoryGaps;
}

/** The changes after a time that Jetlab has just heard or has recorded. */
export function changesSince(background: Background | undefined, time: number | null | undefined): RecentChange[] {
  return [...(background?.heard ?? []), ...(background?.changes ?? []).filter(({ at }) => at > (time ?? 0))];
}

/** The input of the rules that apply to both streams and consumers. */
export interface StreamContext {
  flow?: StreamFlow | undefined;
  background?: Background | undefined;
  calls?: StreamActivity | undefined;
}

const MAX_CHANGES = 4;
const MAX_FAILOVERS = 2;
const MAX_STORAGE_LOSSES = 5;
const NO_STREAM_LIST = 'the list of streams is incomplete: one did not answer in time, or this login may not list them';
const CORE_ONLY = 'a core subscription gets what is sent while it is open, and does not read the stream';

/** The facts that a verdict shows below its findings. */
export function backgroundFacts(
  { changes, consumers, subscribers, newest, remarks, copying, republishing, logged = [], loggedError }: Background,
  now: number,
): Figure[] {
  const readers = (consumers ?? []).map(({ name, filters, answers, deliverSubject: to }) =>
    answers
      ? `${name} (${filters.join(' ') || 'all subjects'}${to ? `, delivers to ${to}` : ''})`
      : `${name} (does not answer)`,
  );
  // The filters of a consumer that does not answer are unknown.
  const ownCopy = consumers?.every(({ answers }) => answers) ? ': each gets its own copy of a message' : '';
  const listeners = (subscribers ?? []).map((client) => `${nameOfClient(client)} on ${client.subject}`);
  return [
    ...remarks.map((value) => ({ label: 'The server says', value })),
    ...logged
      .filter((line) => !isDrop(line) && line.text !== loggedError?.text)
      .map(({ node, at, text }) => ({
        label: `In the log of ${node}`,
        value: `${formatUptime(now - at)} ago: ${text}`,
      })),
    ...(readers.length === 0 ? [] : [{ label: 'Other consumers', value: `${formatFew(readers)}${ownCopy}` }]),
    ...(copying?.length ? [{ label: 'Copied by', value: formatFew(namesOfCopying(copying)) }] : []),
    ...(republishing ?? []).map(republishFact),
    ...(listeners.length === 0 ? [] : [{ label: 'Subscribers', value: `${formatFew(listeners, 3)}: ${CORE_ONLY}` }]),
    ...(newest === null || newest.count === 0 ? [] : [{ label: 'Newest messages', value: describeNewest(newest) }]),
    ...changeFacts(changes ?? [], now),
  ];
}

/**
 * Returns the newest changes, each labelled with its age, and counts the rest. Failovers and storage losses have places
 * of their own, so that no kind displaces another.
 */
export function changeFacts(changes: readonly RecentChange[], now: number): Figure[] {
  const shown = new Set([
    ...changes.filter(({ isFailover }) => !isFailover).slice(0, MAX_CHANGES),
    ...changes.filter(({ isFailover }) => isFailover).slice(0, MAX_FAILOVERS),
    ...changes.filter(({ isStorageLoss }) => isStorageLoss).slice(0, MAX_STORAGE_LOSSES),
  ]);
  const more = changes.length - shown.size;
  return [
    ...changes
      .filter((change) => shown.has(change))
      .map(({ at, text }) => ({ label: `${formatUptime(now - at)} ago`, value: text })),
    ...(more === 0
      ? []
      : [
          {
            label: 'Not shown',
            value: `at least ${formatCountOf(more, 'more change')}; see the timeline and the history`,
          },
        ]),
  ];
}

function describeNewest({ count, withId, lastId, copies }: NewestMessages): string {
  const same = copies === 0 ? '' : `; ${copies} with the subject and payload of an earlier one`;
  const id = lastId === undefined ? '' : ` (the last is ${lastId})`;
  return `${formatCountOf(count, 'message')} read: ${withId === 0 ? 'none' : withId} with a Nats-Msg-Id${id}${same}`;
}

/** Returns a "not checked" result for each part of the background that Jetlab could not read. */
export function backgroundGaps(background: Background): Verdict['checks'] {
  const { changes, consumers, subscribers, deniedRead, readError, deniedConsumers, copying, republishing } = background;
  const unlisted = deniedConsumers
    ? `this login may not publish to ${deniedConsumers}`
    : 'the servers did not list them';
  const gap = (code: string, text: string, because: string) => [{ code, ...notChecked(text, because) }];
  return [
    ...deniedCheck('background.messages', 'Single messages, with their ids, times and sizes', deniedRead),
    ...(readError === undefined ? [] : gap('background.messages', 'The newest messages', readError)),
    ...(changes
      ? []
      : gap(
          'background.changes',
          'What changed lately',
          'Jetlab has no history of these servers, or could not read it',
        )),
    ...(changes && background.hasHistoryGaps
      ? gap('background.changes', 'Other changes', 'Jetlab knows only the last day, and only while it was connected')
      : []),
    ...(consumers ? [] : gap('background.consumers', 'The consumers of the stream', unlisted)),
    ...(copying === null ? gap('background.copying', 'Which streams copy from it', NO_STREAM_LIST) : []),
    ...(background.directMirrors === null
      ? gap('background.mirrors', 'Which mirrors answer its gets', NO_STREAM_LIST)
      : []),
    ...(republishing === null ? gap('background.republishing', 'Which streams republish to it', NO_STREAM_LIST) : []),
    ...(republishing?.length
      ? gap(
          'background.republished',
          'Whether every republished message was stored',
          'a refusal leaves no trace, and a copy can keep headers such as Nats-Expected-Stream',
        )
      : []),
    ...(copying?.length
      ? gap(
          'background.copies',
          `Whether copying to ${formatFew(namesOfCopying(copying))} works`,
          'only the diagnosis of a copy compares it with its origin',
        )
      : []),
    ...(subscribers ? [] : gap('background.subscribers', 'Clients', whyNoClients(background))),
  ];
}

function whyNoClients({ isClientsAsked }: Background): string {
  if (isClientsAsked === undefined) return 'the file does not have the connections';
  return isClientsAsked
    ? 'not all servers listed their connections in time'
    : 'Jetlab did not ask for the connections. It does that only in the lab, or with a second login for the system account';
}

/** Finds a stored rollup in a stream that has lost messages. */
export const rolledUp: Rule<StreamContext> = {
  code: 'stream.rolled-up',
  role: 'aside',
  judge({ flow, background }) {
    const rollup = background?.newest?.rollup;
    if (!flow || !rollup || countSequences(flow.second, startOfFlow(flow)).gone === 0) return null;
    return {
      severity: 'info',
      cause: `Message ${rollup.seq} of ${flow.config.name} is a rollup, which deletes ${rollup.isAll ? 'all earlier messages' : `the earlier messages on ${rollup.subject}`}.`,
      evidence: [{ label: 'Nats-Rollup', value: rollup.isAll ? 'all' : 'sub' }],
      effect: 'It does so whether or not consumers have read them. No server records how many it has deleted.',
      ways: [advice('If readers need each message, let the publisher leave out the header')],
    };
  },
};

/** Finds a write error in the log of the stream's server. */
export const writeFailed: Rule<StreamContext> = {
  code: 'stream.write-failed',
  role: 'aside',
  judge: ({ background }) =>
    background?.loggedError === null
      ? notChecked('Whether its server fails to write, drops messages or warns', 'Jetlab has not read its log')
      : describeLoggedError(background?.loggedError),
};

/** Finds in the log of the stream's server that it has dropped messages. */
export const dropped: Rule<StreamContext> = {
  code: 'stream.dropped',
  role: 'aside',
  judge: ({ background }) => describeDrop(background?.logged),
};
