import type { KvComparison, KvDifference } from '#features/kv/model/kv-compare.ts';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import styles from '../bulk/bulk.module.css';
import { takeField, takeKey, type Taken } from './taken.ts';

interface DifferenceTableProps {
  found: KvComparison;
  taken: Taken;
  onTaken: (taken: Taken) => void;
}

/** Lists the keys whose values differ. The user chooses which keys, or which fields of a JSON value, to copy. */
export function DifferenceTable({ found: { counts, differences, remarks }, taken, onTaken }: DifferenceTableProps) {
  const all = counts.differs + counts.onlyHere + counts.onlyThere;
  const isAll = differences.length > 0 && differences.every(({ key }) => taken.get(key) === 'whole');
  return (
    <section aria-label="Differences">
      <p className={styles.counts} role="status">
        <span>
          <b>{count(all)}</b> {all === 1 ? 'difference' : 'differences'}
        </span>
        <span>
          <b>{count(counts.same)}</b> the same
        </span>
        {all > differences.length && <span>The first {counted(differences.length, 'key')} are shown</span>}
      </p>
      {remarks.map((remark) => (
        <p key={remark} className="text-3 fs-11">
          {remark}
        </p>
      ))}
      {differences.length > 0 && (
        <div className={cx(styles.table, styles.tall)} tabIndex={0} role="group" aria-label="Keys that differ">
          <table>
            <TableHead titles={['Take from the other side', 'Here', 'There']} />
            <tbody>
              {differences.map((row) => (
                <Rows key={row.key} row={row} taken={taken} onTaken={onTaken} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {differences.length > 1 && (
        <Checkbox
          isOn={isAll}
          onChange={(isOn) => onTaken(new Map(isOn ? differences.map(({ key }) => [key, 'whole' as const]) : []))}
        >
          Take all that are shown. Keys that are only here are then deleted.
        </Checkbox>
      )}
    </section>
  );
}

function Rows({ row, taken, onTaken }: { row: KvDifference; taken: Taken; onTaken: (taken: Taken) => void }) {
  const { key, state, here, there, fields } = row;
  const chosen = taken.get(key);
  const missing = <span className="text-3">no such key</span>;
  return (
    <>
      <tr>
        <td>
          <Checkbox isOn={chosen === 'whole'} onChange={(isOn) => onTaken(takeKey(taken, key, isOn))}>
            <span className="mono">{key}</span>
            {state === 'only-here' && <span className="text-late">delete</span>}
          </Checkbox>
        </td>
        {fields.length === 0 && (
          <>
            <td className="mono">{state === 'only-there' ? missing : (here ?? 'bytes')}</td>
            <td className="mono">{state === 'only-here' ? missing : (there ?? 'bytes')}</td>
          </>
        )}
      </tr>
      {fields.map((field) => (
        <tr key={field.path}>
          <td className={styles.field} aria-label={`${field.path} of ${key}`}>
            <Checkbox
              isOn={chosen === 'whole' || chosen?.has(field.path) === true}
              onChange={(isOn) => onTaken(takeField(taken, row, field.path, isOn))}
            >
              <span className="mono">{field.path}</span>
            </Checkbox>
          </td>
          <td className="mono">{field.here ?? missing}</td>
          <td className="mono">{field.there ?? missing}</td>
        </tr>
      ))}
    </>
  );
}
