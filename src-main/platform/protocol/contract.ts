import type { z } from 'zod';

/**
 * The three kinds of communication between a window (or the command line) and the host.
 *
 *     command   one request, one answer
 *     topic     a value that the host keeps: sent on subscription and after each change
 *     feed      new items in batches, after the earlier ones, with a count of dropped items
 *
 * A feature's contract is the only place where its commands, topics and feeds are named.
 */
export interface Command<I extends z.ZodType, O extends z.ZodType> {
  kind: 'command';
  effect: Effect;
  /**
   * Allows a `write` command even while the window replays a past moment. A lecture needs this, for example, to
   * continue after it has shown a replay.
   */
  isAllowedInPast?: true;
  input: I;
  output: O;
}

/**
 * What a command does, and so where it is refused.
 *
 *     effect   the command                                                    read-only connection   past moment
 *     read     reads the servers as they are now, and changes nothing there   allowed                refused
 *     write    changes the servers, the lab, or how Jetlab works with them    refused                refused
 *     local    uses only files and the window                                 allowed                allowed
 */
export type Effect = 'read' | 'write' | 'local';

/**
 * The value of a topic while the window shows a past moment.
 *
 * - `recorded`: the value of that moment. The topic has no parameters, and its value is kept up to date even
 *   without subscribers.
 * - `live`: the present value, because the topic is about files or the window, not about the servers.
 * - `none`: no value.
 */
export type PastValue = 'recorded' | 'live' | 'none';

export interface Topic<P extends z.ZodType, V extends z.ZodType, Past extends PastValue = PastValue> {
  kind: 'topic';
  past: Past;
  /**
   * The fixed value that a lab-only topic delivers when the target is not the lab. If this is not set, the topic
   * delivers nothing for such a target.
   */
  remoteValue?: z.output<V>;
  params: P;
  value: V;
}

export interface Feed<P extends z.ZodType, T extends z.ZodType> {
  kind: 'feed';
  params: P;
  item: T;
}

export function command<I extends z.ZodType, O extends z.ZodType>(spec: Omit<Command<I, O>, 'kind'>): Command<I, O> {
  return { kind: 'command', ...spec };
}

export function topic<P extends z.ZodType, V extends z.ZodType, Past extends PastValue>(
  spec: Omit<Topic<P, V, Past>, 'kind'>,
): Topic<P, V, Past> {
  return { kind: 'topic', ...spec };
}

export function feed<P extends z.ZodType, T extends z.ZodType>(spec: { params: P; item: T }): Feed<P, T> {
  return { kind: 'feed', ...spec };
}

/** One delivery of a feed. `dropped` is the exact number of items that were lost before this batch. */
export interface Batch<T> {
  items: T[];
  dropped: number;
}
