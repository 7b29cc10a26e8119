import { memo } from 'react';
import type { Call } from '#domain/call/call.ts';
import { visibleText } from '#domain/text/visible-text.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import { barOf, iconOf, withShortIds } from './call-view.ts';
import styles from './CallList.module.css';

/** The cells of a call's row. Each page has new objects for all calls, so they are drawn again only if they differ. */
export const CallCells = memo(
  ({ call }: { call: Call }) => {
    const { at, program, operation, target, targetNote, durationMs, level } = call;
    return (
      <>
        <span role="gridcell" className="mono text-3">
          {clockMs(at)}
        </span>
        <span role="gridcell" className={styles.program} title={program}>
          {visibleText(program)}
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
      </>
    );
  },
  (a, b) => JSON.stringify(a.call) === JSON.stringify(b.call),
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
