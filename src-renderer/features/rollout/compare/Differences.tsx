import type { OutputOf } from '#features/contracts.ts';
import { valueText } from '#features/design/model/compare/value-text.ts';
import { Chip, type ChipKind } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import styles from './CompareView.module.css';

interface DifferencesProps {
  differences: readonly Difference[];
  removing: ReadonlySet<string>;
  onRemove: (key: string, isTicked: boolean) => void;
}

const ORDER: Difference['state'][] = ['differs', 'plan-only', 'live-only', 'silent', 'same'];
const chips: Partial<Record<Difference['state'], ChipKind>> = { differs: 'late', silent: 'down' };

/**
 * Lists the differences between the design and the cluster, field by field. The user can mark streams and other items
 * that exist only in the cluster for deletion.
 */
export function Differences({ differences, removing, onRemove }: DifferencesProps) {
  const rows = differences.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
  const same = rows.filter((row) => row.state === 'same');
  const shown = rows.filter((row) => row.state !== 'same');
  const none = rows.some((row) => row.skipped) ? 'No differences in what was compared' : 'No differences';
  return (
    <section className={styles.block} aria-label="Differences">
      <header className={styles.head}>
        <h2>{shown.length === 0 ? none : counted(shown.length, 'difference')}</h2>
        <span className={cx(styles.end, styles.quiet)}>{same.length > 0 && `${same.length} without differences`}</span>
      </header>
      {shown.length > 0 && (
        <table className={styles.table}>
          <TableHead titles={['Type', 'State', 'Field', 'Plan', 'Cluster']} />
          <tbody>
            {shown.map((row) => (
              <DifferenceRows
                key={toRemove(row)}
                row={row}
                isTicked={removing.has(toRemove(row))}
                onRemove={onRemove}
              />
            ))}
          </tbody>
        </table>
      )}
      {rows
        .filter((row) => row.skipped !== undefined)
        .map((row) => (
          <p key={toRemove(row)} className={styles.quiet}>
            {kindLabels[row.kind]} {row.name} was compared without {row.skipped}.
          </p>
        ))}
    </section>
  );
}

interface RowsProps {
  row: Difference;
  isTicked: boolean;
  onRemove: DifferencesProps['onRemove'];
}

function DifferenceRows({ row, isTicked, onRemove }: RowsProps) {
  const fields = row.fields.length === 0 ? [null] : row.fields;
  return fields.map((field, i) => (
    <tr key={field?.field ?? 'whole'}>
      {i === 0 && (
        <th scope="row" rowSpan={fields.length}>
          {kindLabels[row.kind]} <span className="mono">{row.name}</span>
        </th>
      )}
      {i === 0 && (
        <td rowSpan={fields.length}>
          {row.state === 'live-only' &&
          (row.kind === 'stream' || row.kind === 'consumer' || row.kind === 'mapping' || row.kind === 'role') ? (
            <label className={styles.tick}>
              <input
                type="checkbox"
                checked={isTicked}
                onChange={(event) => onRemove(toRemove(row), event.target.checked)}
              />
              Delete from the cluster
            </label>
          ) : (
            <Chip kind={chips[row.state] ?? 'outline'} {...(chips[row.state] ? {} : { icon: null })}>
              {stateLabels[row.state]}
            </Chip>
          )}
        </td>
      )}
      <td className="mono">{field?.field}</td>
      <td className={cx('mono', styles.value)}>
        {field && valueText(field.field, field.plan)}
        {field?.refused && <p className={styles.refused}>{field.refused}</p>}
        {field?.loses && <p className={styles.loses}>{field.loses}</p>}
      </td>
      <td className={cx('mono', styles.value)}>{field && valueText(field.field, field.live)}</td>
    </tr>
  ));
}

type Difference = OutputOf<'design.compare'>['differences'][number];

const kindLabels: Record<Difference['kind'], string> = {
  stream: 'Stream',
  consumer: 'Consumer',
  mapping: 'Mapping',
  role: 'Role',
};

const stateLabels: Record<Difference['state'], string> = {
  'plan-only': 'Only in the plan',
  'live-only': 'Only in the cluster',
  differs: 'Differs',
  same: 'Same',
  silent: 'No answer',
};

/** Returns the key by which an item of the cluster is marked for deletion. */
function toRemove({ kind, name }: Pick<Difference, 'kind' | 'name'>): string {
  return `${kind}:${name}`;
}
