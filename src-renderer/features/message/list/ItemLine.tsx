import { memo, type MouseEvent } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { MisfitMark } from '../payload/index.ts';
import { storedClock } from '../stored-time.ts';
import type { ListItem, Mark } from './list-items.ts';
import styles from './MessageList.module.css';
import { SubjectText } from './SubjectText.tsx';

interface ItemLineProps {
  id: string;
  item: ListItem;
  top: number;
  tracks: string;
  columns: number;
  withPreview: boolean;
  rowIndex: number;
  isSelected: boolean;
  onSelect: (seq: number) => void;
  onMenu: (event: MouseEvent, row: { seq: number; subject: string }) => void;
}

/** One line of the message list, absolutely positioned at `top`. */
export const ItemLine = memo(function ItemLine(props: ItemLineProps) {
  const { id, item, top, tracks, rowIndex, isSelected, onSelect } = props;
  const position = { transform: `translateY(${top}px)` };
  if (item.kind === 'mark' || item.kind === 'gap') {
    return (
      <div id={id} role="row" aria-rowindex={rowIndex} className={cx(styles.mark, styles[item.kind])} style={position}>
        <span role="gridcell">
          {item.kind === 'mark' ? <MarkText mark={item.mark} /> : <GapText from={item.from} to={item.to} />}
        </span>
      </div>
    );
  }
  return (
    <div
      id={id}
      role="row"
      aria-rowindex={rowIndex}
      aria-selected={isSelected}
      className={cx(styles.line, isSelected && styles.selected)}
      style={{ ...position, gridTemplateColumns: tracks }}
      onClick={() => onSelect(item.from)}
      onContextMenu={(event) => {
        onSelect(item.from);
        if (item.kind === 'message') props.onMenu(event, item.row);
      }}
    >
      <span role="gridcell">{count(item.from)}</span>
      {item.kind === 'message' ? (
        <>
          <span role="gridcell" className="text-2">
            {storedClock(item.row.time)}
          </span>
          <span role="gridcell" className={styles.subject}>
            <MisfitMark misfit={item.row.misfit} />
            <SubjectText subject={item.row.subject} />
          </span>
          {Array.from({ length: props.columns }, (_, index) => (
            <span key={index} role="gridcell" className="ellipsis">
              {item.row.columns[index] == null ? (
                <span className="text-3">–</span>
              ) : (
                <SafeText text={item.row.columns[index] ?? ''} />
              )}
            </span>
          ))}
          {props.withPreview && (
            <span role="gridcell" className="text-2 ellipsis">
              {item.row.preview === null ? <span className="text-3">bytes</span> : <SafeText text={item.row.preview} />}
            </span>
          )}
          <span role="gridcell" className={cx(styles.number, 'text-2')}>
            {count(item.row.size)}
          </span>
          <span role="gridcell" className={cx(styles.number, 'text-3')}>
            {item.row.headers}
          </span>
        </>
      ) : (
        <span role="gridcell" className={styles.waiting} aria-label="loading" />
      )}
    </div>
  );
});

const markLabels: Record<Mark['at'], string> = {
  delivered: 'delivered up to here',
  acked: 'acked up to here',
  both: 'delivered and acked up to here',
};

function MarkText({ mark }: { mark: Mark }) {
  return (
    <>
      <Icon name="users" size={12} />
      <b>
        <SafeText text={mark.consumer} />
      </b>
      {markLabels[mark.at]}
      {mark.at !== 'acked' && mark.ackPending > 0 && `, ${count(mark.ackPending)} ack pending`}
      <span className={styles.dash} />
    </>
  );
}

function GapText({ from, to }: { from: number; to: number }) {
  return (
    <span className={styles.words}>
      <Icon name="trash" size={12} />
      {counted(to - from + 1, 'sequence')} deleted, {from === to ? count(from) : `${count(from)} to ${count(to)}`}
    </span>
  );
}
