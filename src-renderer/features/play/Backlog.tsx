import type { BalanceRow } from '#features/play/model/balance.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { sparklinePaths } from '#renderer/ui/sparkline-paths.ts';
import { HISTORY_MS, usePlay } from './play-state.ts';
import styles from './Play.module.css';
import { isBacklog, linesOfRow, throughText } from './row-lines.ts';

/** The maximum number of backlog charts. The balance table still lists every line. */
const MAX_CHARTS = 4;
const WIDTH = 280;
const HEIGHT = 40;

/**
 * Shows a chart of the waiting messages over the last half minute, for each consumer or bucket that a service reads.
 */
export function Backlog({ service }: { service: string }) {
  const status = usePlay((state) => state.status);
  const rows = status?.balance.filter(
    (row) =>
      row.through.kind !== 'core' && !row.isRemoved && linesOfRow(row).some(({ to }) => to === `service ${service}`),
  );
  if (!status || !rows?.length) return null;
  const stoppedAt = status.services.find(({ name }) => name === service)?.stoppedAt ?? null;
  return (
    <Section title="Waiting for it" end={<span className="text-3 fs-11">last {HISTORY_MS / 1_000} s</span>}>
      {rows.slice(0, MAX_CHARTS).map((row) => (
        <BacklogChart key={row.key} row={row} now={status.measuredAt} stoppedAt={stoppedAt} />
      ))}
    </Section>
  );
}

function BacklogChart({ row, now, stoppedAt }: { row: BalanceRow; now: number; stoppedAt: number | null }) {
  const history = usePlay((state) => state.history);
  const samples = history.map(({ at, waiting }) => ({ at, value: waiting.get(row.key) ?? null }));
  const max = Math.max(0, ...samples.map(({ value }) => value ?? 0));
  // Scale the chart to at least 20 messages, because a few are always in transit and must not look like a backlog.
  const top = Math.max(max, 20);
  const xOf = (at: number): number => WIDTH * (1 - (now - at) / HISTORY_MS);
  const points = samples.map(({ at, value }) => ({
    x: xOf(at),
    y: value === null ? null : HEIGHT - 1 - (value / top) * (HEIGHT - 2),
  }));
  const { line, area } = sparklinePaths(points, HEIGHT);
  return (
    <figure className={styles.backlog} data-grown={isBacklog(max)}>
      <figcaption className="line">
        <span className="mono grow ellipsis" title={row.subjects.join('\n')}>
          {sourceOf(row)}
        </span>
        <Chip kind={isBacklog(row.waiting) ? 'late' : 'outline'}>{count(row.waiting)} waiting</Chip>
      </figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={`At most ${counted(max, 'message')} waited`}>
        <path d={area} className={styles.area} />
        <path d={line} className={styles.curve} />
        {stoppedAt !== null && xOf(stoppedAt) >= 0 && (
          <g className={styles.stopped} transform={`translate(${Math.min(WIDTH, xOf(stoppedAt))})`}>
            <path d={`M0 0V${HEIGHT}`} />
            <text y={10} {...(xOf(stoppedAt) < WIDTH / 2 ? { x: 4 } : { x: -4, textAnchor: 'end' })}>
              stopped
            </text>
          </g>
        )}
      </svg>
    </figure>
  );
}

function sourceOf({ through }: BalanceRow): string {
  return through.kind === 'stream' ? `${through.stream}/${through.consumer}` : throughText(through);
}
