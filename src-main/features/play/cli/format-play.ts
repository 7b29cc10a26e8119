import { formatCount, formatFew } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import { table, type Column } from '#cli/format/table.ts';
import type { BalanceRow, Cure } from '../model/balance.ts';
import type { PlayStatus } from '../model/status.ts';
import { describeBacklog, describeRequests, nameOfWay } from '../model/time-words.ts';
import type { PlayTimes, Spread } from '../model/times.ts';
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
  { balance, scaledDown, times }: PlayStatus,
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
    ...timeLines(times, style),
    '',
    ...(scaledDown === null ? [] : [scaledDown.text]),
    verdict === 'held' ? text : style.bad(text),
  ];
}

/** The times of the chains, of the stages and of the requests. */
function timeLines({ ways, stages, requests }: PlayTimes, style: Style): string[] {
  const spread = (ms: Spread | null): string =>
    ms === null ? '-' : `${formatLength(ms.median)} / ${formatLength(ms.p99)}`;
  const columns = (left: string[], right: string[]): Column[] => [
    ...left.map((title) => ({ title })),
    ...right.map((title): Column => ({ title, align: 'right' })),
  ];
  const ofWays = ways.map((way) => [nameOfWay(way), way.subject, ...[way.totalMs, way.waitMs, way.workMs].map(spread)]);
  const ofStages = stages.map((stage) => [
    stage.service,
    stage.through.kind === 'core' ? formatFew(stage.subjects, 1) : throughOf(stage),
    spread(stage.waitMs),
    spread(stage.workMs),
    String(stage.instancesNeeded ?? '-'),
    [formatCount(stage.backlog), describeBacklog(stage)].filter(Boolean).join(', '),
  ]);
  return [
    ...(ways.some(({ isChain }) => isChain)
      ? ['', ...table(columns(['end to end', 'first message'], ['total', 'waiting', 'work']), ofWays)]
      : []),
    ...(stages.length === 0
      ? []
      : [
          '',
          ...table(
            [...columns(['stage', 'input'], ['waiting', 'work', 'instances needed']), { title: 'backlog' }],
            ofStages,
          ),
          style.faint('times are median / p99; the backlog is that of the moment when the publishers stopped'),
        ]),
    ...(requests.length === 0
      ? []
      : ['', ...requests.map((own) => `Requests on ${own.subject}: ${describeRequests(own)}.`)]),
  ];
}

function subjectsOf({ subjects, through }: BalanceRow): string {
  return subjects.length > 0 ? formatFew(subjects, 2) : through.kind === 'bucket' ? 'puts' : 'other subjects';
}

function throughOf({ through }: Pick<BalanceRow, 'through'>): string {
  if (through.kind === 'core') return through.queue === null ? 'core NATS' : `core NATS, queue ${through.queue}`;
  return through.kind === 'stream' && through.consumer !== null
    ? `${through.stream}/${through.consumer}`
    : through.stream;
}

function cureText(cure: Cure): string {
  if (cure.kind === 'read-through-consumer') return `Let ${cure.service} read it through a consumer.`;
  return `${cure.label} (${cure.kind === 'change-stream' ? cure.stream : `${cure.stream}/${cure.consumer}`}).`;
}
