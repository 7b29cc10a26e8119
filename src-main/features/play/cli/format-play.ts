import type { Style } from '#cli/format/style.ts';
import { table, type Column } from '#cli/format/table.ts';
import { formatCount, formatFew } from '#domain/text/count.ts';
import type { BalanceRow, Cure } from '../model/balance.ts';
import type { PlayStatus } from '../model/status.ts';
import type { PlayVerdict } from '../model/verdict.ts';

const FIGURES = ['sent', 'stored', 'handled', 'waiting', 'lost', 'twice'] as const;

const COLUMNS: Column[] = [
  ...['subjects', 'through', 'reader'].map((title) => ({ title })),
  ...FIGURES.map((title): Column => ({ title, align: 'right' })),
];

/**
 * Formats the result of `jetlab design play`: the balance as a table, each loss with its cause and fix, and the
 * verdict.
 */
export function balanceLines(
  { balance, scaledDown }: PlayStatus,
  { verdict, text }: PlayVerdict,
  style: Style,
): string[] {
  const rows = balance.map((row) => [
    `${subjectsOf(row)}${row.isCritical ? ' !' : ''}`,
    throughOf(row),
    row.readers.join(', ') || '-',
    ...FIGURES.map((figure) => {
      const value = row[figure];
      const cell = value === null ? '-' : formatCount(value);
      return figure === 'lost' && value ? style.bad(cell) : cell;
    }),
  ]);
  const losses = balance.flatMap((row) =>
    row.losses.flatMap(({ count, text: cause, cure }) => [
      `${formatCount(count)} lost of ${subjectsOf(row)}: ${cause}`,
      ...(cure === null ? [] : [`  Cure: ${cureText(cure)}`]),
    ]),
  );
  return [
    ...(rows.length === 0
      ? []
      : ['', ...table(COLUMNS, rows), style.faint('sent = handled + waiting + lost; ! is loss-critical')]),
    ...(losses.length === 0 ? [] : ['', ...losses]),
    '',
    ...(scaledDown === null ? [] : [scaledDown.text]),
    verdict === 'held' ? text : style.bad(text),
  ];
}

function subjectsOf({ subjects, through }: BalanceRow): string {
  return subjects.length > 0 ? formatFew(subjects, 2) : through.kind === 'bucket' ? 'puts' : 'other subjects';
}

function throughOf({ through }: BalanceRow): string {
  if (through.kind === 'core') return through.queue === null ? 'core NATS' : `core NATS, queue ${through.queue}`;
  return through.kind === 'stream' && through.consumer !== null
    ? `${through.stream}/${through.consumer}`
    : through.stream;
}

function cureText(cure: Cure): string {
  if (cure.kind === 'read-through-consumer') return `Let ${cure.service} read it through a consumer.`;
  return `${cure.label} (${cure.kind === 'change-stream' ? cure.stream : `${cure.stream}/${cure.consumer}`}).`;
}
