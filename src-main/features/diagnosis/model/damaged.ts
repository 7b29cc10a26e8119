import { formatCountOf, formatFew } from '#basics/text/count.ts';
import type { StreamContext } from './background.ts';
import { advice } from './format.ts';
import type { Rule } from './rule.ts';

/* The rules in this file find a stream with damaged files. Its counters can then be wrong, and show no loss. */

/** The faults that have changed the files of the stream, newest first. */
function damages({ background }: StreamContext) {
  return background?.changes?.filter(({ kind }) => kind === 'damage') ?? [];
}

/** Whether there is a reason to doubt what the stream's counters say about its messages. */
export function isDamaged(context: StreamContext): boolean {
  return context.background?.newest?.unreadable !== undefined || damages(context).length > 0;
}

/** Finds messages among the newest ones that are counted, but cannot be read. */
export const unreadable: Rule<StreamContext> = {
  code: 'stream.unreadable',
  role: 'aside',
  judge({ flow, background }) {
    const found = background?.newest?.unreadable;
    if (!flow || !found) return null;
    const { name, num_replicas: replicas = 1 } = flow.config;
    return {
      severity: 'warning',
      cause: `${name} counts at least ${formatCountOf(found.least, 'message')} as stored that its leader does not find.`,
      evidence: [{ label: 'No message found (10037)', value: `sequence ${formatFew(found.seqs.map(String))}` }],
      effect: 'A damaged file leaves these figures. Jetlab has read only the newest messages.',
      ways: [
        advice(
          replicas > 1
            ? 'Let another replica lead, and ask again: its files may be whole'
            : 'Restore a backup under another name, or publish the lost messages again',
        ),
      ],
    };
  },
};

/** Finds a stream whose files a fault of the lab has damaged or rolled back. */
export const damaged: Rule<StreamContext> = {
  code: 'stream.damaged',
  role: 'aside',
  judge(context) {
    const all = damages(context);
    const [last] = all;
    if (!context.flow || last === undefined) return null;
    const { name, num_replicas: present = 1 } = context.flow.config;
    const { replicas = present } = last;
    const nodes = [...new Set(all.flatMap((change) => change.nodes ?? []))].toSorted();
    const isMajority = nodes.length > replicas / 2;
    return {
      severity: isMajority ? 'warning' : 'info',
      cause: `A fault has damaged or rolled back the files of ${name} on ${nodes.join(', ')}.`,
      since: all.at(-1)?.at,
      evidence: [{ label: 'Replicas then', value: String(replicas) }],
      effect: `${isMajority ? 'Messages can be lost' : 'That replica can lack messages'}, even if the counters show no loss.`,
      ways: isMajority
        ? [advice('If messages are missing, restore a backup under another name, or publish them again')]
        : [],
    };
  },
};
