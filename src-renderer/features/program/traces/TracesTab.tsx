import { useDeferredValue, useState } from 'react';
import { withShortIds } from '#basics/text/short-ids.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import type { ListedTrace, TraceList } from '#broker/observe/trace/model/trace.ts';
import { LiveTabs } from '#renderer/features/message/live/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { tracePath } from '#renderer/state/paths.ts';
import { currentTarget, navigate } from '#renderer/state/route.ts';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { clockMs, length } from '#renderer/ui/times.ts';
import { iconOf } from '../calls/call-view.ts';
import { useTraces } from './traces-store.ts';
import styles from './TraceView.module.css';

type Row = ListedTrace & { rank: number };

const COLUMNS: Column<Row>[] = [
  {
    id: 'rank',
    title: 'Result',
    width: '104px',
    compare: (a, b) => a.rank - b.rank,
    cell: (row) => <Result {...row} />,
  },
  {
    id: 'at',
    title: 'Began',
    width: '112px',
    compare: (a, b) => a.at - b.at,
    cell: ({ at }) => <span className="mono text-3">{clockMs(at)}</span>,
  },
  {
    id: 'title',
    title: 'Message',
    width: 'minmax(120px, 1fr)',
    compare: (a, b) => a.title.localeCompare(b.title, 'en', { numeric: true }),
    cell: ({ title, subject }) => (
      <bdi className="mono ellipsis" title={subject}>
        {visibleText(withShortIds(title))}
      </bdi>
    ),
  },
  {
    id: 'program',
    title: 'From',
    width: 'minmax(72px, 0.6fr)',
    compare: (a, b) => (a.program ?? '').localeCompare(b.program ?? ''),
    cell: ({ program }) => <bdi className="fw-semi ellipsis">{visibleText(program ?? '')}</bdi>,
  },
  {
    id: 'sentence',
    title: 'What happened',
    width: 'minmax(200px, 4fr)',
    compare: (a, b) => a.sentence.localeCompare(b.sentence),
    cell: ({ sentence }) => (
      <bdi className="ellipsis" title={sentence}>
        {visibleText(withShortIds(sentence))}
      </bdi>
    ),
  },
  figureColumn('spans', 'Spans', '68px', ({ spans }) => spans),
  figureColumn('total', 'End to end', '104px', ({ totalMs }) => totalMs, length),
];

/** The recent traces, failed and slow ones first, or those that a search finds. */
export function TracesTab() {
  const isLab = currentTarget() === null;
  const typed = useTraces((state) => state.search);
  const search = useDeferredValue(typed).trim().slice(0, 200);
  const value = useTopic(isLab ? 'traces.listed' : null, search === '' ? {} : { search });
  // The last list stays until the next has come, so that rows do not flicker while the user types.
  const [last, setLast] = useState(value);
  if (value !== undefined && value !== last) setLast(value);
  const refusal = isLab ? (last && 'message' in last ? last : null) : OTHER_SERVERS;
  return (
    <div className="fill-column">
      <ScreenBar title="Live">
        <LiveTabs current="traces" />
      </ScreenBar>
      {refusal === null ? (
        <Traces list={last && 'traces' in last ? last : null} typed={typed} />
      ) : (
        <div className="fill-column padded">
          <EmptyState icon="trace" title={refusal.message}>
            {refusal.help}
          </EmptyState>
        </div>
      )}
    </div>
  );
}

const OTHER_SERVERS = {
  message: 'Jetlab cannot trace messages of this cluster',
  help: 'Its programs do not connect through Jetlab. Run them against the local cluster.',
};

function Traces({ list, typed }: { list: TraceList | null; typed: string }) {
  const [sort, setSort] = useState<Sort>({ column: 'rank', isDescending: false });
  const [selected, select] = useState<string | null>(null);
  const rows = list?.traces.map((trace, rank) => ({ ...trace, rank })) ?? [];
  const none =
    typed.trim() === ''
      ? 'No program has sent or received a message yet.'
      : 'No message in the call log has this text in its subject, its headers or the first 4 KiB of its payload.';
  return (
    <>
      <div className="filter-bar">
        <Input
          type="search"
          icon="search"
          aria-label="Search subjects, headers and payloads"
          placeholder="An order's id, a trace id or any text"
          value={typed}
          onChange={(search) => useTraces.setState({ search })}
          className={styles.search}
        />
        <span className="end text-3 fs-12" role="status">
          {list && counted(rows.length, 'trace')}
          {list?.hasMore && '. A search finds older ones.'}
        </span>
      </div>
      <DataTable
        label="Traces"
        columns={COLUMNS}
        rows={rows}
        keyOf={({ start }) => tracePath(start)}
        selected={selected}
        onSelect={select}
        onOpen={navigate}
        sort={sort}
        onSort={setSort}
        empty={list && none}
      />
    </>
  );
}

function Result({ level, isSlow }: ListedTrace) {
  const isOnlySlow = isSlow && level !== 'error';
  const [word, tone] = isOnlySlow
    ? ['slow', 'text-late']
    : {
        error: ['failed', 'text-down'],
        warning: ['warning', 'text-late'],
        open: ['open', 'text-3'],
        unknown: ['partly seen', 'text-3'],
        ok: ['done', 'text-2'],
      }[level];
  return (
    <span className={`line gap-6 ${tone}`}>
      <Icon name={isOnlySlow ? 'clock' : iconOf({ level, outcome: '' })} size={12} />
      {word}
    </span>
  );
}
