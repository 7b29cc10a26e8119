import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import {
  formatCapacity,
  formatConsumer,
  heldBy,
  keyWords,
  memberName,
  describeVerdict,
  METHOD_LABELS,
} from '../../model/partition/format.ts';
import type { PartitionPlan } from '../../model/partition/propose.ts';
import type { PartitionTrial } from '../../model/partition/trial.ts';

/**
 * The output of `jetlab design partitions`.
 *
 * @param file the file that was written
 */
export function planLines(plan: PartitionPlan, file: string | null, style: Style): string[] {
  const { partitions, key, workers, way, rules, stream, warnings } = plan;
  return [
    style.strong(`${formatCountOf(partitions, 'partition')} by {${key}}, for ${formatCountOf(workers, 'worker')}`),
    formatCapacity(plan),
    '',
    ...facts([
      [METHOD_LABELS[way].title, METHOD_LABELS[way].about],
      ...rules.map(({ from, to }) => ['', `${from} -> ${to}`] as const),
      ['Stream', stream.name],
      ['Consumers', formatConsumer(plan)],
    ]),
    '',
    ...warnings.map((text) => `${style.late('warning')} ${text}`),
    file === null
      ? style.faint('Add --write to put this into the design, --try to prove it, or --code for a worker.')
      : `Wrote ${file}.`,
  ];
}

/** Lists which worker holds which partitions. */
export function holderLines(trial: PartitionTrial): string[] {
  return trial.members.map(({ state }, member) => {
    const held = heldBy(trial, member);
    if (state === 'dead') return `${memberName(member)} is dead`;
    return `${memberName(member)} ${held.length === 0 ? 'stands by' : `holds ${held.join(', ')}`}`;
  });
}

/** Formats the result of a partition trial: whether the messages of each key stayed in order, then the verdict. */
export function trialLines(trial: PartitionTrial, style: Style): string[] {
  const figures = ['Partition', 'Published', 'Done', 'Twice'].map((title) => ({ title, align: 'right' as const }));
  const rows = trial.keys.map((key) => [
    key.key,
    ...[key.partition, key.published, key.done, key.again].map(formatCount),
    key.members.map(memberName).join(', '),
    key.first === null ? keyWords(key, true) : style.bad(keyWords(key, true)),
  ]);
  const { title, text } = describeVerdict(trial);
  const tone = { held: style.good, broken: style.bad, unproved: style.late }[trial.verdict ?? 'unproved'];
  return [
    ...table([{ title: 'Key' }, ...figures, { title: 'Workers' }, { title: 'Order' }], rows),
    '',
    `${tone(`${title}.`)} ${text}`,
  ];
}
