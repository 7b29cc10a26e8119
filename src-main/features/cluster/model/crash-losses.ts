import { formatFew } from '#basics/text/count.ts';
import type { Persistence } from '#broker/cluster/lab/model/lab.ts';

const MAX_NAMED = 20;

/** One replica of a stream whose messages do not outlive the lab's servers. */
export interface VolatileReplica {
  /** The stream's name, with its account or edge where that is needed to tell it from others. */
  label: string;
  messages: number;
  createdAt: number;
}

interface AfterCrash {
  persistence: Persistence;
  /** The labels that Jetlab saw last before the crash. The newest streams can be missing. */
  before: readonly string[];
  /** What the nodes report after the start. */
  replicas: readonly VolatileReplica[];
  hasAllNodes: boolean;
  startedAt: number;
}

/** Returns the notice that names the streams which a crash has emptied or deleted; `null` if there are none. */
export function describeCrashLosses({
  persistence,
  before,
  replicas,
  hasAllNodes,
  startedAt,
}: AfterCrash): string | null {
  const older = replicas.filter(({ createdAt }) => createdAt < startedAt).map(({ label }) => label);
  const byStream = Map.groupBy(replicas, ({ label }) => label);
  const fates = Map.groupBy([...new Set([...before, ...older])].toSorted(), (label) => {
    const found = byStream.get(label);
    if (found === undefined) return hasAllNodes ? 'Gone' : 'Not found on the nodes that answer';
    return found.some(({ messages }) => messages > 0) ? 'With only the messages stored since this start' : 'Empty now';
  });
  if (fates.size === 0) return null;
  const which = persistence === 'ephemeral' ? 'The streams of an ephemeral lab' : 'Messages in memory';
  const lists = [...fates].map(([fate, labels]) => `${fate}: ${formatFew(labels, MAX_NAMED)}.`);
  return [`The lab ended unexpectedly. ${which} do not survive that.`, ...lists].join(' ');
}
