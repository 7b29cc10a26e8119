import { formatLength } from '#basics/text/elapsed.ts';
import type { FaultRecord } from '../history/history.ts';
import type { GapStory, Mark } from '../model/experiment.ts';

type Part = GapStory['parts'][number];

export interface StoryOf {
  publisher: string;
  /** The period without acks, in milliseconds since the start of the run. */
  gap: { startedAt: number; endedAt: number };
  faults: readonly FaultRecord[];
  /** The elections of the stream's leader, in order. */
  elections: readonly Pick<Mark, 'at' | 'title'>[];
  /**
   * The connection changes of the publisher, in order: when it connected to which node. A `node` of `null` is a
   * disconnect.
   */
  connections: readonly { at: number; node: string | null }[];
  /** When the computer slept. */
  sleeps: readonly { from: number; until: number }[];
}

/**
 * An event up to this long before a gap still counts as inside it, because the timestamps of servers and clients can
 * differ even on one clock.
 */
const NEAR_MS = 250;

/**
 * Explains a period without acks by splitting it at the events in it, such as a fault, an election or a reconnect. Each
 * part is attributed to the event that ended it. A part that no event ended stays unexplained.
 */
export function gapStory({ publisher, gap, faults, elections, connections, sleeps }: StoryOf): GapStory {
  const { startedAt, endedAt } = gap;
  const within = (at: number | null): boolean => at !== null && at > startedAt - NEAR_MS && at <= endedAt;
  const begun = faults.find((fault) => within(fault.startedAt));
  const election = elections.findLast(
    (election) => within(election.at) && election.at >= (begun?.startedAt ?? startedAt),
  );
  const over = faults.findLast((fault) => within(fault.endedAt) && (fault.endedAt ?? 0) < (election?.at ?? Infinity));
  const reconnect = connections.findLast(
    (connection) => connection.node !== null && within(connection.at) && connection.at > startedAt,
  );

  const sleep = sleeps.find((sleep) => sleep.from < endedAt && sleep.until > startedAt);

  const parts: Part[] = [];
  let at = startedAt;
  const until = (next: number, what: Part['what'], title: string): void => {
    const end = Math.min(Math.max(next, at), endedAt);
    if (end - at >= 1) parts.push({ what, title, ms: Math.round(end - at) });
    at = end;
  };
  if (sleep) until(sleep.until, 'waiting', 'while the computer slept');
  if (begun) until(begun.startedAt, 'before', `before “${begun.title}”`);
  if (over?.endedAt) until(over.endedAt, 'fault', `until “${over.title}” ended`);
  if (election) until(election.at, 'waiting', 'waiting for a heartbeat, then voting');
  if (reconnect && reconnect.at > at) until(reconnect.at, 'client', `until the client is on ${reconnect.node}`);
  if (election || reconnect || over) until(endedAt, 'client', 'until the next attempt of the client got an ack');
  else until(endedAt, 'unknown', 'for an unknown reason');
  return { publisher, from: startedAt, lengthMs: endedAt - startedAt, parts, text: textOf(parts, begun) };
}

function textOf(parts: readonly Part[], fault: FaultRecord | undefined): string {
  const reported = parts
    .filter((part) => part.what !== 'before')
    .map((part) => `${formatLength(part.ms)} ${part.title}`);
  return `${fault ? `After “${fault.title}”: ` : ''}${reported.join(', ')}.`;
}
