import { notChecked } from '#domain/check-result.ts';
import type { RecentChange, StreamContext } from './background.ts';
import { advice } from './format.ts';
import type { Rule } from './rule.ts';

/* The rules in this file find a stream that lost all its replicas. Its counters began again, and so show no loss. */

const EFFECT = 'What it had stored until then is lost, and its sequences began again.';

/** The last event of one of these kinds in which the stream lost all its messages. */
export function lastEmptying(
  { flow, background }: StreamContext,
  kinds: readonly RecentChange['kind'][] = ['wipe', 'memory-lost'],
): RecentChange | undefined {
  if (flow === undefined) return undefined;
  const { config, second } = flow;
  // Nothing was lost if the stream has a message from before: it was refilled from a replica, a backup or a source.
  const oldestAt = second.messages > 0 ? Date.parse(second.first_ts) : Infinity;
  return background?.changes?.find(
    ({ kind, at }) => kinds.includes(kind) && at <= oldestAt && (kind !== 'wipe' || (config.num_replicas ?? 1) <= 1),
  );
}

/** Finds a stream whose only replica was on a node that was wiped. */
export const wiped: Rule<StreamContext> = {
  code: 'stream.wiped',
  isAside: true,
  judge(context) {
    const wipe = lastEmptying(context, ['wipe']);
    if (wipe === undefined) return null;
    return {
      severity: 'warning',
      cause: `${context.flow?.config.name} has one replica, and its node was wiped.`,
      since: wipe.at,
      evidence: [{ label: 'num_replicas', value: '1' }],
      effect: EFFECT,
      ways: [advice('Restore a backup, or write the data again. Three replicas survive the loss of a node')],
    };
  },
};

/** Finds a memory stream that has got new messages since a restart emptied it. Other rules explain one that is empty. */
export const memoryLost: Rule<StreamContext> = {
  code: 'stream.memory-lost',
  isAside: true,
  isFor: ({ flow }) => flow?.config.storage === 'memory' && flow.second.last_seq > 0,
  judge(context) {
    if (!context.background?.changes)
      return notChecked('Whether a restart has emptied the stream', 'it is in memory, and its history is unknown');
    const restart = lastEmptying(context, ['memory-lost']);
    if (restart === undefined) return null;
    return {
      // Whoever stops the lab is warned of that loss beforehand.
      severity: restart.isLabStart ? 'info' : 'warning',
      cause: `${context.flow?.config.name} is in memory, and all its replicas were restarted.`,
      since: restart.at,
      evidence: [{ label: 'storage', value: 'memory' }],
      effect: `${EFFECT} No counter shows whether it had any messages.`,
      ways: [advice('To keep messages over a restart, use a stream with file storage')],
    };
  },
};
