import { shownValue } from '#features/config/model/shown-value.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { changedNames, effective, own, type AnyField, type Config } from '../config-draft.ts';
import styles from './Review.module.css';

/** Consequences of changing one field. */
export interface ChangeNote {
  /** Why the server refuses the change. */
  refused?: string | undefined;
  /** The data that the server copies or moves because of the change. */
  moves?: string | undefined;
  /** Other consequences, such as removed messages. */
  note?: string | undefined;
}

interface ChangeTableProps {
  label: string;
  fields: readonly AnyField[];
  before: Config;
  after: Config;
  notes: Readonly<Record<string, ChangeNote | undefined>>;
}

/** A table with the old value, the new value and the consequences of each changed field. */
export function ChangeTable({ label, fields, before, after, notes }: ChangeTableProps) {
  const names = [...changedNames(fields, before, after)];
  if (names.length === 0) return <p className={styles.fine}>You have not changed anything.</p>;
  return (
    <table className={styles.changes} aria-label={label}>
      <TableHead titles={['Field', 'Current', 'New']} />
      <tbody>
        {names.map((name) => {
          const field = fields.find((field) => field.name === name);
          const { refused, moves, note } = notes[name] ?? {};
          const show = (config: Config) =>
            field ? shownValue(field, effective(field, config)) : (JSON.stringify(own(config, name)) ?? 'none');
          return (
            <tr key={name} className={cx(refused !== undefined && styles.refused)}>
              <th scope="row">
                {field?.label ?? name}
                <code>{name}</code>
              </th>
              <td className="mono">{show(before)}</td>
              <td className="mono">
                <span className={styles.then}>{show(after)}</span>
                {refused !== undefined && (
                  <p className={cx(styles.why, 'text-down')}>
                    <Icon name="error" size={14} label="refused" />
                    {refused}
                  </p>
                )}
                {moves !== undefined && (
                  <p className={styles.why}>
                    <Icon name="arrow" size={14} label="moves data" />
                    {moves}
                  </p>
                )}
                {note !== undefined && (
                  <p className={styles.why}>
                    <Icon name="info" size={14} />
                    {note}
                  </p>
                )}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
