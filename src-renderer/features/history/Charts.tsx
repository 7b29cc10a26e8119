import { useMemo } from 'react';
import type { TimelineEvent } from '#features/event/model/event.ts';
import type { Asset } from '#features/history/model/asset.ts';
import { FIGURES, formatFigure } from '#features/history/model/figures.ts';
import type { Span } from '#features/history/model/stretches.ts';
import { EventStrip, xOf } from '#renderer/features/timeline/index.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { clock, dateAndClock } from '#renderer/ui/times.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import styles from './Charts.module.css';
import { concerns } from './concerns.ts';
import { curveOf } from './curve.ts';
import { useMomentKeys, useMomentPointer } from './use-moment.ts';

interface ChartsProps {
  asset: Asset & { id: string };
  span: Span;
  now: number;
  /** The moment whose values are shown; `null` for the newest. */
  moment: number | null;
  onMoment: (moment: number | null) => void;
}

/** The height of a chart's SVG `viewBox`. */
const HEIGHT = 100;
/** The horizontal distance between data points in pixels. It is small enough that the curve looks smooth. */
const STEP = 3;

/**
 * Charts the metrics and the events of a stream, consumer or node on one time axis. The user picks a time with the
 * pointer or the arrow keys to see the values at that time.
 */
export function Charts({ asset, span, now, moment, onMoment }: ChartsProps) {
  const [ref, { width }] = useSize<HTMLDivElement>();
  const steps = Math.min(1_000, Math.max(1, Math.round(width / STEP)));
  const { answer, error } = useAnswer('history.series', width === 0 ? undefined : { thing: asset.id, ...span, steps });
  const isWanted = useMemo(() => (event: TimelineEvent) => concerns(event, asset), [asset]);
  const { marked, ...pointer } = useMomentPointer(span, width, onMoment);
  const onKeyDown = useMomentKeys({ span, now, moment, onMoment });
  const charts = FIGURES[asset.kind].map((figure, i) => {
    const values = answer?.figures[i] ?? [];
    const index = answer && moment !== null ? Math.floor((moment - answer.from) / answer.stepMs) : -1;
    const value = moment === null ? values.findLast((value) => value !== null) : values[index];
    return {
      figure,
      words: formatFigure(figure, value ?? null),
      curve: curveOf(figure, values, { width, height: HEIGHT }),
    };
  });
  const shown = moment ?? span.to;
  const x = moment === null ? -1_000 : xOf(span, moment, width);
  return (
    <section className={styles.charts} aria-label={`History of ${asset.label}`}>
      <div className={styles.names}>
        <div className={styles.lanes}>
          <h2 className="mono ellipsis">{asset.label}</h2>
          {(currentTarget() === null ? ['Actions', 'Elections', 'Advisories'] : ['Events: only of the lab']).map(
            (lane) => (
              <span key={lane}>{lane}</span>
            ),
          )}
        </div>
        {charts.map(({ figure, words }) => (
          <div key={figure.id} className={styles.name}>
            <span className="text-2">{figure.label}</span>
            <strong className="mono">{words}</strong>
          </div>
        ))}
      </div>
      <div
        ref={ref}
        className={styles.plots}
        role="slider"
        tabIndex={0}
        aria-label="Moment"
        aria-valuemin={span.from}
        aria-valuemax={span.to}
        aria-valuenow={shown}
        aria-valuetext={`${dateAndClock(shown)}: ${charts.map(({ figure, words }) => `${figure.label} ${words}`).join(', ')}`}
        onKeyDown={onKeyDown}
        {...pointer}
      >
        {width > 0 && <EventStrip window={span} width={width} clear={x} isWanted={isWanted} />}
        {charts.map(({ figure, curve }) => (
          <div key={figure.id} className={styles.plot}>
            <svg viewBox={`0 0 ${width} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
              <path d={curve.area} className={styles.area} />
              <path d={curve.line} className={styles.line} />
            </svg>
            {curve.high !== null && <span className={styles.high}>{formatFigure(figure, curve.high)}</span>}
            {curve.low !== curve.high && <span className={styles.low}>{formatFigure(figure, curve.low)}</span>}
          </div>
        ))}
        {marked && <span className={styles.marked} style={marked} />}
        {moment !== null && (
          <span className={styles.moment} style={{ left: x }}>
            <b style={{ transform: `translateX(${Math.min(Math.max(-30, -x), width - x - 60)}px)` }}>{clock(moment)}</b>
          </span>
        )}
        {answer && charts.every(({ curve }) => curve.high === null) && (
          <p className={styles.none}>Jetlab has no data of this time.</p>
        )}
        {error && (
          <div className={styles.none}>
            <ErrorNote error={error} />
          </div>
        )}
      </div>
    </section>
  );
}
