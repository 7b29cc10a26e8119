import type { ConfigField } from '#basics/nats/config-field.ts';
import { formatClock, formatDateAndClock, formatLength } from '#basics/text/elapsed.ts';
import { operationOfEvent } from '#broker/cluster/lab/model/node-operations.ts';
import { parseGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { consumerFields } from '#features/config/model/consumer/index.ts';
import { shownValue } from '#features/config/model/shown-value.ts';
import { streamFields } from '#features/config/model/stream/index.ts';
import { kindInfo, type EventKind } from '#features/event/model/event-kinds.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { formatByActor } from '#features/event/model/format-actor.ts';
import { nodeAsset, parseAssetId, formatAsset } from './asset.ts';
import type { Change, SeenChange } from './change.ts';
import { formatFigure } from './figures.ts';
import type { RateBreak } from './rate-breaks.ts';

/**
 * How much older than the previous sample a timeline event may be and still count as the cause of a change. The margin
 * is needed because a request takes a while to have its effect.
 */
const BEFORE_POLL_MS = 10_000;
const MINUTE_MS = 60_000;
/** If one cause triggered more leader changes than this, the report summarizes them in one line. */
const MAX_LEADERS = 3;

/** Describes an observed change, and who made it if the timeline knows. */
export function describeSeen(seen: SeenChange, events: readonly TimelineEvent[]): Change {
  const about = parseAssetId(seen.thing);
  const event =
    (about && events.findLast((event) => isEventFor(event, seen, about) && mayHaveSet(event, seen))) ?? null;
  const at = seen.after === null ? seen.at : (event?.at ?? seen.at);
  const after = event === null ? seen.after : null;
  const by = event?.actor ?? null;
  // Say that the time is uncertain if there was a gap between the samples: the computer slept, or the lab was off.
  const when = after !== null && at - after > MINUTE_MS ? `, at some time after ${formatDateAndClock(after)}` : '';
  return { ...seen, at, after, text: `${formatSeen(seen)}${formatByActor(by)}${when}.`, by, event: event?.id ?? null };
}

/** The timeline actions that can explain each kind of change. */
const ACTIONS: Record<SeenChange['what'], readonly EventKind[]> = {
  created: ['stream.create', 'stream.restore', 'consumer.create'],
  deleted: ['stream.remove', 'consumer.remove'],
  config: ['stream.update', 'stream.seal', 'consumer.update', 'consumer.pause', 'consumer.resume'],
  version: [],
};

function isEventFor(
  event: TimelineEvent,
  { what, at, after }: SeenChange,
  about: { stream: string | null; consumer: string | null },
): boolean {
  return (
    event.facts['stream'] === about.stream &&
    ACTIONS[what].includes(event.kind) &&
    (event.facts['consumer'] ?? null) === about.consumer &&
    event.severity === 'info' &&
    event.at <= at + BEFORE_POLL_MS &&
    event.at >= (after ?? at) - BEFORE_POLL_MS
  );
}

/** The fields that the actions other than an edit can change. */
const FIELDS: Partial<Record<string, readonly string[]>> = {
  'stream.seal': ['sealed', 'deny_delete', 'deny_purge', 'allow_rollup_hdrs', 'discard', 'max_age'],
  'consumer.pause': ['pause_until'],
  'consumer.resume': ['pause_until'],
};

/** Whether an action can have given a field its new value. Another client can edit the asset at about the same time. */
function mayHaveSet({ kind, facts }: TimelineEvent, { field, to }: SeenChange): boolean {
  const fields = FIELDS[kind] ?? facts['changed']?.toString().split(' ');
  if (field === null || fields === undefined) return true;
  return fields.includes(field) && (facts[field] === undefined || String(facts[field]) === to);
}

function formatSeen({ what, thing, field, from, to }: SeenChange): string {
  const name = formatAsset(thing);
  switch (what) {
    case 'created':
      return `${name} was created`;
    case 'deleted':
      return `${name} was ${parseAssetId(thing)?.kind === 'node' ? 'removed from the lab' : 'deleted'}`;
    case 'version':
      return `${name} changed from nats-server ${from} to ${to}`;
    case 'config': {
      const fields: readonly ConfigField<string, string>[] = thing.startsWith('stream/')
        ? streamFields
        : consumerFields;
      const known = fields.find((configField) => configField.name === field);
      const words = (json: string | null): string => {
        const value: unknown = json === null ? null : JSON.parse(json);
        return known ? shownValue(known, value) : (json ?? 'none');
      };
      return `${name}: ${known?.label ?? field} (${field}) changed from ${words(from)} to ${words(to)}`;
    }
  }
}

/**
 * Describes the timeline's events as changes: leaders that moved, nodes that went down or restarted, faults, and
 * actions on the whole lab.
 */
export function describeEvents(events: readonly TimelineEvent[]): Change[] {
  return [...leaderMoves(events), ...events.flatMap((event) => ofNode(event, events) ?? ofLab(event) ?? [])];
}

function leaderMoves(events: readonly TimelineEvent[]): Change[] {
  const moves = events.filter(
    ({ kind, facts }) => kind === 'leader.elected' && facts['from'] !== null && facts['from'] !== facts['to'],
  );
  const byCause = Map.groupBy(moves, (event) => event.causeId ?? `only ${event.id}`);
  return [...byCause.values()].flatMap((together): Change[] => {
    const [first] = together;
    if (first === undefined || together.length <= MAX_LEADERS) {
      return together.map((event) => {
        const { group, from, to } = event.facts;
        return changeOf(event, 'leader', event.group ?? '', `The leader of ${group} moved from ${from} to ${to}.`, {
          from: String(from),
          to: String(to),
        });
      });
    }
    const names = together.map((event) => parseGroupId(event.group ?? '')?.label ?? String(event.facts['group']));
    const more = names.length > 5 ? ` and ${names.length - 5} more` : '';
    const text = `The leaders of ${names.length} groups moved: ${names.slice(0, 5).join(', ')}${more}.`;
    return [changeOf(first, 'leader', first.group ?? '', text)];
  });
}

function ofNode(event: TimelineEvent, events: readonly TimelineEvent[]): Change | null {
  const { node, kind } = event;
  const operation = operationOfEvent(kind);
  if (node === null || event.severity === 'late') return null;
  if (operation === null ? kind !== 'node.crashed' : !operation.leavesGroups && kind !== 'node.wipe') return null;
  const next = events.find(
    (candidate) =>
      candidate.at > event.at &&
      candidate.node === node &&
      (candidate.kind === 'node.ready' || candidate.kind === 'node.resume'),
  );
  const again = next === undefined ? '' : ` It was ready again after ${formatLength(next.at - event.at)}.`;
  // For an operation on a node, write a short text, because the event's own text also contains the proof of the fault.
  const text = operation === null ? event.text : `${node} ${operation.didHow}${formatByActor(event.actor)}.`;
  return changeOf(event, 'node', nodeAsset(node), `${text}${operation?.leavesGroups === false ? '' : again}`);
}

function ofLab(event: TimelineEvent): Change | null {
  const { inHistory } = kindInfo(event.kind);
  if (inHistory === 'lab') return changeOf(event, 'lab', 'lab', event.text);
  if (inHistory === 'fault' && event.severity === 'info') {
    const ended = event.endedAt === null ? '' : ` It ended after ${formatLength(event.endedAt - event.at)}.`;
    return changeOf(event, 'lab', 'lab', `Fault${formatByActor(event.actor)}: ${event.title}.${ended}`);
  }
  return inHistory === 'data' && event.severity === 'info'
    ? changeOf(event, 'data', event.group ?? '', event.text)
    : null;
}

function changeOf(
  event: TimelineEvent,
  what: Change['what'],
  assetId: string,
  text: string,
  values: { from: string; to: string } | null = null,
): Change {
  const { id, at, actor } = event;
  return {
    what,
    thing: assetId,
    at,
    after: null,
    field: null,
    from: null,
    to: null,
    ...values,
    text,
    by: actor,
    event: id,
  };
}

/**
 * Describes a sudden change of a rate: "Publish rate of ORDERS: about 120/s before, 0 from 02:14:00 on."
 *
 * @param when `at` is the first time with the new rate. If data is missing just before `at`, then `when.after` is the
 * last time with the old rate
 */
export function describeBreak(
  assetId: string,
  { before, after }: RateBreak,
  when: { at: number; after: number | null },
): Change {
  const what = parseAssetId(assetId)?.kind === 'consumer' ? 'Delivery rate' : 'Publish rate';
  const clock = formatClock(when.at);
  const since = when.after === null ? `from ${clock} on` : `when Jetlab looked again at ${clock}`;
  const text = `${what} of ${parseAssetId(assetId)?.label ?? assetId}: ${formatRate(before)} before, ${formatRate(after)} ${since}.`;
  return {
    what: 'rate',
    thing: assetId,
    ...when,
    field: null,
    from: String(before),
    to: String(after),
    text,
    by: null,
    event: null,
  };
}

function formatRate(rate: number): string {
  return rate === 0 ? '0' : `about ${formatFigure({ unit: 'per-second' }, rate)}`;
}
