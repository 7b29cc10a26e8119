import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { Incident } from '#broker/observe/trace/model/trace.ts';
import { kindInfo } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';

const BACK = new Set(['node.ready', 'node.resume']);

/**
 * The faults and the times without a leader, from the events of the timeline.
 *
 * @param events oldest first
 * @param groups as they are now: an election that is not over has no event yet
 */
export function incidentsIn(events: readonly TimelineEvent[], groups: readonly RaftGroup[]): Incident[] {
  const faults = events.filter(isFault).map((event) => faultOf(event, events));
  const byEvent = new Map(faults.map((fault) => [fault.event, fault]));
  const gaps: Incident[] = [];
  const add = (
    group: string,
    cause: Incident | undefined,
    gap: Pick<Incident, 'at' | 'endedAt' | 'result' | 'event'>,
  ) => {
    const name = nameOf(group);
    // A lost quorum and the election that ends it are one time without a leader.
    const same = gaps.findLast(({ about, endedAt }) => about[0] === name && (endedAt ?? Infinity) >= gap.at);
    if (same !== undefined)
      Object.assign(same, { ...gap, at: Math.min(same.at, gap.at), result: gap.result || same.result });
    else
      gaps.push({
        ...gap,
        kind: 'no-leader',
        title: `${name} had no leader`,
        cause: cause?.event ?? null,
        clause: cause?.clause ?? '',
        about: [name],
      });
  };
  for (const { id: event, kind, group, at, causeId, facts } of events) {
    if (group === null || group === 'meta') continue;
    const cause = byEvent.get(causeId);
    const lengthMs = facts[kind === 'leader.elected' ? 'withoutLeaderMs' : 'lostForMs'];
    const from = typeof lengthMs === 'number' ? at - lengthMs : cause?.at;
    const term = typeof facts['term'] === 'number' ? `, term ${facts['term']}` : '';
    if (kind === 'quorum.lost') add(group, cause, { at: cause?.at ?? at, endedAt: null, result: 'no quorum', event });
    else if (kind === 'quorum.regained')
      add(group, cause, { at: from ?? at, endedAt: at, result: 'quorum again', event });
    else if (kind === 'leader.elected' && from !== undefined)
      add(group, cause, { at: from, endedAt: at, result: `${String(facts['to'])} leads${term}`, event });
  }
  for (const { id, kind, leader, members } of groups) {
    const cause = faults.findLast(
      ({ endedAt, about }) => endedAt === null && members.some(({ node }) => about.includes(node)),
    );
    if (leader === null && kind !== 'meta' && cause !== undefined)
      add(id, cause, { at: cause.at, endedAt: null, result: '', event: null });
  }
  return [
    ...faults,
    ...gaps.map((gap) => (gap.endedAt === null ? { ...gap, title: gap.title.replace(' had ', ' has ') } : gap)),
  ];
}

function isFault({ kind, severity }: TimelineEvent): boolean {
  const { isFault: breaks = false, election } = kindInfo(kind);
  // An action that was refused, or a fault without proof, is `late`.
  return severity !== 'late' && !kind.startsWith('lab.') && (breaks || election !== null);
}

function faultOf(event: TimelineEvent, events: readonly TimelineEvent[]): Incident {
  const { id, kind, title, at, node, group, actor, facts, open, endedAt } = event;
  const operation = operationOfEvent(kind);
  const isOfProcess = node !== null && (operation?.leavesGroups === true || kind === 'node.crashed');
  const back = isOfProcess
    ? events.find((later) => later.at > at && later.node === node && BACK.has(later.kind))
    : undefined;
  const who = actor === 'assistant' || actor === 'lesson' ? `the ${actor}` : actor === 'supervisor' ? 'Jetlab' : 'you';
  const isPlain = operation !== null && operation.kind !== 'node.lameDuck';
  const about = [facts['program'], group && nameOf(group)].filter((name) => typeof name === 'string');
  return {
    kind: 'fault',
    title: `${title}${formatByActor(actor)}`,
    at,
    endedAt: isOfProcess ? (back?.at ?? null) : open ? null : (endedAt ?? at),
    result: back ? `${node} is back` : '',
    event: id,
    cause: null,
    clause: isPlain ? `${who} ${operation.title} ${node}` : kind === 'node.crashed' ? title : `the fault "${title}"`,
    about:
      about.length > 0
        ? about
        : String(facts['nodes'] ?? node ?? '')
            .split(' ')
            .filter(Boolean),
  };
}

/** "ORDERS" for `stream/ORDERS`, "ORDERS/charge" for `consumer/ORDERS/charge`. */
function nameOf(group: string): string {
  return group.slice(group.indexOf('/') + 1);
}
