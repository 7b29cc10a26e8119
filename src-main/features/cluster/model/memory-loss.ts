import { z } from 'zod';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { snapshotsMemory } from '#features/stream/model/snapshots-memory.ts';
import { formatStreamCounts } from '#features/stream/model/stream-counts.ts';

/**
 * Which servers an operation stops: all at once (`all`), one after the other (`in-turn`), or a single node. `move` is
 * like `all`, and the streams on disk are restored from snapshots too.
 */
export const Stops = z.union([z.enum(['all', 'move', 'in-turn']), z.object({ node: NodeName })]);
export type Stops = z.infer<typeof Stops>;

/** The field with which a command that restarts servers accepts what the error `restart-loses-data` has named. */
export const ACCEPTS_LOSS = { acceptsLoss: z.boolean().optional() };

/** A stream of any of the user's accounts, as the running nodes report it. */
export interface HeldStream {
  account: string;
  /** The edge that has it; `null` in a region. */
  edge: string | null;
  name: string;
  /** Its name for people, with the account and the edge where they are not the usual ones. */
  label: string;
  isInMemory: boolean;
  messages: number;
  /** The running nodes that have a replica. */
  holders: NodeName[];
  replicas: number;
  /** Whether its server is in no cluster. Such a server forgets even the configuration of a stream in memory. */
  isOnSingleServer: boolean;
  /** Why the servers take no snapshot of it now, as the end of a sentence; `null` if they do. */
  noSnapshot: string | null;
  /** The labels of the streams on disk that have it as a source. */
  sourcedBy: string[];
  /** Whether it copies its sources from the start again after a restore. */
  losesSourcePositions: boolean;
  /** Its durable consumers in memory that have delivered messages, if the stream itself is on disk. */
  memoryConsumers: { name: string; holders: NodeName[] }[];
}

/** What a restart that Jetlab causes does to the data in memory. */
export interface RestartPlan {
  /** The streams that Jetlab backs up before the restart, and restores after it. */
  carried: HeldStream[];
  /** What is lost or repeated all the same, in sentences; `null` if everything is kept. */
  loss: string | null;
}

/** @param version the oldest nats-server after the restart */
export function planRestart(streams: readonly HeldStream[], stops: Stops, version: string): RestartPlan {
  const obstacleOf = ({ noSnapshot }: HeldStream): string | null =>
    noSnapshot ?? (snapshotsMemory(version) ? null : `nats-server ${version} cannot restore a stream in memory`);
  const atRisk = streams.filter((stream) => stream.isInMemory && losesEveryReplica(stream.holders, stops));
  const carried = atRisk.filter((stream) => obstacleOf(stream) === null);
  const emptied = atRisk.filter((stream) => !carried.includes(stream) && hasData(stream));
  const restored = stops === 'move' ? streams : carried;
  const sentences = [
    ...[...Map.groupBy(emptied, obstacleOf)].map(
      ([obstacle, same]) => `The restart ${describeEmptied(same)}, because ${obstacle}.`,
    ),
    ...restored
      .filter(({ losesSourcePositions }) => losesSourcePositions)
      .map(({ label }) => `${label} is empty, so after the restart it copies all messages of its sources again.`),
    // A move restores the streams on disk too, with their positions in their sources and those of their consumers.
    ...(stops === 'move' ? [] : [...carried.flatMap(describeRepeats), ...describeRewound(streams, stops)]),
  ];
  return { carried, loss: sentences.join(' ') || null };
}

/**
 * Describes what the streams in memory lose when servers stop and nothing is carried over, as the end of a sentence
 * such as "This stops the lab, which …". `null` if they lose nothing.
 *
 * @param written the labels of the streams that get messages before the stop, and so count even if they are empty now
 */
export function describeMemoryLoss(
  streams: readonly HeldStream[],
  stops: Stops,
  written: readonly string[],
): string | null {
  const lost = streams.filter(
    (stream) =>
      stream.isInMemory &&
      losesEveryReplica(stream.holders, stops) &&
      (hasData(stream) || written.includes(stream.label)),
  );
  return lost.length === 0 ? null : describeEmptied(lost);
}

/**
 * The streams in memory that would stay without a leader after these nodes have restarted. A restarted node is empty,
 * and gets the messages only from a majority of the other replicas.
 */
export function lackingMajority(streams: readonly HeldStream[], stops: Stops): string[] {
  if (stops === 'all' || stops === 'move') return [];
  return streams
    .filter(({ isInMemory, holders }) => isInMemory && (stops === 'in-turn' || holders.includes(stops.node)))
    .filter(({ holders, replicas }) => holders.length < replicas && holders.length - 1 <= replicas / 2)
    .map(({ label }) => label);
}

function losesEveryReplica(holders: readonly NodeName[], stops: Stops): boolean {
  if (stops === 'all' || stops === 'move') return true;
  return holders.length === 1 && (stops === 'in-turn' || holders[0] === stops.node);
}

function hasData({ messages, isOnSingleServer }: HeldStream): boolean {
  return messages > 0 || isOnSingleServer;
}

function describeEmptied(streams: readonly HeldStream[]): string {
  const what = streams.every(({ isOnSingleServer }) => isOnSingleServer)
    ? 'deletes the streams in memory with their consumers'
    : 'empties the streams in memory';
  return `${what}: ${formatStreamCounts(streams.map(({ label, messages }) => ({ name: label, messages })))}`;
}

/** A restored stream has a new creation time, so a stream that sources it takes it for a new one. */
function describeRepeats({ label, sourcedBy, messages }: HeldStream): string[] {
  if (messages === 0) return [];
  return sourcedBy.map((copy) => `After the restart, ${copy} copies the messages of ${label} a second time.`);
}

function describeRewound(streams: readonly HeldStream[], stops: Stops): string[] {
  return streams.flatMap(({ label, memoryConsumers }) =>
    memoryConsumers
      .filter(({ holders }) => losesEveryReplica(holders, stops))
      .map(({ name }) => `The consumer ${name} of ${label} is in memory, so it loses its position in the restart.`),
  );
}
