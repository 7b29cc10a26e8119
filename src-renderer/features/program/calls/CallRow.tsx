import { memo } from 'react';
import { withShortIds } from '#basics/text/short-ids.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import type { Call } from '#broker/observe/call/model/call.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import { callContextMenu } from './call-menu.ts';
import { barOf, iconOf } from './call-view.ts';
import styles from './CallList.module.css';
import { useCalls } from './calls-store.ts';

/** The height of a row, and of the head. */
export const ROW = 28;

interface CallRowProps {
  id: string;
  call: Call;
  /** The row's place among all rows. */
  index: number;
  isSelected: boolean;
}

/** The row of a call. Each page has new objects for all calls, so a row is drawn again only if its call differs. */
export const CallRow = memo(
  ({ id, call, index, isSelected }: CallRowProps) => {
    const { at, program, operation, target, targetNote, durationMs, level } = call;
    return (
      <div
        id={id}
        role="row"
        aria-rowindex={index + 2}
        aria-selected={isSelected}
        className={cx(styles.row, isSelected && styles.selected, call.isFolded && styles.folded)}
        style={{ transform: `translateY(${index * ROW}px)` }}
        onContextMenu={(event) => {
          useCalls.setState({ selected: call.id });
          callContextMenu(call)(event);
        }}
        onClick={() => useCalls.setState({ selected: call.id })}
      >
        <span role="gridcell" className="mono text-3">
          {clockMs(at)}
        </span>
        <span role="gridcell" className={styles.program} title={program}>
          {visibleText(program.replace(/^unnamed .* (?=\d+$)/, 'unnamed '))}
        </span>
        <span role="gridcell">{operation}</span>
        <span role="gridcell" title={`${target} ${targetNote}`.trim()}>
          <bdi className="mono">{visibleText(withShortIds(target))}</bdi>{' '}
          <bdi className="text-3">{visibleText(withShortIds(targetNote))}</bdi>
        </span>
        <span role="gridcell" title={`${call.result} ${call.resultNote}`.trim()}>
          <CallResult call={call} />
        </span>
        <span role="gridcell" className={styles.duration}>
          <span className="mono">{level === 'open' ? '' : length(durationMs)}</span>
          {durationMs !== null && (
            <i className={cx(styles.bar, styles[level])} style={{ width: 2 + 42 * barOf(durationMs) }} />
          )}
          {level === 'open' && <i className={cx(styles.bar, styles.running)} />}
        </span>
      </div>
    );
  },
  (a, b) =>
    a.index === b.index &&
    a.isSelected === b.isSelected &&
    (a.call === b.call || JSON.stringify(a.call) === JSON.stringify(b.call)),
);

/** The result of a call: plain for a success, amber for a warning, red for an error. */
export function CallResult({ call }: { call: Call }) {
  return (
    <>
      <span className={cx(styles.result, styles[call.level])}>
        <Icon name={iconOf(call)} size={12} />
        {call.result}
      </span>{' '}
      <bdi className={call.level === 'ok' ? 'text-3' : 'text-2'}>{visibleText(call.resultNote)}</bdi>
    </>
  );
}
