import { memo, type ReactNode } from 'react';
import { Chip } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './DesignMap.module.css';
import { LaneBars } from './LaneBars.tsx';
import {
  capturedLabels,
  declaredLabels,
  heatOf,
  rateWidth,
  describeRow,
  type Lane,
  type RowFacts,
} from './map-facts.ts';
import { tokenWidth, type MapLayout, type Placed } from './map-layout.ts';
import type { MapMeasures } from './map-measures.ts';

interface MapRowProps {
  at: Placed;
  layout: MapLayout;
  lanes: readonly Lane[];
  measures: MapMeasures;
  rowHeight: number;
  /** The vertical centre of the token's box, in pixels from the top of the first row. */
  middle: number;
  facts: RowFacts | undefined;
  above: RowFacts | undefined;
  below: RowFacts | undefined;
  type: string | null;
  isSelected: boolean;
  isAlso: boolean;
  isOn: boolean;
  isFound: boolean;
  isTabStop: boolean;
  showsRate: boolean;
  field: ReactNode;
}

/**
 * Draws one token of the subject map. If a subject ends at this token, it also draws that subject's row with its
 * durability, streams and consumers.
 */
export const MapRow = memo(function MapRow(props: MapRowProps) {
  const { at, layout, measures, rowHeight, middle, facts, type, isSelected } = props;
  const left = layout.columns[at.node.depth] ?? 0;
  const width = tokenWidth(at.node.token.text, at.isFolded);
  const top = at.hasRow ? at.firstRow * rowHeight : middle - 12;
  const boxTop = at.hasRow ? (rowHeight - 24) / 2 - 0.5 : 0;
  const hasType = type !== null && at.rowCount > 1 && rowHeight >= 26 && !at.hasRow;
  const name = facts
    ? describeRow(
        at.isFolded ? `${at.node.path}, ${count(at.node.count)} subjects hidden` : at.node.path,
        facts,
        props.lanes,
      )
    : `${at.node.path}, ${count(at.node.count)} ${at.node.count === 1 ? 'subject' : 'subjects'}`;
  return (
    <div
      role="row"
      data-path={at.node.path}
      data-index={at.index}
      aria-rowindex={at.index + 2}
      aria-level={at.node.depth + 1}
      aria-label={name}
      aria-selected={isSelected || props.isAlso}
      {...(at.childCount > 0 ? { 'aria-expanded': !at.isFolded } : {})}
      tabIndex={props.isTabStop ? 0 : -1}
      className={cx(styles.row, at.hasRow && styles.band, (isSelected || props.isAlso) && styles.selected)}
      style={
        at.hasRow
          ? { transform: `translateY(${top}px)`, height: rowHeight }
          : { transform: `translate(${left}px, ${top}px)`, width, height: 24 }
      }
    >
      {at.hasRow && <span className={styles.fill} role="presentation" style={{ left: measures.declared - 6 }} />}
      <span
        role="gridcell"
        className={styles.tokenCell}
        style={at.hasRow ? { left, top: boxTop } : { left: 0, top: 0 }}
      >
        {props.field ?? (
          <span
            draggable
            className={cx(
              styles.token,
              type !== null && styles.placeholder,
              props.isOn && styles.on,
              isSelected && styles.chosen,
              props.isFound && styles.found,
            )}
            style={{ width }}
            title={at.node.token.text}
          >
            <span>{at.node.token.text}</span>
            {at.isFolded && (
              <b data-fold="" title={`Show ${count(at.node.count)} subjects`}>
                +{short(at.node.count)}
              </b>
            )}
          </span>
        )}
        {hasType && <span className={styles.type}>{type}</span>}
      </span>
      {facts && (
        <>
          <span role="gridcell" className={styles.cell} style={{ left: measures.declared }}>
            {facts.declared && <Declared kind={facts.declared} />}
          </span>
          <span role="gridcell" className={styles.cell} style={{ left: measures.captured }}>
            <Captured facts={facts} />
          </span>
          <span role="gridcell" className={cx(styles.cell, styles.lanes)} style={{ left: measures.lanes }}>
            <LaneBars
              facts={facts}
              above={props.above}
              below={props.below}
              lanes={props.lanes}
              laneWidth={measures.lane}
              rowHeight={rowHeight}
            />
          </span>
          <span
            role="gridcell"
            className={cx(styles.cell, styles.consumers)}
            style={{ left: measures.consumers, width: measures.rate - measures.consumers - 4 }}
          >
            <Consumers names={facts.consumers} width={measures.rate - measures.consumers - 4} />
          </span>
          {props.showsRate && (
            <span role="gridcell" className={styles.cell} style={{ left: measures.rate }}>
              <Rate rate={facts.rate} />
            </span>
          )}
        </>
      )}
    </div>
  );
});

function Declared({ kind }: { kind: NonNullable<RowFacts['declared']> }) {
  return (
    <span className={cx(styles.word, kind !== 'mixed' && styles[kind])}>
      <Icon name={kind === 'mixed' ? 'more' : kind} size={14} />
      {declaredLabels[kind]}
    </span>
  );
}

function Captured({ facts }: { facts: RowFacts }) {
  const word = capturedLabels[facts.captured];
  if (facts.verdict !== 'fits') {
    return (
      <Chip kind={facts.verdict} icon={facts.verdict === 'down' ? 'error' : 'warn'}>
        {word}
      </Chip>
    );
  }
  return (
    <span className={cx(styles.word, 'text-2')}>
      <Icon name={facts.captured === 'core' ? 'live' : 'streams'} size={14} />
      {word}
    </span>
  );
}

/** Shows as many consumer names as fit, then the number of the rest. */
function Consumers({ names, width }: { names: readonly string[]; width: number }) {
  if (names.length === 0) return <span className={styles.none}>none</span>;
  let used = 0;
  let shown = 0;
  for (const name of names) {
    used += name.length * 6.6 + 18;
    if (shown > 0 && used > width - 24) break;
    shown++;
  }
  return (
    <>
      {names.slice(0, shown).map((name) => (
        <Chip key={name} kind="plain" icon={null} className="fw-regular">
          {name}
        </Chip>
      ))}
      {shown < names.length && (
        <span className={styles.more} title={names.slice(shown).join(', ')}>
          +{names.length - shown}
        </span>
      )}
    </>
  );
}

function Rate({ rate }: { rate: number | null }) {
  if (rate === null) return <span className={styles.none}>–</span>;
  return (
    <span className={styles.rate}>
      <span style={{ width: rateWidth(rate), background: `var(--heat-${heatOf(rate)})` }} />
      {rate > 0 && rate < 10 ? rate.toFixed(rate < 1 ? 1 : 0) : count(Math.round(rate))}
    </span>
  );
}

function short(value: number): string {
  return value < 1_000
    ? String(value)
    : value < 10_000
      ? `${(value / 1_000).toFixed(1)}k`
      : `${Math.round(value / 1_000)}k`;
}
