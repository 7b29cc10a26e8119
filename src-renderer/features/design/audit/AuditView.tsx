import { useMemo } from 'react';
import { auditDesign, type AuditColumn, type AuditRow } from '#features/design/model/audit.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import styles from './AuditView.module.css';

/**
 * A printable page that lists which subjects tolerate message loss and which do not, and whether the streams store them
 * accordingly.
 */
export function AuditView({ model }: { model: DesignModel }) {
  const { design } = model;
  const { critical, tolerant, undeclared } = useMemo(() => auditDesign(design), [design]);
  const wrong = critical.rows.length - critical.fitting + tolerant.rows.length - tolerant.fitting;
  return (
    <div className={styles.area} data-print="">
      <header className={styles.head}>
        <div>
          <h2>Durability audit of {design.name}</h2>
          <p>
            {counted(critical.rows.length, 'subject')} loss-critical, {count(tolerant.rows.length)} loss-tolerant,{' '}
            {count(undeclared.rows.length)} undeclared.{' '}
            {wrong === 0 ? 'All subjects match their class.' : `${counted(wrong, 'subject')} do not match their class.`}
          </p>
        </div>
        <Button icon="file" onPress={() => print()} className={styles.print}>
          Print
        </Button>
      </header>
      <div className={styles.columns}>
        <Column title="Loss-tolerant" icon="tolerant" about="core NATS is enough; no stream needed" column={tolerant} />
        <Column title="Loss-critical" icon="critical" about="a stream must store every message" column={critical} />
      </div>
    </div>
  );
}

interface ColumnProps {
  title: string;
  icon: 'tolerant' | 'critical';
  about: string;
  column: AuditColumn;
}

/** The maximum number of rows that the page lists. The rest are only counted. */
const MAX_SHOWN = 2_000;

function Column({ title, icon, about, column: { rows, rates, bytesPerDay } }: ColumnProps) {
  return (
    <section aria-label={title}>
      <h3>
        <Icon name={icon} size={16} className={styles[icon]} />
        {title}
        <span>{about}</span>
      </h3>
      <table>
        <TableHead titles={['Subject', 'Stored by', 'Per day']} />
        <tbody>
          {rows.slice(0, MAX_SHOWN).map((row) => (
            <tr key={row.subject} className={cx(!row.fits && styles.wrong)}>
              <td>
                <SubjectText subject={row.subject} />
                {row.purpose && <p>{row.purpose}</p>}
              </td>
              <td>
                {!row.fits && <Icon name="error" size={12} label="does not match its class" />}
                {formatStored(row)}
                {row.says && <p>{row.says}</p>}
              </td>
              <td>{row.bytesPerDay === null || row.stored.length === 0 ? '–' : bytes(row.bytesPerDay)}</td>
            </tr>
          ))}
          {rows.length === 0 && (
            <tr>
              <td colSpan={3}>No subjects.</td>
            </tr>
          )}
        </tbody>
        {rows.length > 0 && (
          <tfoot>
            <tr>
              <td colSpan={2}>Planned: {rates}</td>
              <td>{bytesPerDay === 0 ? '–' : bytes(bytesPerDay)}</td>
            </tr>
          </tfoot>
        )}
      </table>
      {rows.length > MAX_SHOWN && <p>{counted(rows.length - MAX_SHOWN, 'more')} not shown.</p>}
    </section>
  );
}

function formatStored({ stored }: AuditRow): string {
  if (stored.length === 0) return 'core only';
  return stored
    .map(({ stream, extent, replicas, storage }) => {
      const notes = [
        `R${replicas}`,
        ...(storage === 'memory' ? ['memory'] : []),
        ...(extent === 'part' ? ['part'] : []),
      ];
      return `${stream} (${notes.join(', ')})`;
    })
    .join(', ');
}
