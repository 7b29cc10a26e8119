import { useMemo, useState } from 'react';
import { Button } from '../Button.tsx';
import { cx } from '../cx.ts';
import { counted } from '../figures.ts';
import { diffRows, foldSame, type DiffRow } from './diff-rows.ts';
import styles from './DiffView.module.css';

interface DiffViewProps {
  /** The accessible name of the diff: "Revision 3 against revision 5". */
  label: string;
  before: string;
  after: string;
  /** The titles of the two columns. */
  beforeTitle: string;
  afterTitle: string;
}

/** The most rows that are drawn at once. */
const MAX_ROWS = 2_000;

/**
 * Shows a side-by-side line diff of two texts. Long unchanged parts are collapsed, and the + and − signs have labels
 * for screen readers.
 */
export function DiffView({ label, before, after, beforeTitle, afterTitle }: DiffViewProps) {
  const { rows, exact } = useMemo(() => diffRows(before, after), [before, after]);
  const [whole, setWhole] = useState(false);
  const shown = whole ? rows : foldSame(rows);
  const changes = rows.filter((row) => row.kind !== 'same').length;
  const folded = shown.length < rows.length;
  return (
    <section className="fill-column" aria-label={label}>
      <p className={styles.summary} role="status">
        {changes === 0 ? 'No difference' : `${counted(changes, 'line')} ${changes === 1 ? 'differs' : 'differ'}`}
        {!exact && ', too many to compare line by line'}
        {(folded || whole) && (
          <Button size="sm" variant="quiet" onPress={() => setWhole(!whole)}>
            {whole ? 'Show differences' : 'Show all lines'}
          </Button>
        )}
      </p>
      <div className={styles.scroll} tabIndex={0} role="group" aria-label={`${label}, lines`}>
        <table>
          <colgroup>
            <col className={styles.numbers} />
            <col />
            <col className={styles.numbers} />
            <col />
          </colgroup>
          <thead>
            <tr>
              <th colSpan={2} scope="colgroup">
                {beforeTitle}
              </th>
              <th colSpan={2} scope="colgroup">
                {afterTitle}
              </th>
            </tr>
          </thead>
          <tbody>
            {shown.slice(0, MAX_ROWS).map((row, i) =>
              row.kind === 'folded' ? (
                <tr key={`folded-${row.at}`} className={styles.folded}>
                  <td colSpan={4}>{counted(row.count, 'equal line')}</td>
                </tr>
              ) : (
                <Row key={i} row={row} />
              ),
            )}
          </tbody>
        </table>
        {shown.length > MAX_ROWS && (
          <p className={styles.summary}>{counted(shown.length - MAX_ROWS, 'more row')} not shown</p>
        )}
      </div>
    </section>
  );
}

function Row({ row }: { row: DiffRow }) {
  const beforeSign = row.kind === 'changed' || row.kind === 'removed' ? '−' : '';
  const afterSign = row.kind === 'changed' || row.kind === 'added' ? '+' : '';
  return (
    <tr>
      <td className={styles.number}>{row.before?.number}</td>
      <td className={cx(styles.line, beforeSign !== '' && styles.removed, !row.before && styles.none)}>
        {beforeSign && <span className="visually-hidden">removed </span>}
        {row.before?.text}
      </td>
      <td className={styles.number}>{row.after?.number}</td>
      <td className={cx(styles.line, afterSign !== '' && styles.added, !row.after && styles.none)}>
        {afterSign && <span className="visually-hidden">added </span>}
        {row.after?.text}
      </td>
    </tr>
  );
}
