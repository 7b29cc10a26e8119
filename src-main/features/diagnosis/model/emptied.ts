import { notChecked } from '#basics/check/check-result.ts';
import { hasWholeHistory, type RecentChange, type StreamContext } from './background.ts';
import { advice } from './format.ts';
import type { Rule } from './rule.ts';

/* The rules in this file find a stream that lost all its replicas. Its counters began again, and so show no loss. */

/** The last event of one of these kinds in which the stream lost all its messages. */
export function lastEmptying(
  { flow, background }: StreamContext,
  kinds: readonly RecentChange['kind'][] = ['wipe', 'memory-lost'],
): RecentChange | undefined {
  if (flow === undefined) return undefined;
  const { config, second } = flow;
  // Ignore an event if the stream still has a message that is older than the event. The stream was then refilled from a
  // replica, a backup or a source.
  const oldestAt = second.messages > 0 ? Date.parse(second.first_ts) : Infinity;
  return background?.changes?.find(
    ({ kind, at, isLastReplica = (config.num_replicas ?? 1) <= 1 }) =>
      kinds.includes(kind) && at <= oldestAt && (kind !== 'wipe' || isLastReplica),
  );
}

/** Whether Jetlab saw the stream lose all its messages after this time. */
export function wasEmptiedSince(context: StreamContext, time: number | null): boolean {
  return (lastEmptying(context)?.at ?? 0) > (time ?? Infinity);
}

/** Whether Jetlab has a reason to think that the stream once lost its messages. */
export function mayHaveLostStorage({ flow, background }: StreamContext): boolean {
  const isInMemory = flow?.config.storage === 'memory' && !hasWholeHistory(background);
  return isInMemory || (background?.changes ?? []).some(({ kind }) => ['wipe', 'memory-lost', 'damage'].includes(kind));
}

/** Finds a stream whose last replica was on a node that was wiped. */
export const wiped: Rule<StreamContext> = {
  code: 'stream.wiped',
  role: 'aside',
  judge(context) {
    const wipe = lastEmptying(context, ['wipe']);
    if (wipe === undefined) return null;
    const { at, replicas = 1 } = wipe;
    const name = context.flow?.config.name;
    const isStillAlone = (context.flow?.config.num_replicas ?? 1) <= 1;
    return {
      severity: 'warning',
      cause:
        replicas === 1
          ? `${name} had one replica, on a node that was wiped.`
          : `${name} had ${replicas} replicas, and all their nodes were wiped.`,
      since: at,
      evidence: [{ label: 'Replicas then', value: String(replicas) }],
      effect: `What it had stored until then is lost, and its sequences began again.${describeRefill(context)}`,
      ways: [
        advice(
          `If messages are missing, restore a backup under another name, or write the data again${isStillAlone ? '. Three replicas survive the loss of a node' : ''}`,
        ),
      ],
    };
  },
};

/**
 * Returns the restart that has emptied a memory stream, or may have. `isSeen` is true if Jetlab saw all replicas go
 * down. Otherwise the restart is inferred: the last sequence is 0, and the leader's server started after the stream was
 * created.
 */
export function lastRestart(
  context: StreamContext,
): { at: number; isSeen: boolean; isLabStart?: true | undefined } | null {
  const seen = lastEmptying(context, ['memory-lost']);
  if (seen !== undefined) return { ...seen, isSeen: true };
  const at = context.background?.leaderStartedAt ?? 0;
  return at > (context.flow?.created ?? Infinity) ? { at, isSeen: false } : null;
}

/** Finds a memory stream that a restart has emptied, or may have. */
export const memoryLost: Rule<StreamContext> = {
  code: 'stream.memory-lost',
  role: 'aside',
  isFor: ({ flow }) => flow?.config.storage === 'memory',
  judge(context) {
    const restart = lastRestart(context);
    if (restart === null)
      return context.background?.changes
        ? null
        : notChecked('Whether a restart has emptied the stream', 'it is in memory, and its history is unknown');
    const what = restart.isSeen
      ? 'all nodes that had it were restarted'
      : 'its leader has started since it was created';
    return {
      // A restart of the whole lab is only `info`, because Jetlab warns of the loss before it stops the lab.
      severity: restart.isSeen && !restart.isLabStart ? 'warning' : 'info',
      cause: `${context.flow?.config.name} is in memory, and ${what}.`,
      since: restart.at,
      evidence: [{ label: 'storage', value: 'memory' }],
      effect: `${restart.isSeen ? 'The' : 'Unless it was moved there since, the'} messages that it had then are lost, and its sequences began again. No counter shows whether it had any.${describeRefill(context)}`,
      ways: [advice('To keep messages over a restart, use a stream with file storage')],
    };
  },
};

/** Finds a stream that was created again, or whose sequences went back, between the two samples. */
export const wentBack: Rule<StreamContext> = {
  code: 'stream.went-back',
  role: 'aside',
  judge({ flow }) {
    if (flow === undefined || (!flow.isRecreated && flow.second.last_seq >= flow.first.last_seq)) return null;
    return {
      severity: 'warning',
      cause: flow.isRecreated
        ? `${flow.config.name} got a new creation time while Jetlab watched. Before, its last sequence was ${flow.first.last_seq}.`
        : `The last sequence of ${flow.config.name} went back from ${flow.first.last_seq} to ${flow.second.last_seq} while Jetlab watched.`,
      evidence: [],
      effect: 'It was created again or restored, has lost its storage, or an outdated replica has answered.',
      ways: [],
    };
  },
};

function describeRefill({ flow }: StreamContext): string {
  return flow?.config.mirror || flow?.config.sources?.length ? ' It can copy again what its origins still have.' : '';
}
