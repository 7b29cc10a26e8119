import { useDeferredValue, useState } from 'react';
import type { LiveStatus } from '#features/message/model/live.ts';
import { count } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { subjectContextMenu } from '../../subject-menu.ts';
import styles from './tabs.module.css';

/** The tab that lists each subject's rate in messages per second, busiest subject first. */
export function SubjectsTab({ status }: { status: LiveStatus }) {
  const [filter, setFilter] = useState('');
  const wanted = useDeferredValue(filter.toLowerCase());
  const { top, distinct, untold } = status.subjects;
  const rows = top.filter(({ subject }) => subject.toLowerCase().includes(wanted));
  const max = Math.max(1, ...top.map((item) => item.perSecond));
  return (
    <Section>
      <Input
        type="search"
        icon="filter"
        aria-label="Filter subjects"
        placeholder="Subject"
        value={filter}
        onChange={setFilter}
      />
      <table className={styles.table}>
        <caption className="visually-hidden">Subjects by rate</caption>
        <TableHead titles={['Subject', 'msg/s', 'Total']} />
        <tbody>
          {rows.map((row) => (
            <tr key={row.subject} tabIndex={0} onContextMenu={subjectContextMenu(row.subject)}>
              <th scope="row" title={row.subject}>
                {row.subject}
                <i className={styles.bar} style={{ width: `${(row.perSecond / max) * 100}%` }} />
              </th>
              <td>{count(Math.round(row.perSecond))}</td>
              <td>{count(row.received)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles.foot}>
        {distinct > top.length
          ? `The busiest ${count(top.length)} of ${count(distinct)} subjects.`
          : `${count(distinct)} ${distinct === 1 ? 'subject' : 'subjects'}.`}
        {untold > 0 && ` ${count(untold)} more messages are on subjects that Jetlab does not count one by one.`}
      </p>
    </Section>
  );
}
