import { useMemo, useState } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { length } from '#renderer/ui/times.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { chartRows, chartSummary, newestLatency } from './chart-text.ts';
import { AXIS, chartView, scalesOf, type ChartedRun, type ChartScales } from './chart-view.ts';
import { Plots } from './Plots.tsx';
import styles from './RunCharts.module.css';

interface RunChartsProps {
  run: ChartedRun;
  /** Scales to share with neighbouring charts. By default, each chart has its own. */
  scales?: ChartScales;
}

/**
 * Charts an experiment's publish latency and ack rate over time, and shades the faults and the periods without a
 * leader. Can show the same data as a table.
 */
export function RunCharts({ run, scales }: RunChartsProps) {
  const [shown, setShown] = useState<'chart' | 'table'>('chart');
  const [ref, size] = useSize<HTMLDivElement>();
  const used = useMemo(() => scales ?? scalesOf([run]), [scales, run]);
  const summary = useMemo(() => chartSummary(run), [run]);
  const width = Math.max(120, size.width - AXIS.left - AXIS.right);
  const availableHeight = Math.max(190, size.height - AXIS.foot - AXIS.gap - 3 * AXIS.row);
  const plots = {
    width,
    latencyHeight: Math.round(availableHeight * 0.63),
    rateHeight: Math.round(availableHeight * 0.37),
  };
  return (
    <figure className={styles.figure} aria-label="Publish latency and acked messages a second">
      <header className={styles.head}>
        <h2>Publish latency</h2>
        <span className="text-3 fs-11">log scale</span>
        <ChartLegend run={run} />
        <Segmented
          label="Shown as"
          size="sm"
          options={[
            { id: 'chart', label: 'Chart' },
            { id: 'table', label: 'Table' },
          ]}
          value={shown}
          onChange={setShown}
        />
      </header>
      {shown === 'table' ? (
        <ChartTable run={run} />
      ) : (
        <div ref={ref} className={styles.plots}>
          {size.width > 0 && <Plots view={chartView(run, used, plots)} size={plots} />}
        </div>
      )}
      <figcaption className="visually-hidden">{summary}</figcaption>
    </figure>
  );
}

/**
 * The charts as a table of at most 200 rows. Each row has the mean ack rate and the highest latencies of one interval.
 */
function ChartTable({ run }: { run: ChartedRun }) {
  return (
    <div className={styles.table} tabIndex={0} role="region" aria-label="Samples of the run">
      <table>
        <thead>
          <tr>
            <th scope="col">From</th>
            <th scope="col">Acked msg/s</th>
            <th scope="col">Highest p50</th>
            <th scope="col">Highest p99</th>
            <th scope="col" className={styles.words}>
              Events
            </th>
          </tr>
        </thead>
        <tbody>
          {chartRows(run).map((row) => (
            <tr key={row.at}>
              <td>{row.at / 1_000} s</td>
              <td>{count(Math.round(row.ackedPerSecond))}</td>
              <td>{length(row.p50Ms)}</td>
              <td>{length(row.p99Ms)}</td>
              <td className={styles.words}>{row.during}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The legend of the charts. It includes the latest p50 and p99 latencies. */
function ChartLegend({ run }: { run: ChartedRun }) {
  const newest = newestLatency(run.samples);
  return (
    <ul className={styles.legend}>
      <li>
        <Stroke className={styles.p50} />
        p50 {newest && length(newest.p50Ms)}
      </li>
      <li>
        <Stroke className={styles.p99} />
        p99 {newest && length(newest.p99Ms)}
      </li>
      <li>
        <i className={cx(styles.swatch, styles.faultSwatch)} />
        fault
      </li>
      <li>
        <i className={cx(styles.swatch, styles.leaderlessSwatch)} />
        no leader
      </li>
    </ul>
  );
}

function Stroke({ className }: { className: string | undefined }) {
  return (
    <svg width="20" height="6" aria-hidden="true">
      <path d="M0 3h20" className={className} />
    </svg>
  );
}
