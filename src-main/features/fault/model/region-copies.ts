import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { SiteName, type LabSite } from '#broker/cluster/lab/model/lab-shape.ts';

/** A stream in the region `from`, and its copy for disaster recovery in the region `to`. */
export const RegionCopy = z.object({
  copy: z.string(),
  to: SiteName,
  stream: z.string(),
  from: SiteName,
  /**
   * `following`: the copy is a mirror of the original stream. `in-use`: after a failover, the copy has the subjects,
   * and the original stream only keeps its old messages.
   */
  at: z.enum(['following', 'in-use']),
  /**
   * The number of messages that only the original stream has: they are not copied yet, or were left behind at the
   * failover. `null` while the servers of a region do not report.
   */
  missing: z.number().nullable(),
});
export type RegionCopy = z.infer<typeof RegionCopy>;

/** The stream metadata key that marks a former mirror that has taken over its origin's subjects in a failover. */
export const COPY_OF = 'jetlab.copy-of';
/**
 * The stream metadata key for the last sequence of the original stream that the copy has received: by mirroring, and
 * after a failover by `recovery.bringOver`.
 */
export const COPIED_UP_TO = 'jetlab.copied-up-to';

/** The last report of one region's servers about a stream. */
export interface ReportedStream {
  name: string;
  config: StreamConfig;
  lastSeq: number;
  /** The nodes that hold the stream. */
  nodes: readonly string[];
}

/** Every stream that has a copy in another region. */
export function regionCopies(streams: readonly ReportedStream[], sites: readonly LabSite[]): RegionCopy[] {
  const regionOf = ({ nodes }: ReportedStream): string | undefined =>
    sites.find((site) => site.kind === 'region' && nodes.some((node) => site.nodes.includes(node)))?.name;
  return streams.flatMap((copy) => {
    const { mirror, metadata } = copy.config;
    const name = mirror?.name ?? metadata?.[COPY_OF];
    const stream = streams.find((stream) => stream.name === name);
    const [from, to] = [stream && regionOf(stream), regionOf(copy)];
    if (!stream || !from || !to || from === to || mirror?.external) return [];
    // After a failback, a former copy still has `COPY_OF` in its metadata. Recognize it by one of two signs: it has
    // given the subjects back to the original stream, or the original stream now mirrors it.
    const isFormer =
      copy.config.subjects?.includes(asideSubject(copy.name)) || stream.config.mirror?.name === copy.name;
    if (!mirror && isFormer) return [];
    const upTo = mirror ? copy.lastSeq : Number(metadata?.[COPIED_UP_TO] ?? 0);
    const at = mirror ? ('following' as const) : ('in-use' as const);
    return [{ copy: copy.name, to, stream: stream.name, from, at, missing: Math.max(0, stream.lastSeq - upTo) }];
  });
}

/**
 * Returns the placeholder subject that a stream gets in a failover, when its copy takes over the subjects that clients
 * use.
 */
export function asideSubject(stream: string): string {
  return `_before.${stream}`;
}
