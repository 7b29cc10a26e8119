import type { NodeSnapshot } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { count, limitBytes, percent } from '#renderer/ui/figures.ts';

/** One of the figures that give early warning of a problem. */
export interface Signal {
  label: string;
  /** What the figure counts. */
  title: string;
  /** The formatted figure, or a dash if it is not known. */
  figure: string;
  /** The asset with the largest figure; `null` if there is none. */
  worst: Asset | null;
  /** A remark such as "on n2", shown after the name of `worst`. If `worst` is `null`, the remark is shown alone. */
  text: string;
}

/** The lists that the signals are computed from; `undefined` until the servers have responded. */
interface Lists {
  streams: readonly StreamSummary[] | undefined;
  consumers: readonly ConsumerSummary[] | undefined;
  groups: readonly RaftGroup[] | undefined;
  nodes: readonly NodeSnapshot[];
}

const UNKNOWN = { figure: '–', worst: null, text: 'not known' };

export function signalsOf({ streams, consumers, groups, nodes }: Lists): Signal[] {
  return [
    {
      label: 'Pending',
      title: 'Messages that a consumer has not delivered yet',
      ...ofConsumers(consumers, 'num_pending', 'All consumers have caught up'),
    },
    {
      label: 'Redelivered',
      title: 'Messages that a consumer delivered again and that still have no ack',
      ...ofConsumers(consumers, 'num_redelivered', 'No redelivery waits'),
    },
    {
      label: 'Replica lag',
      title: 'Messages that a replica does not have yet',
      ...ofReplicas(groups),
    },
    {
      label: 'Storage',
      title: 'The largest share of a storage limit that is in use',
      ...ofStorage(streams, nodes),
    },
  ];
}

type Description = Pick<Signal, 'figure' | 'worst' | 'text'>;

function ofConsumers(
  consumers: Lists['consumers'],
  field: 'num_pending' | 'num_redelivered',
  allWell: string,
): Description {
  if (consumers === undefined) return UNKNOWN;
  if (consumers.length === 0) return { figure: '0', worst: null, text: 'There are no consumers' };
  const worst = largest(consumers, ({ figures }) => figures[field]);
  if (!worst || worst.figures[field] === 0) return { figure: '0', worst: null, text: allWell };
  const about: Asset = { kind: 'consumer', stream: worst.stream, consumer: worst.name };
  return { figure: count(worst.figures[field]), worst: about, text: '' };
}

function ofReplicas(groups: Lists['groups']): Description {
  const streams = groups?.filter(({ kind }) => kind === 'stream') ?? [];
  // If no streams are listed, report the lag as unknown, not as 0: the login may just lack permission to list them.
  if (streams.length === 0) return UNKNOWN;
  const members = streams.flatMap(({ stream, members: all }) =>
    all.filter(({ role }) => role !== 'leader').map((member) => ({ ...member, stream: stream ?? '' })),
  );
  const worst = largest(members, ({ behind }) => behind ?? 0);
  if (worst?.behind)
    return { figure: count(worst.behind), worst: { kind: 'stream', stream: worst.stream }, text: `on ${worst.node}` };
  const silent = members.find(({ behind, role }) => behind === null && role !== 'follower');
  if (silent)
    return { figure: '–', worst: { kind: 'stream', stream: silent.stream }, text: `on ${silent.node}: not known` };
  return { figure: '0', worst: null, text: 'All replicas are up to date' };
}

function ofStorage(streams: Lists['streams'], nodes: Lists['nodes']): Description {
  const limited = (streams ?? [])
    .filter(({ max_bytes }) => max_bytes > 0)
    .map(({ name, bytes, max_bytes }) => ({
      about: { kind: 'stream', stream: name } as Asset,
      used: bytes,
      most: max_bytes,
    }));
  const disks = nodes.flatMap(({ name, vitals }) =>
    vitals?.free === undefined
      ? []
      : [
          {
            about: { kind: 'node', node: name } as Asset,
            used: vitals.storedBytes,
            most: vitals.storedBytes + vitals.free.file,
          },
        ],
  );
  const worst = largest([...limited, ...disks], ({ used, most }) => used / most);
  if (streams === undefined && worst === undefined) return UNKNOWN;
  if (worst === undefined) return { figure: '–', worst: null, text: 'No limit is known' };
  const share = (100 * worst.used) / worst.most;
  return {
    figure: share > 0 && share < 0.1 ? '< 0.1%' : percent(share),
    worst: worst.about,
    text: `may store ${limitBytes(worst.most)}`,
  };
}

function largest<T>(all: readonly T[], of: (value: T) => number): T | undefined {
  return all.reduce<T | undefined>(
    (best, item) => (best === undefined || of(item) > of(best) ? item : best),
    undefined,
  );
}
