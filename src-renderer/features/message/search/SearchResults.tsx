import type { MessageRow, SearchState } from '#features/message/model/message.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { DataTable, type Column } from '#renderer/ui/DataTable.tsx';
import { count } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { SubjectText } from '../list/SubjectText.tsx';
import { messageContextMenu } from '../message-menu.ts';
import styles from '../messages.module.css';
import { storedClock } from '../stored-time.ts';

interface SearchResultsProps {
  state: SearchState;
  selected: number | null;
  onSelect: (seq: number) => void;
  onShow: (seq: number) => void;
}

const columns: Column<MessageRow>[] = [
  { id: 'seq', title: 'Seq', width: '96px', cell: (row) => <span className="mono">{count(row.seq)}</span> },
  {
    id: 'time',
    title: 'Stored at',
    width: '112px',
    cell: (row) => <span className="mono">{storedClock(row.time)}</span>,
  },
  {
    id: 'subject',
    title: 'Subject',
    width: 'minmax(110px, 1fr)',
    cell: (row) => (
      <span className="mono ellipsis">
        <SubjectText subject={row.subject} />
      </span>
    ),
  },
  {
    id: 'payload',
    title: 'Payload',
    width: 'minmax(110px, 1.4fr)',
    cell: (row) => (
      <span className="mono ellipsis">{row.preview === null ? 'bytes' : <SafeText text={row.preview} />}</span>
    ),
  },
];

/** What a search has found, oldest first. */
export function SearchResults({ state, selected, onSelect, onShow }: SearchResultsProps) {
  return (
    <div className={styles.results}>
      <DataTable
        label="Messages found"
        columns={columns}
        rows={state.rows}
        keyOf={(row) => String(row.seq)}
        selected={selected === null ? null : String(selected)}
        onSelect={(key) => onSelect(Number(key))}
        sort={{ column: 'found', isDescending: false }}
        onSort={() => {}}
        rowHeight={25}
        rowMenu={({ seq, subject }) => messageContextMenu({ stream: state.stream, seq, subject })}
        rowActions={(row) => (
          <Button size="sm" variant="quiet" onPress={() => onShow(row.seq)}>
            Show in stream
          </Button>
        )}
        empty={
          <p className={cx(styles.note, styles.caption)}>
            {state.at === 'running' ? 'No messages found yet.' : 'No message matches all conditions.'}
          </p>
        }
      />
    </div>
  );
}
