import { checkConsumerLimits, checkStreamLimits, type LimitedStream } from '#broker/cluster/limits/model/breaches.ts';
import type { LimitName, Limits } from '#broker/cluster/limits/model/limits.ts';

const MAX_NAMED = 8;

/** A stream of the lab with its consumers. */
export interface HeldStream {
  config: LimitedStream;
  consumers: { name: string; max_ack_pending?: number | undefined }[];
}

/** A stream or consumer that breaks a limit. */
export interface Conflict {
  limit: LimitName;
  /** The stream or consumer: `ORDERS > billing`. */
  asset: string;
  text: string;
}

/** Finds the streams and consumers that the servers would refuse if they were created under these limits. */
export function findConflicts(streams: readonly HeldStream[], limits: Limits): Conflict[] {
  const earlier: LimitedStream[] = [];
  // Check the streams without max_bytes first. If they came last, they would be refused whenever the other streams
  // reserve all storage with their max_bytes.
  const isReserving = ({ config }: HeldStream): number => Number((config.max_bytes ?? 0) > 0);
  return streams
    .toSorted((a, b) => isReserving(a) - isReserving(b))
    .flatMap(({ config, consumers }) => {
      const own = checkStreamLimits(config, earlier, limits);
      earlier.push(config);
      return [
        ...own.map(({ limit, text }) => conflict(limit, config.name, text)),
        ...consumers.flatMap((consumer, others) =>
          checkConsumerLimits(consumer, others, limits).map(({ limit, text }) =>
            conflict(limit, `${config.name} > ${consumer.name}`, text),
          ),
        ),
      ];
    });
}

/**
 * Returns one sentence for each violated limit. It explains the first conflict, and names the other streams or
 * consumers that violate the limit.
 */
export function summarizeConflicts(conflicts: readonly Conflict[]): string[] {
  return [...Map.groupBy(conflicts, ({ limit }) => limit).values()].map(([first, ...others]) => {
    const names = others.slice(0, MAX_NAMED).map(({ asset }) => asset);
    const more = others.length > MAX_NAMED ? ` and ${others.length - MAX_NAMED} more` : '';
    return `${first?.text}${others.length === 0 ? '' : ` It is also broken by ${names.join(', ')}${more}.`}`;
  });
}

function conflict(limit: LimitName, asset: string, reason: string): Conflict {
  return { limit, asset, text: `${asset}: ${reason}` };
}
