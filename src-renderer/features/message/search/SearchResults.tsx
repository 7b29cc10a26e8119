import type { SearchHit, SearchState } from '#features/message/model/message.ts';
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
  selected: Pick<SearchHit, 'stream' | 'seq'> | null;
  onSelect: (hit: SearchHit) => void;
  onShow: (hit: SearchHit) => void;
}

const columns: Column<SearchHit>[] = [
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

const withStream: Column<SearchHit>[] = [
  {
    id: 'stream',
    title: 'Stream',
    width: 'minmax(110px, 0.7fr)',
    cell: (row) => <SafeText text={row.stream} className="mono ellipsis" />,
  },
  ...columns,
];

const keyOf = ({ stream, seq }: Pick<SearchHit, 'stream' | 'seq'>): string => `${stream} ${seq}`;

/** What a search has found, stream by stream and oldest first. */
export function SearchResults({ state, selected, onSelect, onShow }: SearchResultsProps) {
  const isEverywhere = state.stream === null;
  const withHit = (use: (hit: SearchHit) => void) => (key: string) => {
    const hit = state.rows.find((row) => keyOf(row) === key);
    if (hit) use(hit);
  };
  return (
    <div className={styles.results}>
      <DataTable
        label="Messages found"
        columns={isEverywhere ? withStream : columns}
        rows={state.rows}
        keyOf={keyOf}
        selected={selected && keyOf(selected)}
        onSelect={withHit(onSelect)}
        {...(isEverywhere && { onEnter: withHit(onShow) })}
        sort={{ column: 'found', isDescending: false }}
        onSort={() => {}}
        rowHeight={25}
        rowMenu={({ stream, seq, subject }) =>
          isEverywhere ? undefined : messageContextMenu({ stream, seq, subject })
        }
        rowActions={(row) => (
          <Button size="sm" variant="quiet" onPress={() => onShow(row)}>
            {isEverywhere ? 'Show' : 'Show in stream'}
          </Button>
        )}
        empty={<p className={cx(styles.note, styles.caption)}>{emptyText(state)}</p>}
      />
    </div>
  );
}

function emptyText({ at, stream, skipped, remarks }: SearchState): string {
  if (at !== 'done') return 'No messages found yet.';
  if (skipped.length + remarks.length > 0) return 'Nothing was found in what Jetlab searched.';
  return stream === null ? 'No message has this text.' : 'No message matches all conditions.';
}
