import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';

const whole = z.number().int();
const LogEnd = z.object({ index: whole, term: whole });

const sent = {
  /** When Jetlab first observed the message, in milliseconds since the epoch, by the clock of this computer. */
  at: z.number(),
  from: NodeName,
  /** The servers at which Jetlab observed the message, each with its delay after the first one. */
  heard: z.array(z.object({ node: NodeName, afterMs: z.number() })),
};

/** A Raft message that Jetlab observed in the running cluster. */
export const ObservedMessage = z.discriminatedUnion('kind', [
  /** An append entry from the leader: a heartbeat, or new entries. `last` is the end of the leader's log after them. */
  z.object({ kind: z.literal('append'), ...sent, term: whole, entries: whole, last: LogEnd, committed: whole }),
  /**
   * A follower's response to an append entry. `stored`: the follower has every entry up to `index`. `refused`: it is in
   * a newer term. `lacks`: entries are missing after `index`, and it asks for them.
   */
  z.object({
    kind: z.literal('answer'),
    ...sent,
    to: NodeName,
    term: whole,
    index: whole,
    answer: z.enum(['stored', 'refused', 'lacks']),
  }),
  /** A vote request from a candidate to all members. `last` is the end of the candidate's log. */
  z.object({ kind: z.literal('request'), ...sent, term: whole, last: LogEnd }),
  /** A response to a vote request. `term` is that of the voter. `empty`: the voter has no log yet. */
  z.object({
    kind: z.literal('vote'),
    ...sent,
    to: NodeName,
    term: whole,
    granted: z.boolean(),
    empty: z.boolean(),
  }),
]);
export type ObservedMessage = z.infer<typeof ObservedMessage>;
export type MessageOf<K extends ObservedMessage['kind']> = Extract<ObservedMessage, { kind: K }>;

/** The facts about a group, besides its messages, at the start of an election. */
export const GroupFacts = z.object({
  members: z.array(NodeName),
  /** Votes that a candidate needs, its own included. */
  needed: whole,
  /** Members whose process has exited or is paused, and since when. */
  down: z.array(z.object({ node: NodeName, at: z.number(), isPaused: z.boolean() })),
  /** The ends of the logs as the members last reported them on their monitor ports. */
  logs: z.array(z.object({ node: NodeName, ...LogEnd.shape })),
});
export type GroupFacts = z.infer<typeof GroupFacts>;

/** One election, from the last heartbeat of the old leader to the first one of the new leader. */
export const Election = z.object({
  /** The id of the group: `meta`, `stream/ORDERS`, `consumer/ORDERS/billing`. */
  group: z.string(),
  ...GroupFacts.shape,
  /** The election's messages, in the order in which Jetlab observed them. */
  messages: z.array(ObservedMessage),
  /** The number of older messages that were dropped because there were too many. */
  omitted: whole,
  /** Candidates that requested votes before Jetlab knew their inbox, so that Jetlab may have missed votes for them. */
  missed: z.array(NodeName),
  /** The winner, with its term and the time of the win; `null` while no node has won. */
  won: z.object({ leader: NodeName, term: whole, at: z.number() }).nullable(),
});
export type Election = z.infer<typeof Election>;

/** What Jetlab has observed of a Raft group so far: its recent messages and its last election. */
export const GroupObservation = z.object({
  /** The newest messages, oldest first. */
  recent: z.array(ObservedMessage),
  /** The last election, or the current one. */
  election: Election.nullable(),
  /** Whether there are so many append entries that Jetlab samples only a few per second. */
  isSampled: z.boolean(),
});
export type GroupObservation = z.infer<typeof GroupObservation>;
