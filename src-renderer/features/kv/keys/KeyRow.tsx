import { Chip } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { stateLabels } from '../format.ts';
import type { KeyStore } from './key-store.ts';
import type { Child } from './key-tree.ts';
import styles from './KeyPane.module.css';

/** How long a key's row stays marked after the key has changed. */
const MARKED_MS = 3_000;

interface KeyRowProps {
  store: KeyStore;
  row: Child | undefined;
  isFlat: boolean;
  search: string;
  /** The current time, updated a few times a second. */
  now: number;
}

/**
 * The content of one row in the key list. A key shows its name, a mark if it changed recently, and its revision. A
 * branch shows its name and the number of keys in it.
 */
export function KeyRow({ store, row, isFlat, search, now }: KeyRowProps) {
  if (row === undefined) return null;
  const { table, tree } = store;
  if (typeof row !== 'number')
    return (
      <>
        <span className="mono ellipsis text-2">{row.token}</span>
        <span className={cx(styles.end, 'mono')}>
          {count(row.live)}
          {row.live === 0 && row.gone > 0 ? ` + ${count(row.gone)} deleted` : ''}
        </span>
      </>
    );
  const isLive = table.isLive(row);
  const age = table.changedAtOf(row) === 0 ? Infinity : Math.max(0, now - table.changedAtOf(row));
  const name = isFlat ? table.keyOf(row) : tree.nameOf(row);
  return (
    <>
      <span className={cx('mono', 'ellipsis', !isLive && styles.gone)}>{marked(name, search)}</span>
      {!isLive && (
        <Chip kind="plain" icon="trash" className={styles.chip}>
          {stateLabels[table.stateOf(row)]}
        </Chip>
      )}
      {age < MARKED_MS && (
        <span className={styles.changed}>
          <Icon name="live" size={12} />
          {(age / 1_000).toFixed(1)} s
        </span>
      )}
      <span className={cx(styles.end, 'mono')}>rev {count(table.revisionOf(row))}</span>
    </>
  );
}

function marked(name: string, search: string) {
  const at = search === '' ? -1 : name.toLowerCase().indexOf(search.toLowerCase());
  if (at < 0) return name;
  return (
    <>
      {name.slice(0, at)}
      <mark className={styles.found}>{name.slice(at, at + search.length)}</mark>
      {name.slice(at + search.length)}
    </>
  );
}
