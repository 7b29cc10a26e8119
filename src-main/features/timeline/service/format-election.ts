import { formatLength } from '#basics/text/elapsed.ts';
import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import { kindInfo, type EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

/** The verbs for node events that are not actions, as in "4.7 s after n1 crashed". */
const HAPPENED: Partial<Record<EventKind, string>> = { 'node.crashed': 'crashed', 'node.ready': 'was ready' };

export interface Election {
  group: string;
  to: string;
  /** The term of the election; `null` until the new leader's monitor port reports it. */
  term: number | null;
  at: number;
}

/** Describes an election: "n3 leads ORDERS, term 13. Elected 4.7 s after n1 was killed." */
export function electionText(election: Election, cause: TimelineEvent | null): string {
  const term = election.term === null ? '' : `, term ${election.term}`;
  const leads = `${election.to} leads ${election.group}${term}.`;
  const after = cause === null ? null : afterWhat(cause, election.at);
  if (after === null) return leads;
  return `${leads} Elected ${formatLength(Math.max(0, election.at - after.at))} after ${after.words}.`;
}

/** Appends to an event's text the explanation that was derived from observed Raft messages, if there is one. */
export function withWhy(text: string, facts: TimelineEvent['facts']): string {
  const { why } = facts;
  return typeof why === 'string' ? `${text} ${why}` : text;
}

function afterWhat(cause: TimelineEvent, electedAt: number): { words: string; at: number } | null {
  const { at, node, kind, endedAt, title } = cause;
  if (kindInfo(kind).election === 'steps-down') {
    const from = cause.facts['from'];
    return { at, words: `${typeof from === 'string' ? from : 'the leader'} was asked to step down` };
  }
  const did = operationOfEvent(kind)?.did ?? HAPPENED[kind];
  if (did !== undefined) return node === null ? null : { at, words: `${node} ${did}` };
  if (!kindInfo(kind).isFault) return null;
  // If the fault ended before the election, name its end as the cause, because the end of a fault can also trigger an
  // election.
  if (endedAt !== null && endedAt <= electedAt) return { at: endedAt, words: `“${title}” ended` };
  return { at, words: title };
}
