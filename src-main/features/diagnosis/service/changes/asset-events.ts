import { formatCountOf } from '#basics/text/count.ts';
import { isTerminatedByDeletion } from '#broker/cluster/raft/model/advisory.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import type { RecentChange } from '../../model/background.ts';
import { endOf, isRestore, LAB_RESTORES, type Scope } from './scope.ts';

type Kind = RecentChange['kind'];

/** The history notices a changed configuration within this time. */
const SAMPLED_MS = 10_000;
/** The advisory of an edit usually arrives within this time. */
const ANNOUNCED_MS = 1_000;

/** The kind of change for each action and advisory of the stream or consumer itself. */
const KINDS: Readonly<Record<string, Kind>> = {
  'stream.purge': 'removal',
  'message.remove': 'removal',
  'kv.purge': 'removal',
  'kv.markers': 'removal',
  'kv.delete': 'other',
  'kv.move': 'other',
  'kv.import': 'other',
  'consumer.reset': 'reset',
  'consumer.pause': 'other',
  'consumer.resume': 'other',
  'stream.seal': 'other',
  'stream.restore': 'other',
  'stream.remove': 'other',
  'stream-deleted': 'other',
  'consumer-deleted': 'deletion',
  'message-terminated': 'terminated',
};

const STREAM_DELETIONS = new Set(['stream.remove', 'stream-deleted']);
/** The changes of an origin that can make its mirrors and sources skip or repeat messages. */
const OF_ORIGIN = new Set([...STREAM_DELETIONS, 'stream.restore', 'stream.purge']);

/**
 * The actions, advisories, elections and moves on the timeline that concern the stream, its consumers or its origins.
 */
export function assetEvents(scope: Scope): RecentChange[] {
  const { stream, consumer, restoredAt } = scope;
  return scope.events.flatMap((event): RecentChange | [] => {
    const kind = kindOf(event, scope);
    if (kind === undefined) return [];
    const { at, facts } = event;
    return {
      // Date a restore to its end, because it begins by deleting the stream that it replaces.
      at: isRestore(event, stream) ? endOf(event) : at,
      // A later restore can have undone the change, so the counters may no longer reflect it.
      kind: at <= restoredAt ? 'other' : kind,
      text: withDetails(event),
      ...(event.kind === 'leader.elected' && { isFailover: true }),
      ...(event.kind === 'stream.purge' &&
        Number(facts['purged']) > 0 &&
        typeof facts['snapshot'] === 'string' && { snapshot: facts['snapshot'] }),
      ...(STREAM_DELETIONS.has(nameOf(event)) && facts['stream'] === stream && { isStreamDeletion: true }),
      ...(event.kind === 'consumer.reset' && consumer === undefined && { consumer: String(facts['consumer']) }),
    };
  });
}

/** The kind of an action, or of an advisory. */
function nameOf({ kind, facts }: TimelineEvent): string {
  return String(facts['advisory'] ?? kind);
}

function kindOf(event: TimelineEvent, scope: Scope): Kind | undefined {
  const { kind, group, facts, severity } = event;
  const isDone = severity === 'info';
  if (LAB_RESTORES.has(kind)) return isDone ? 'other' : undefined;
  if (kind === 'leader.elected' || kind === 'replicas.moved')
    return scope.groups.includes(group ?? '') && facts['from'] ? 'other' : undefined;
  if (isListedElsewhere(event, scope)) return undefined;
  if (facts['stream'] === scope.stream) return kindInStream(event, scope);
  const isOfOrigin = originsIn(scope.detail?.config ?? {}).some(
    ({ name, external }) => !external && name === facts['stream'],
  );
  return isOfOrigin && isDone && OF_ORIGIN.has(nameOf(event)) ? 'other' : undefined;
}

/** Classifies an event of the stream, or of any of its consumers. */
function kindInStream(event: TimelineEvent, { consumer, detail }: Scope): Kind | undefined {
  const { facts, severity } = event;
  const name = nameOf(event);
  // An interest stream deletes the messages that only a deleted consumer needed.
  if (name === 'consumer-deleted' && detail?.config.retention === 'interest') return 'other';
  const isOwn = (facts['consumer'] ?? consumer) === consumer;
  if (!isOwn && consumer !== undefined) return undefined;
  if (isTerminatedByDeletion(facts)) return 'unacked';
  // A stream's diagnosis also shows its consumers' counters, so it includes what moves these.
  if (name === 'message-terminated' && consumer === undefined) return 'terminated';
  if (name === 'consumer.reset' && severity === 'info') return 'reset';
  if (!isOwn) return undefined;
  if (name === 'stream-updated') return 'other';
  if (severity !== 'info') return undefined;
  return name === 'stream.update' || name === 'consumer.update' ? 'other' : KINDS[name];
}

/** Whether another event, or the history with the changed values, stands for the same change. */
function isListedElsewhere(event: TimelineEvent, { stream, groups, events, history }: Scope): boolean {
  const isNear = (time: number, withinMs: number) => Math.abs(time - event.at) < withinMs;
  // A restore deletes the stream that it replaces, and updates the new one.
  const isDuring = (other: TimelineEvent) =>
    isRestore(other, stream) && other.at <= event.at && event.at <= endOf(other);
  if (/^stream-(?:deleted|updated)$/.test(nameOf(event)) && event.facts['stream'] === stream && events.some(isDuring))
    return true;
  switch (nameOf(event)) {
    // A server can stop a stream before it has sent the advisory of its deletion. Jetlab's own action then stands for it.
    case 'stream.remove':
      return events.some(
        ({ facts, at }) =>
          facts['advisory'] === 'stream-deleted' && facts['stream'] === event.facts['stream'] && at >= event.at,
      );
    // The history lists an edit only after its next sample, and only if it had sampled the earlier values.
    case 'stream-updated':
      return (
        history.some(
          ({ what, thing, at }) => what === 'config' && thing === streamGroupId(stream) && isNear(at, SAMPLED_MS),
        ) ||
        events.some(
          ({ kind, facts, at }) => kind === 'stream.update' && facts['stream'] === stream && isNear(at, ANNOUNCED_MS),
        )
      );
    case 'stream.update':
    case 'consumer.update':
      return history.some(({ event: id, thing }) => id === event.id && groups.includes(thing));
    default:
      return false;
  }
}

function withDetails({ text, facts: { advisory, count, purged, changed } }: TimelineEvent): string {
  if (typeof changed === 'string' && changed !== '') return `${text} Changed: ${changed.replaceAll(' ', ', ')}.`;
  if (typeof purged === 'number') return `${text} That removed ${formatCountOf(purged, 'message')}.`;
  // A server can announce one update several times.
  return Number(count) > 1 && advisory !== 'stream-updated' ? `${text} (the first of ${count} or more)` : text;
}
