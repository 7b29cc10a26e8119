import { useDeferredValue, useState } from 'react';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { subjectContextMenu } from '#renderer/features/message/index.ts';
import { useFreshAnswer } from '#renderer/host/index.ts';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import styles from './SubjectCounts.module.css';

const SHOWN = 12;
const QUIET_MS = 150;

/** The subjects with the most messages, optionally filtered. */
export function SubjectCounts({ stream }: { stream: StreamSummary }) {
  const [typed, setTyped] = useState('');
  const filter = useDeferredValue(typed.trim()) || '>';
  const asked = { name: stream.name, filter, limit: SHOWN };
  const { answer: counts, error } = useFreshAnswer(
    'stream.subjects',
    asked,
    `${stream.created} ${stream.last_seq} ${stream.messages}`,
    QUIET_MS,
  );
  const max = counts?.subjects[0]?.messages ?? 0;
  return (
    <Panel title="Subjects with the most messages" end={counts && counted(counts.total, 'subject')}>
      <Input
        size="sm"
        mono
        type="search"
        icon="filter"
        aria-label="Filter by subject"
        placeholder="all subjects"
        value={typed}
        onChange={setTyped}
      />
      {error && <ErrorNote error={error} />}
      {!error && counts?.subjects.length === 0 && (
        <p className={styles.none}>The stream has no messages on a matching subject.</p>
      )}
      {!error && (
        <ul className={styles.list}>
          {counts?.subjects.map(({ subject, messages }) => (
            <li key={subject} onContextMenu={subjectContextMenu(subject)}>
              <span className="ellipsis mono">
                <CopyValue value={subject} label="subject" />
              </span>
              <span className={styles.bar} aria-hidden="true">
                <i style={{ transform: `scaleX(${max > 0 ? messages / max : 0})` }} />
              </span>
              <span className="mono">{count(messages)}</span>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}
