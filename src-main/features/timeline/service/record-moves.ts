import type { Advisory, AdvisoryKind } from '#broker/cluster/raft/model/advisory.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { Recorder } from './recorder.ts';

const CREATIONS = new Set<AdvisoryKind>(['stream-created', 'consumer-created']);
const DELETIONS = new Set<AdvisoryKind>(['stream-deleted', 'consumer-deleted']);
/** For this long after a creation, the last poll can still show a deleted stream or consumer of the same name. */
const STALE_MS = 2_000;

/**
 * Records when a stream or a durable consumer gets other nodes, by a move or another number of replicas. A diagnosis
 * needs this to know which replicas an earlier wipe or restart has hit.
 */
export class MoveRecorder {
  readonly #recorder: Recorder;
  /** The last nodes of each group, separated by spaces. */
  readonly #nodes = new Map<string, string>();
  /** The groups that had a leader in the last poll. */
  #led: readonly string[] = [];
  /** When each group was created, until the first poll after `STALE_MS`, or an update, which can move it. */
  readonly #createdAt = new Map<string, number>();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  groups(groups: readonly RaftGroup[], now: number): void {
    // A group that goes while it has a leader was deleted. One without can come back, after its node was replaced.
    const present = new Set(groups.map(({ id }) => id));
    for (const id of this.#led) if (!present.has(id)) this.#nodes.delete(id);
    this.#led = groups.filter(({ leader }) => leader !== null).map(({ id }) => id);
    for (const group of groups.filter(isSettled)) {
      const from = this.#nodes.get(group.id);
      const to = group.members.map(({ node }) => node).join(' ');
      this.#nodes.set(group.id, to);
      if (from === undefined || from === to || this.#createdAt.has(group.id)) continue;
      this.#recorder.add({
        lane: 'advisories',
        kind: 'replicas.moved',
        at: now,
        title: `${group.label} on ${to}`,
        text: `${group.label} is now on ${to.replaceAll(' ', ', ')}. It was on ${from.replaceAll(' ', ', ')}.`,
        group: group.id,
        facts: { group: group.label, from, to },
      });
    }
    for (const [id, at] of this.#createdAt) if (now - at > STALE_MS) this.#createdAt.delete(id);
  }

  advisory({ kind, group, at }: Advisory): void {
    if (group === null) return;
    // A server does not always announce a deletion, so the creation must tell a new group from its namesake too.
    if (CREATIONS.has(kind)) this.#createdAt.set(group, at);
    if (kind === 'stream-updated') deleteWithConsumers(this.#createdAt, group);
    if (DELETIONS.has(kind)) deleteWithConsumers(this.#nodes, group);
  }

  /** Forgets all groups. Call it when the lab starts, because its data may have been replaced. */
  forget(): void {
    this.#nodes.clear();
  }
}

/** Deletes the entry of a group, and those of its consumers if it is a stream. */
function deleteWithConsumers(byGroup: Map<string, unknown>, group: string): void {
  byGroup.delete(group);
  if (!group.startsWith('stream/')) return;
  const ofConsumers = `${group.replace('stream/', 'consumer/')}/`;
  for (const id of byGroup.keys()) if (id.startsWith(ofConsumers)) byGroup.delete(id);
}

/** During a move, a group has more members than replicas. Without a leader, its members can be incomplete. */
function isSettled({ kind, isDurable, leader, members, replicas }: RaftGroup): boolean {
  return (kind === 'stream' || isDurable === true) && leader !== null && members.length === replicas;
}
