import { withShortIds } from '#basics/text/short-ids.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import { MAX_INDENT, shownProgramOf } from '#broker/observe/trace/model/trace-text.ts';
import { describeTie, nameOfSpan, type Incident, type Span, type Trace } from '#broker/observe/trace/model/trace.ts';
import type { Axis } from '#features/trace/model/axis.ts';
import { barOf } from '#features/trace/model/bars.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { iconOf } from '../calls/call-view.ts';
import { isSpan, keyOf, type TraceRow } from './span-view.ts';
import styles from './Waterfall.module.css';

/** The height of a row, and of the head. */
export const ROW = 28;
const INDENT = 14;

interface WaterfallRowProps {
  id: string;
  row: TraceRow;
  index: number;
  trace: Trace;
  axis: Axis;
  /** The width of the time axis, and the places of its folds, in pixels. */
  width: number;
  folds: { left: number; width: number }[];
  /** A bit for each level at which the line of the tree goes on below. */
  lines: number;
  isSelected: boolean;
  onSelect: (key: string) => void;
}

export function WaterfallRow({
  id,
  row,
  index,
  trace,
  axis,
  width,
  folds,
  lines,
  isSelected,
  onSelect,
}: WaterfallRowProps) {
  const span = isSpan(row) ? row : null;
  const { look, from, to, breaks, length, label } = barOf(row, axis, width, trace.readAt);
  const tie = span?.tie ? describeTie(span.tie) : '';
  return (
    <div
      id={id}
      role="row"
      aria-rowindex={index + 2}
      aria-level={(span?.depth ?? 0) + 1}
      aria-selected={isSelected}
      className={cx(
        styles.row,
        isSelected && styles.selected,
        (span?.kind === 'wait' || (span?.id === 0 && index > 0)) && styles.parted,
        span?.id === trace.focus && span.id > 0 && styles.focus,
      )}
      style={{ transform: `translateY(${index * ROW}px)` }}
      onClick={() => onSelect(keyOf(row))}
    >
      {isSpan(row) ? <SpanName span={row} spans={trace.spans} lines={lines} /> : <IncidentName {...row} />}
      <span role="gridcell" className={styles.tie} title={tie}>
        <span className={cx(span?.tie && span.tie.certainty !== 'known' && styles.guessed)}>{tie}</span>
      </span>
      <span role="gridcell" className={styles.time} title={`${length} ${row.result}`.trim()}>
        <span className={styles.scale}>
          {folds.map((fold) => (
            <i key={fold.left} className={styles.fold} style={fold} />
          ))}
          {look !== null && (
            <i
              className={cx(
                styles.bar,
                styles[look === 'no-leader' ? 'noLeader' : look],
                row.endedAt === null && styles.goesOn,
                span?.isCounted === false && styles.aside,
              )}
              style={{ left: from, width: to - from }}
            />
          )}
          {breaks.map((left) => (
            <i key={left} className={styles.break} style={{ left }} />
          ))}
          <span
            className={cx(styles.label, label.isBefore && styles.before, label.isOver && styles.over)}
            style={
              label.isBefore
                ? { right: width - label.to, maxWidth: label.to }
                : { left: label.from, maxWidth: label.to - label.from }
            }
          >
            {length !== '' && <span className="mono">{length}</span>}
            {row.result !== '' && (
              <span className={cx(styles.result, span && styles[span.level])}>
                {span !== null && (span.level !== 'ok' || span.outcome === 'stored' || span.outcome === 'acked') && (
                  <Icon name={iconOf(span)} size={12} />
                )}
                <bdi>{visibleText(withShortIds(row.result))}</bdi>
              </span>
            )}
          </span>
        </span>
      </span>
    </div>
  );
}

function SpanName({ span, spans, lines }: { span: Span; spans: readonly Span[]; lines: number }) {
  const { id, parent, kind, name, target, tie } = span;
  const depth = Math.min(span.depth, MAX_INDENT);
  const program = shownProgramOf(span, spans);
  const leftOf = (level: number) => ({ left: 20 + level * INDENT });
  return (
    <span
      role="gridcell"
      className={cx(styles.name, (kind === 'wait' || kind === 'absence') && styles.quiet)}
      style={{ paddingLeft: 16 + depth * INDENT }}
      title={nameOfSpan(span)}
    >
      {Array.from(
        { length: depth },
        (_, level) => (lines & (1 << level)) !== 0 && <i key={level} className={styles.line} style={leftOf(level)} />,
      )}
      {parent !== null && (
        <i
          className={cx(styles.elbow, tie !== null && tie.certainty !== 'known' && styles.dashed)}
          style={leftOf(depth - 1)}
        />
      )}
      {spans[id + 1]?.parent === id && depth < MAX_INDENT && <i className={styles.stub} style={leftOf(depth)} />}
      {program !== null && <bdi className="fw-semi">{visibleText(program)} </bdi>}
      {name} <bdi className="mono">{visibleText(withShortIds(target))}</bdi>
    </span>
  );
}

function IncidentName({ kind, title }: Incident) {
  return (
    <span role="gridcell" className={cx(styles.name, kind === 'fault' ? styles.faultName : styles.error)} title={title}>
      <Icon name={kind === 'fault' ? 'bolt' : 'error'} size={12} /> {visibleText(title)}
    </span>
  );
}
