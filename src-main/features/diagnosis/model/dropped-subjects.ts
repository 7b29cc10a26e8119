import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { editStream } from './publish/facts.ts';
import type { Cause } from './rule.ts';

/** Describes subjects that a stream has stored, and no longer has among its `subjects`. */
export function describeDroppedSubjects(
  config: StreamConfig,
  dropped: readonly string[],
  update: StreamActivity['updatedBy'],
  now: number,
): Omit<Cause, 'severity'> {
  const subjects = config.subjects ?? [];
  const named = dropped.join(', ');
  return {
    cause: `${config.name} stored ${named} until an update removed it from its subjects.`,
    effect: 'No stream takes it now: a JetStream publish fails, and a core publish is not stored.',
    evidence: [
      { label: `subjects of ${config.name}`, value: subjects.join(', ') },
      ...(update
        ? [{ label: 'Last update by a program', value: `${update.program}, ${formatUptime(now - update.at)} ago` }]
        : []),
    ],
    ways: [editStream({ config }, `Add ${named} to its subjects`, `subjects=${[...subjects, ...dropped].join(',')}`)],
  };
}
