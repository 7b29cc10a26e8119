import type { Nanos } from '#basics/text/duration.ts';
import { consumerName, type Placeholder, type PlannedConsumer, type PlannedStream } from '../document.ts';
import { distinctSubjects } from '../lint/size-rules.ts';
import { sampleSubject } from '../placeholder.ts';
import type { Need, RetentionKind } from './needs.ts';

/** The server resources that a set of streams and their consumers needs. */
export interface PlanCost {
  streams: number;
  consumers: number;
  /** The number of Raft groups: one for each stream or consumer that has more than one replica. */
  raftGroups: number;
  /** Bytes on the disks of all nodes. `null` if no subject has a rate and a size. */
  disk: number | null;
  /** Bytes that streams without an age limit add each day, on all nodes. */
  diskPerDay: number;
  /** Number of subjects without a rate or a size. The disk figures leave them out. */
  unknown: number;
  /** Sentences that describe what is lost if one node dies. */
  nodeLoss: string;
}

export interface Costed {
  config: PlannedStream;
  needs: readonly Need[];
  retention: RetentionKind;
}

/** Bytes that the server writes for each message beside its subject and payload (server/filestore.go). */
const RECORD = 30;
const DAY = 86_400;

export function costOf(
  streams: readonly Costed[],
  consumers: readonly PlannedConsumer[],
  placeholders: ReadonlyMap<string, Placeholder>,
): PlanCost {
  const names = new Map(streams.map(({ config }) => [config.name, replicasOf(config)]));
  const own = consumers.filter((consumer) => names.has(consumer.stream) && consumerName(consumer) !== '');
  const disks = streams.map((stream) => diskOf(stream, placeholders));
  const known = disks.some((disk) => disk.isKnown);
  const groups = [
    ...names.values(),
    ...own.map((item) => Number(item['num_replicas'] ?? 0) || names.get(item.stream) || 1),
  ];
  return {
    streams: streams.length,
    consumers: own.length,
    raftGroups: groups.filter((replicas) => replicas > 1).length,
    disk: known ? disks.reduce((sum, disk) => sum + disk.bytes, 0) : null,
    diskPerDay: disks.reduce((sum, disk) => sum + disk.perDay, 0),
    unknown: disks.reduce((sum, disk) => sum + disk.unknown, 0),
    nodeLoss: nodeLoss(streams.map((stream) => stream.config)),
  };
}

export interface Disk {
  bytes: number;
  /** Daily growth in bytes of a log without an age limit. */
  perDay: number;
  unknown: number;
  isKnown: boolean;
}

/**
 * Estimates the disk usage of a stream. Work queues and interest streams count as 0, because a design does not say how
 * many messages wait in them.
 */
export function diskOf({ config, needs, retention }: Costed, placeholders: ReadonlyMap<string, Placeholder>): Disk {
  const disk: Disk = { bytes: 0, perDay: 0, unknown: 0, isKnown: false };
  if (retention === 'queue' || retention === 'interest') return disk;
  const replicas = replicasOf(config);
  const seconds = Number((config['max_age'] as Nanos | undefined) ?? 0) / 1e9;
  for (const { planned } of needs) {
    const { subject, rate, size } = planned;
    const count = retention === 'last' ? distinctSubjects(subject, placeholders) : (rate ?? null);
    if (count === null || size === undefined) {
      disk.unknown += 1;
      continue;
    }
    disk.isKnown = true;
    const bytes = count * (size + sampleSubject(subject, placeholders).length + RECORD) * replicas;
    if (retention === 'last') disk.bytes += bytes;
    else if (seconds === 0) disk.perDay += bytes * DAY;
    else disk.bytes += bytes * seconds;
  }
  return disk;
}

export function replicasOf(config: PlannedStream): number {
  return Math.max(1, Number(config['num_replicas'] ?? 1));
}

function nodeLoss(streams: readonly PlannedStream[]): string {
  const single = streams.filter((stream) => replicasOf(stream) === 1).map((stream) => stream.name);
  const shown = single.slice(0, 3).join(', ') + (single.length > 3 ? ` and ${single.length - 3} more` : '');
  const kept =
    'Streams with several replicas lose no acked message. Those that the node led stop for some seconds, until another node leads them.';
  const away = `${shown} ${single.length === 1 ? 'has' : 'have'} one replica: what the node holds cannot be read until it is back, and is lost with its disk.`;
  return [...(single.length < streams.length ? [kept] : []), ...(single.length > 0 ? [away] : [])].join(' ');
}
