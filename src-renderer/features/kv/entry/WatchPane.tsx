import { useVirtualizer } from '@tanstack/react-virtual';
import { useRef } from 'react';
import { subjectMatches } from '#basics/subject/subject.ts';
import { useNow } from '#renderer/state/now.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { clockMs } from '#renderer/ui/times.ts';
import { operationLabels } from '../format.ts';
import type { KeyStore } from '../keys/key-store.ts';
import styles from './WatchPane.module.css';

interface WatchPaneProps {
  store: KeyStore;
  /** The filter of the key list. Only keys that match it are watched. */
  pattern: string;
  /** The key in the editor. */
  selected: string | null;
  scope: string;
  onScope: (scope: string) => void;
  onOpen: (key: string) => void;
}

/** In px: the height of a log line, which must match the style sheet, and the padding above the first line. */
const LINE = 20;
const PADDING = 8;

/** A live log of changes in the bucket, a branch or one key, newest first. */
export function WatchPane({ store, pattern, selected, scope, onScope, onOpen }: WatchPaneProps) {
  const now = useNow(500);
  const rate = store.rate(now);
  const lines = store.log.filter(({ key }) => scope === '>' || subjectMatches(key, scope));
  const log = useRef<HTMLOListElement>(null);
  // Render only the lines in view, because at thousands of changes a second each update replaces all lines.
  const virtual = useVirtualizer({
    count: lines.length,
    getScrollElement: () => log.current,
    estimateSize: () => LINE,
    paddingStart: PADDING,
    overscan: 5,
  });
  const inView = virtual.getVirtualItems();
  const before = inView[0]?.index ?? 0;
  const after = lines.length - before - inView.length;
  return (
    <section className={styles.pane} aria-label="Watch" data-changes={store.changes} data-arrived={store.arrived}>
      <header className={styles.head}>
        <Icon name="eye" size={14} />
        <h3>Watch</h3>
        <Select
          label="Watched keys"
          size="sm"
          mono
          options={scopesOf(selected, pattern)}
          value={scope}
          onChange={onScope}
          className={styles.scope}
        />
        <span className="grow" />
        <span className={styles.rate}>{rate >= 10 ? count(Math.round(rate)) : rate.toFixed(1)} updates/s</span>
        <IconButton
          icon={store.isPaused ? 'play' : 'pause'}
          label={store.isPaused ? 'Resume' : 'Pause'}
          size="sm"
          onPress={() => store.pause(!store.isPaused)}
        />
      </header>
      {store.isPaused && (
        <p className={styles.paused} role="status">
          Paused. The log has skipped {counted(store.missedByPause, 'change')}.
        </p>
      )}
      {store.lost > 0 && (
        <p className={styles.paused}>{counted(store.lost, 'change')} did not arrive in this window.</p>
      )}
      <ol ref={log} className={styles.log} tabIndex={0} aria-label="Changes, newest first">
        {before > 0 && <li aria-hidden="true" style={{ height: before * LINE }} />}
        {lines.slice(before, before + inView.length).map((line) => (
          <li key={`${line.revision} ${line.key}`}>
            <button type="button" tabIndex={-1} onClick={() => onOpen(line.key)}>
              <span>{clockMs(line.time)}</span>
              <span className={cx(line.operation !== 'put' && 'text-down')}>
                {operationLabels[line.operation].toLowerCase()}
              </span>
              <span>{count(line.revision)}</span>
              <span className={cx('ellipsis', styles.tail)} title={line.key}>
                <bdi>{line.key}</bdi>
              </span>
            </button>
          </li>
        ))}
        {after > 0 && <li aria-hidden="true" style={{ height: after * LINE }} />}
        {lines.length === 0 && (
          <li className={styles.none}>
            {store.changes === 0
              ? 'No changes since you opened the bucket.'
              : `The last ${count(store.log.length)} changes include none of ${scope}.`}
          </li>
        )}
      </ol>
    </section>
  );
}

/** Returns the choices of what to watch: the whole bucket, each prefix of the selected key, and the key itself. */
function scopesOf(selected: string | null, pattern: string) {
  const tokens = selected?.split('.') ?? [];
  const levels = tokens.slice(0, -1).map((_, i) => `${tokens.slice(0, i + 1).join('.')}.>`);
  return [
    { id: '>', label: pattern === '>' ? 'bucket' : pattern },
    ...levels.map((level) => ({ id: level, label: level })),
    ...(selected === null ? [] : [{ id: selected, label: selected }]),
  ];
}
