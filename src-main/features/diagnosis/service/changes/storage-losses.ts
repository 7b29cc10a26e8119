import type { TimelineEvent } from '#features/event/model/event.ts';
import type { RecentChange } from '../../model/background.ts';
import { hasNotStartedSince, streamNodesAt, type Scope } from './scope.ts';

const WIPE = /^(?:node|fault\.storage)\.wipe$/;
/** The faults that change the files of a stopped node: those of one stream, or all. */
const DAMAGES = new Set<string>(['fault.storage.damage', 'fault.storage.roll-back']);

/** The wipes, damaged files and resets of the lab that may have affected the stream. */
export function storageLosses(scope: Scope): RecentChange[] {
  return scope.events.flatMap((event): RecentChange | [] => {
    if (event.severity === 'late') return [];
    if (WIPE.test(event.kind)) return wipeOf(event, scope) ?? [];
    if (DAMAGES.has(event.kind)) return damageOf(event, scope) ?? [];
    if (event.kind !== 'lab.reset') return [];
    return { at: event.at, kind: 'other', text: describe(event.text, event.at, scope), isStorageLoss: true };
  });
}

function wipeOf({ kind, node, at, text }: TimelineEvent, scope: Scope): RecentChange | null {
  const { stream, createdAt, restoredAt } = scope;
  // Use a short text for a fault, because the event's own text includes the whole proof.
  const what = kind === 'fault.storage.wipe' ? `${node} was wiped of its stored data by a fault.` : text;
  const nodes = streamNodesAt(scope, at);
  const hasReplica = nodes.includes(node ?? '');
  const change = { at, kind: 'other', isStorageLoss: true } as const;
  if (!(at > createdAt))
    return hasReplica || hasExisted(scope, at) ? { ...change, text: describe(what, at, scope) } : null;
  if (!hasReplica) return { ...change, text: `${what} ${stream} had no replica there.` };
  const isLastReplica = nodes.every((other) => other === node || hasNotStartedSince(scope, other, WIPE, at));
  return { ...change, kind: at > restoredAt ? 'wipe' : 'other', text: what, replicas: nodes.length, isLastReplica };
}

function damageOf({ facts, at, title }: TimelineEvent, scope: Scope): RecentChange | null {
  const { stream, detail, createdAt, restoredAt } = scope;
  const aimedAt = String(facts['nodes']).split(/[, ]+/);
  const all = streamNodesAt(scope, at);
  const nodes = all.filter((node) => aimedAt.includes(node));
  if (nodes.length === 0 || (facts['stream'] ?? stream) !== stream || facts['proof'] !== 'proved') return null;
  const hasHitFiles = at > Math.max(createdAt, restoredAt) && detail?.config.storage !== 'memory';
  const kind = hasHitFiles ? 'damage' : 'other';
  return { at, kind, text: `Fault: ${title}.`, nodes, replicas: all.length, isStorageLoss: true };
}

/** Whether the timeline knows of a stream with this name before that time. */
function hasExisted({ stream, groups, events }: Scope, time: number): boolean {
  return events.some(
    ({ at, facts, group }) => at < time && (facts['stream'] === stream || groups.includes(group ?? '')),
  );
}

function describe(what: string, at: number, { stream, createdAt, restoredAt }: Scope): string {
  if (!(at < createdAt)) return what;
  return `${what} The present ${stream} was ${restoredAt > at ? 'created or restored' : 'created'} after that.`;
}
