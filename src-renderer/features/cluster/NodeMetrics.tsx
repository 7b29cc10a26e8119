import { memo } from 'react';
import type { NodeHistory } from '#broker/cluster/lab/model/node.ts';
import { cx } from '#renderer/ui/cx.ts';
import { bytes, count, percent } from '#renderer/ui/figures.ts';
import styles from './NodeMetrics.module.css';
import type { ShownNode } from './shown-cluster.ts';
import { sparkline } from './sparkline.ts';

interface NodeMetricsProps {
  node: ShownNode;
  history: NodeHistory | undefined;
  isGone: boolean;
}

const WIDTHS = { cpu: 50, memory: 88, messages: 114 };
const HEIGHT = 26;
/** Each chart's y-axis reaches at least this value, so that the noise of an idle node does not fill the chart. */
const MIN_TOP = { cpu: 20, memory: 1, messages: 10 };

/**
 * Shows a node's CPU, memory and client messages per second (without messages between servers), each with a chart of
 * the last 60 seconds.
 */
export function NodeMetrics({ node, history, isGone }: NodeMetricsProps) {
  const v = isGone ? null : node.vitals;
  return (
    <div className={styles.metrics}>
      <Metric
        label="CPU"
        value={percent(v?.cpuPercent ?? null)}
        samples={history?.cpuPercent}
        top={MIN_TOP.cpu}
        width={WIDTHS.cpu}
        isGone={isGone}
      />
      <Metric
        label="Memory"
        value={bytes(v?.memoryBytes ?? null)}
        samples={history?.memoryBytes}
        top={MIN_TOP.memory}
        width={WIDTHS.memory}
        isGone={isGone}
      />
      <Metric
        label="Client msgs/s"
        value={count(v?.messagesPerSecond ?? null)}
        samples={history?.messagesPerSecond}
        top={MIN_TOP.messages}
        width={WIDTHS.messages}
        isGone={isGone}
      />
    </div>
  );
}

interface MetricProps {
  label: string;
  value: string;
  samples: readonly (number | null)[] | undefined;
  top: number;
  width: number;
  isGone: boolean;
}

const Metric = memo(function Metric({ label, value, samples, top, width, isGone }: MetricProps) {
  const { line, area } = sparkline(samples ?? [], width, HEIGHT, top);
  return (
    <div>
      <div className={styles.figure}>
        <span>{label}</span>
        <b>{value}</b>
      </div>
      <svg
        width={width}
        height={HEIGHT}
        viewBox={`0 0 ${width} ${HEIGHT}`}
        aria-hidden="true"
        className={cx(styles.chart, isGone && styles.past)}
      >
        <path d={area} className={styles.area} />
        <path d={line} className={styles.line} />
      </svg>
    </div>
  );
});
