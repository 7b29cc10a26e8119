import type { Cure, Loss } from './balance.ts';
import { isLimit, type PlanStream } from './plan.ts';

/** What Jetlab has observed about an origin stream from which a source or mirror has failed to copy some messages. */
export interface MissedOrigin {
  name: string;
  /** The limits that have made the origin remove messages. */
  reachedLimits: readonly string[];
  /** Whether the origin lost its messages when a node failed, and has restarted its sequence numbers. */
  hasRestarted: boolean;
}

interface Context {
  maxReplicas: number;
  streamOf(name: string): PlanStream | undefined;
}

/**
 * Explains that the stream `copy` has not copied some messages from the streams that it mirrors or sources (`origins`).
 * The server gives no reason, so the text adds only what Jetlab observed about those streams. The suggested edit is the
 * first one available for any of them.
 */
export function explainMissedCopy(
  copy: string,
  origins: readonly MissedOrigin[],
  context: Context,
): Pick<Loss, 'text' | 'cure'> {
  const reasons = origins.flatMap((origin) => reasonOf(origin, context) ?? []);
  const from = origins.map(({ name }) => name).join(' or ') || 'its origin';
  return {
    text: [`${copy} did not copy them from ${from}.`, ...reasons.map(({ text }) => text)].join(' '),
    cure: reasons.find(({ cure }) => cure !== null)?.cure ?? null,
  };
}

function reasonOf(
  { name, reachedLimits, hasRestarted }: MissedOrigin,
  { maxReplicas, streamOf }: Context,
): Pick<Loss, 'text' | 'cure'> | null {
  const config = streamOf(name)?.config ?? {};
  const change = (label: string, fields: Record<string, string | number | null>): Cure => ({
    kind: 'change-stream',
    stream: name,
    label,
    fields,
  });
  if (hasRestarted) {
    const text = `${name} lost its messages with a node, and its sequences began again.`;
    if (Number(config['num_replicas'] ?? 1) < 3 && maxReplicas >= 3)
      return { text, cure: change('Keep 3 replicas', { num_replicas: 3 }) };
    return { text, cure: config['storage'] === 'memory' ? change('Store on disk', { storage: 'file' }) : null };
  }
  if (config['retention'] === 'interest') {
    return {
      text: `${name} has interest retention, so it removes what no consumer waits for.`,
      cure: change('Keep messages by limits', { retention: 'limits' }),
    };
  }
  if (reachedLimits.length === 0) return null;
  const set = reachedLimits.filter((field) => isLimit(config[field]));
  const removed = Object.fromEntries(set.map((field) => [field, null]));
  return {
    text: `${name} has removed messages by ${reachedLimits.join(' and ')}.`,
    cure: set.length === 0 ? null : change(`Remove ${set.join(' and ')}`, removed),
  };
}
