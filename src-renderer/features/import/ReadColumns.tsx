import {
  COLUMN_USE_IDS,
  COLUMN_USES,
  columnKey,
  type ColumnUse,
  type ReadColumn,
} from '#features/import/model/formats/table/column-uses.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './ReadColumns.module.css';

interface ReadColumnsProps {
  columns: readonly ReadColumn[];
  onChange: (title: string, use: ColumnUse) => void;
}

const OPTIONS = COLUMN_USE_IDS.map((id) => ({ id, label: COLUMN_USES[id] }));

/**
 * Shows how the import interprets each column of an imported table, with a sample cell. The user can choose another
 * meaning for a column.
 */
export function ReadColumns({ columns, onChange }: ReadColumnsProps) {
  // Show each column title once, because several tables of a page can have the same columns.
  const unique = [
    ...new Map(
      columns.filter((column) => column.title !== '').map((column) => [columnKey(column.title), column]),
    ).values(),
  ];
  if (unique.length === 0) return null;
  return (
    <section aria-label="Columns of the table" className="stack">
      <h3 className="fs-13">Columns of the table</h3>
      <ul className={styles.columns}>
        {unique.map(({ title, use, sample }) => (
          <li key={columnKey(title)}>
            <SafeText className="fs-12" text={title} />
            <Select
              label={`${title} has`}
              size="sm"
              options={OPTIONS}
              value={use}
              onChange={(chosen) => onChange(title, chosen)}
            />
            <span className="mono text-3 fs-12" title={sample}>
              <SafeText text={sample === '' ? '(empty)' : sample} />
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}
