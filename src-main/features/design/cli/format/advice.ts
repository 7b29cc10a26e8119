import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { Advice, Proposal, ProposedStream } from '../../model/advice/advise.ts';
import type { PlanCost } from '../../model/advice/cost.ts';
import { describeOrder } from '../../model/advice/orders.ts';
import { describeRetention } from '../../model/advice/reasons.ts';

const MAX_SUBJECTS = 4;

/** Formats the output of `jetlab design advise`. */
export function adviceLines(
  file: string,
  advice: Advice,
  shown: Proposal | undefined,
  isWritten: boolean,
  style: Style,
): string[] {
  const { stored, core, assumed, impossible, now, proposals } = advice;
  const head = `${formatCountOf(stored, 'subject')} ${stored === 1 ? 'needs' : 'need'} a stream, ${formatCount(core)} can do without.`;
  const notes = [
    ...assumed,
    ...(impossible.length === 0
      ? []
      : [
          `No stream can store ${impossible.slice(0, 3).join(', ')}${impossible.length > 3 ? ` and ${impossible.length - 3} more` : ''}, because a stream needs a literal first token.`,
        ]),
  ];
  if (shown === undefined) return [head, ...notes];
  const costs = [
    ...proposals.map((proposal) => [proposal.id, proposal.cost] as const),
    ...(now === null ? [] : [['now', now] as const]),
  ];
  return [
    head,
    ...notes.map((note) => style.faint(note)),
    '',
    ...table(
      [
        { title: '' },
        ...['streams', 'consumers', 'Raft groups', 'disk'].map((title) => ({ title, align: 'right' as const })),
      ],
      costs.map(([name, cost]) => [name, ...figures(cost)]),
    ),
    '',
    `${style.strong(shown.title)}: ${shown.about}`,
    ...shown.streams.flatMap((stream) => streamLines(stream, style)),
    ...(shown.removes.length === 0 ? [] : [`They replace ${shown.removes.join(', ')}.`]),
    `If a node dies: ${shown.cost.nodeLoss}`,
    ...shown.orders.map((order) => `Order: ${describeOrder(order)}`),
    ...(shown.cost.unknown === 0
      ? []
      : [`The disk is without ${formatCountOf(shown.cost.unknown, 'subject')} whose rate or size is not given.`]),
    '',
    isWritten
      ? `Wrote these streams into ${file}.`
      : shown.isDone
        ? 'The design has these streams already.'
        : `Add --write to write these streams into ${file}.`,
  ];
}

function figures(cost: PlanCost): string[] {
  const growth = cost.diskPerDay === 0 ? '' : ` + ${formatBytes(cost.diskPerDay)}/day`;
  return [
    formatCount(cost.streams),
    formatCount(cost.consumers),
    formatCount(cost.raftGroups),
    formatBytes(cost.disk) + growth,
  ];
}

function streamLines({ config, way, reasons }: ProposedStream, style: Style): string[] {
  const subjects = config.subjects ?? [];
  const more = subjects.length - MAX_SUBJECTS;
  const from = subjects.slice(0, MAX_SUBJECTS).join(' ') + (more > 0 ? ` and ${more} more` : '');
  return [
    `  ${style.strong(config.name)}  ${[from, describeRetention(way, config), `R${String(config['num_replicas'] ?? 1)}`].filter(Boolean).join(', ')}`,
    `      ${style.faint(reasons.join(' '))}`,
  ];
}
