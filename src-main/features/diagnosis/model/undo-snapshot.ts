import { z } from 'zod';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import type { Remedy } from './finding.ts';
import { advice, command, duration, messages } from './format.ts';

/** The snapshot that Jetlab took before it deleted a stream. The optional fields are missing in older case files. */
export const UndoSnapshot = z.object({
  id: z.string(),
  messages: z.number(),
  takenAt: z.number(),
  /** What else an undo does, by `risksOfUndo`. */
  risks: z.array(z.string()).optional(),
  /** A present stream that is known to have one of its subjects. */
  overlaps: z.string().optional(),
});
export type UndoSnapshot = z.infer<typeof UndoSnapshot>;

/** Returns a sentence, without a full stop, for each way in which a restored stream differs from the deleted one. */
export function risksOfUndo(config: Partial<StreamConfig>, consumers: number): string[] {
  const ends = [
    ...((config.max_age ?? 0) > 0 ? [`max_age ${duration(config.max_age)}`] : []),
    ...(config.allow_msg_ttl === true ? ['their TTL'] : []),
  ];
  return [
    ends.length > 0 && `Those that have reached ${ends.join(' or ')} by now are deleted at once`,
    consumers > 0 && 'Its consumers can deliver messages again that were acked beyond their ack floor',
    originsIn(config).length > 0 && 'It can copy messages of its origins again that it had already removed',
  ].filter((risk) => risk !== false);
}

/** Describes what an undo would restore, and its risks. */
function describeUndo({ takenAt, messages: count, risks = [] }: UndoSnapshot, now: number): string {
  return [
    `Jetlab deleted it ${formatUptime(now - takenAt)} ago`,
    `Bring it back with the ${messages(count)} of that time, unless another stream has one of its subjects now`,
    ...risks,
    'A stream that has it as a source can copy its messages a second time',
  ].join('. ');
}

/**
 * Returns the remedy that restores a deleted stream. It has no command if the server would refuse that.
 *
 * @param before a sentence that goes first, with its full stop and a space
 */
export function undoRemedy(snapshot: UndoSnapshot, now: number, before = ''): Remedy {
  const { id, overlaps, takenAt } = snapshot;
  if (overlaps === undefined) return command(before + describeUndo(snapshot, now), 'undo', id);
  return advice(
    `${before}Jetlab deleted it ${formatUptime(now - takenAt)} ago, and has its snapshot. An undo is refused while ${overlaps} has one of its subjects`,
  );
}
