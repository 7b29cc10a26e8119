import { formatBytes, formatLimitBytes } from '#basics/text/bytes.ts';
import { formatFew } from '#basics/text/count.ts';
import {
  checkConsumerLimits,
  checkStreamLimits,
  type Breach,
  type LimitedStream,
} from '#broker/cluster/limits/model/breaches.ts';
import { formatOrigin } from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { consumerName, type Design } from '../document.ts';
import { readPlannedConsumer, readPlannedStream } from './config-rules.ts';
import { limitsOf } from './limits.ts';
import type { RuleResult } from './violation.ts';

/** The limits that apply to all streams together. */
const SHARED_LIMITS = new Set(['max_streams', 'max_storage', 'max_memory']);

/** The limits of the lab. `otherStreams` share them with the design, such as the streams of a project's buckets. */
export type LintLimits = LabLimits & { otherStreams?: readonly LimitedStream[] };

/** Reports the streams, consumers and message sizes of a design that would exceed the limits set for the lab. */
export function checkLabLimits(design: Design, limits: LintLimits | null): RuleResult[] {
  if (limits === null || Object.keys(limits.values).length === 0) return [];
  const report =
    (what: string, target: RuleResult['target']) =>
    (breach: Breach): RuleResult => ({
      rule: 'over-limit',
      target,
      text: `${what}: ${breach.text} The limit was ${formatOrigin(limits.origins[breach.limit])}.`,
    });
  const others = (limits.otherStreams ?? []).filter(({ name }) => !design.streams.some((own) => own.name === name));
  const counted = others.length === 0 ? '' : ` This counts ${formatFew(others.map(({ name }) => name))}.`;
  const earlier = [...others];
  const ofStreams = design.streams.flatMap((stream) => {
    const read = readPlannedStream(stream);
    if (!read.ok) return [];
    const breaches = checkStreamLimits(read.config, earlier, limits.values);
    earlier.push(read.config);
    return breaches
      .map((breach) => (SHARED_LIMITS.has(breach.limit) ? { ...breach, text: breach.text + counted } : breach))
      .map(report(stream.name, { is: 'stream', stream: stream.name }));
  });
  const ofConsumers = [...Map.groupBy(design.consumers, ({ stream }) => stream)].flatMap(([stream, consumers]) =>
    consumers.flatMap((planned, before) => {
      const [read, consumer] = [readPlannedConsumer(planned), consumerName(planned)];
      const breaches = read.ok ? checkConsumerLimits(read.config, before, limits.values) : [];
      return breaches.map(report(`Consumer ${consumer}`, { is: 'consumer', stream, consumer }));
    }),
  );
  return [...ofStreams, ...ofConsumers, ...checkPayloads(design, limits)];
}

/**
 * Reports subjects whose messages exceed the lab's `max_payload`. Skips those that exceed the design's own limit too,
 * because another rule reports them.
 */
function checkPayloads(design: Design, { values: { max_payload: max }, origins }: LabLimits): RuleResult[] {
  if (max === undefined) return [];
  const own = limitsOf(design, max).max_payload;
  return design.subjects
    .filter(({ size = 0 }) => size > max && size <= own)
    .map(({ subject, size = 0 }) => ({
      rule: 'over-limit',
      target: { is: 'subject', subject },
      text: `${subject} has messages of ${formatBytes(size)}. The servers allow ${formatLimitBytes(max)} (max_payload). The limit was ${formatOrigin(origins.max_payload)}.`,
    }));
}
