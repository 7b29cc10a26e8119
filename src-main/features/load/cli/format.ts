import { formatCount } from '#basics/text/count.ts';
import { formatClockMs, formatLength } from '#basics/text/elapsed.ts';
import type { AckGap, LoadFigures, LoadStatus } from '#broker/cluster/load/model/load.ts';
import type { Style } from '#cli/format/style.ts';
import { facts } from '#cli/format/table.ts';

export type Run = Exclude<LoadStatus, { at: 'idle' }>;

/** Formats one second of a load run, with its problems if there are any. */
export function secondLine(at: number, figures: LoadFigures, style: Style): string {
  const wrong = [
    figures.failed > 0 ? style.bad(`failed ${formatCount(figures.failed)}`) : null,
    figures.indeterminate > 0 ? style.late(`unanswered ${formatCount(figures.indeterminate)}`) : null,
  ];
  return [
    formatClockMs(at),
    `${formatCount(Math.round(figures.ackedPerSecond)).padStart(7)}/s`,
    `acked ${formatCount(figures.acked)}`,
    `waiting ${formatCount(figures.inFlight)}`,
    ...wrong.filter((text) => text !== null),
    `p50 ${formatLength(figures.p50Ms)}`,
    `p99 ${formatLength(figures.p99Ms)}`,
    figures.node ?? style.late('no connection'),
  ].join('  ');
}

export function gapLine(gap: AckGap, style: Style): string {
  if (gap.endedAt === null) return `${formatClockMs(gap.startedAt)}  ${style.bad('no ack since then')}`;
  return `${formatClockMs(gap.endedAt)}  ${style.bad(`${formatLength(gap.lengthMs)} without an ack`)}, from ${formatClockMs(gap.startedAt)}`;
}

/** Formats the summary of a load run: how many messages were acked, failed or stayed unknown. */
export function summaryLines(run: Run, style: Style): string[] {
  const { figures, gaps, longestGapMs } = run;
  const seconds = Math.max(0.001, ((run.endedAt ?? Date.now()) - run.startedAt) / 1_000);
  const rate = formatCount(Math.round(figures.acked / seconds));
  const lines = facts([
    [
      'acked',
      `${formatCount(figures.acked)} in ${formatLength(seconds * 1_000)}, ${rate}/s (asked for ${formatCount(run.plan.rate)}/s)`,
    ],
    ['duplicates', `${formatCount(figures.duplicates)} acked messages had already been stored by an earlier attempt`],
    ['failed', `${formatCount(figures.failed)} refused: not stored`],
    ['unanswered', `${formatCount(figures.indeterminate)} may be stored or not`],
    ['retries', formatCount(figures.retries)],
    [
      'gaps',
      gaps.length === 0 ? 'none over 250 ms' : `${formatCount(gaps.length)}, longest ${formatLength(longestGapMs)}`,
    ],
    ['last error', figures.lastError ?? 'none'],
  ]);
  if (run.failure !== null) lines.push(style.bad(run.failure));
  return lines;
}

/**
 * Selects the gaps (periods without acks) to print. `take` returns each gap once when it begins and once when it ends.
 */
export class GapReport {
  readonly #open = new Set<number>();
  #closedUntil = -Infinity;

  take(gaps: readonly AckGap[]): AckGap[] {
    const news: AckGap[] = [];
    for (const gap of gaps) {
      const isNew = gap.startedAt >= this.#closedUntil;
      if (gap.endedAt === null && isNew && !this.#open.has(gap.startedAt)) {
        this.#open.add(gap.startedAt);
        news.push(gap);
      }
      if (gap.endedAt === null) continue;
      const wasOpen = this.#open.delete(gap.startedAt);
      if (isNew || wasOpen) {
        this.#closedUntil = gap.endedAt;
        news.push(gap);
      }
    }
    return news;
  }
}
