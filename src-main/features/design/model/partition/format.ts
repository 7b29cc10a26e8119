import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { PartitionPlan, PartitionMethod } from './propose.ts';
import type { KeyOrder, OutOfOrder, PartitionTrial } from './trial.ts';

export const METHOD_LABELS: Record<PartitionMethod, { title: string; about: string }> = {
  mapping: {
    title: 'Map at publish',
    about: 'The server gives each message its new subject when it is published. Subscribers see only the new one.',
  },
  source: {
    title: 'Copy from a stream',
    about: 'The new stream copies the messages, so they are stored twice. Nothing changes for other consumers.',
  },
};

/** Returns the name of a worker, such as "w0". The number is the one that the worker is started with. */
export function memberName(member: number): string {
  return `w${member}`;
}

/** Returns sentences that compare the maximum message rate of the partitions with the design's planned rate. */
export function formatCapacity({ partitions, mostPerSecond, perSecond }: PartitionPlan): string {
  const planned =
    perSecond === null ? 'The design has no rates.' : `The design has ${formatCount(Math.round(perSecond))}.`;
  return `A partition does one message at a time, so ${formatCountOf(partitions, 'partition')} can do about ${formatCount(mostPerSecond)} msg/s. ${planned}`;
}

/** Describes the plan's consumers, such as "by-id-0 to by-id-5, each with max_ack_pending 1". */
export function formatConsumer({ consumerPrefix: prefix, partitions }: PartitionPlan): string {
  return `${prefix}-0${partitions === 1 ? '' : ` to ${prefix}-${partitions - 1}, each`} with max_ack_pending 1`;
}

/** Returns the partitions that a worker (`member`) currently holds: those whose last message it received. */
export function heldBy({ partitions }: PartitionTrial, member: number): number[] {
  return partitions.flatMap(({ holder }, partition) => (holder === member ? partition : []));
}

/** Describes a message that was out of order, such as "message 8 before 7". */
function formatDisorder({ number, expected }: OutOfOrder): string {
  return number > expected ? `message ${number} before ${expected}` : `message ${number} after ${expected - 1}`;
}

/** Describes whether a key kept its order, for the last cell of the key's row. */
export function keyWords({ first, published, done }: KeyOrder, isEnded: boolean): string {
  if (first !== null) return `Out of order: ${formatDisorder(first)}`;
  if (done === 0) return 'No message done';
  if (!isEnded) return 'In order so far';
  return done < published ? `In order, ${formatCount(published - done)} not done` : 'In order';
}

export function formatKill({ member, held }: PartitionTrial['kills'][number]): string {
  const name = memberName(member);
  if (held === null) return `${name} was killed while it had no message.`;
  const then = held.doneAfterMs === null ? '' : ` It was done ${formatLength(held.doneAfterMs)} later.`;
  return `${name} was killed while it worked on message ${held.number} of ${held.key}.${then}`;
}

/** Describes the result of a partition trial: `title` states the verdict, and `text` gives the evidence. */
export function describeVerdict({ verdict, first, keys, kills }: PartitionTrial): { title: string; text: string } {
  const sum = (of: (key: KeyOrder) => number) => keys.reduce((all, key) => all + of(key), 0);
  const [published, done, again] = [sum((key) => key.published), sum((key) => key.done), sum((key) => key.again)];
  const twice = again === 0 ? '' : ` ${formatCountOf(again, 'message')} came twice.`;
  const counts = `${formatCount(done)} of ${formatCountOf(published, 'message')} done.${twice}`;
  if (first !== null) {
    const broken = keys.filter((key) => key.first !== null).length;
    return {
      title: `The order broke for ${broken} of ${formatCountOf(keys.length, 'key')}`,
      text: `First at sequence ${formatCount(first.sequence)}: ${memberName(first.member)} finished ${formatDisorder(first)} of ${first.key}. ${counts}`,
    };
  }
  if (verdict === null) return { title: 'In order so far', text: counts };
  if (verdict === 'unproved') return { title: 'The order is not proved', text: `Nothing was out of order. ${counts}` };
  const killed = kills.length === 0 ? 'No worker was killed.' : `${formatCountOf(kills.length, 'kill')} of a worker.`;
  return { title: `The order held for each of ${formatCountOf(keys.length, 'key')}`, text: `${counts} ${killed}` };
}
