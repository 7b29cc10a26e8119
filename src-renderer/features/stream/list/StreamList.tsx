import { useDeferredValue, useState } from 'react';
import { ActionButton } from '#renderer/actions/index.ts';
import { isReadable } from '#renderer/actions/lab/index.ts';
import { LoadButton } from '#renderer/features/load/index.ts';
import { useTopic, useTopicPart } from '#renderer/host/index.ts';
import { streamPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate, redirect } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { DataTable, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { OldCounts } from '#renderer/ui/OldCounts.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { createOrders, deleteStream, newStream } from '../stream-actions.tsx';
import { streamContextMenu } from '../stream-menu.ts';
import { StreamsLinks } from '../StreamsLinks.tsx';
import { LastKnownStreams } from './LastKnownStreams.tsx';
import { NoStreamList } from './NoStreamList.tsx';
import { streamColumns } from './stream-columns.tsx';
import { StreamInspector } from './StreamInspector.tsx';
import styles from './StreamList.module.css';

const PREVIEW = [
  ['Name', 'Subjects', 'Messages', 'Size', 'Leader', 'Retention'],
  ['INVOICES', 'invoices.>', '48,210', '31 MB', 'n2', 'limits'],
  ['EMAILS', 'emails.send', '17', '9 kB', 'n1', 'work queue'],
  ['AUDIT', 'audit.>', '1,204,377', '612 MB', 'n3', 'limits'],
];

interface StreamListProps {
  selected: string | null;
}

/** The table of all streams. The selected one is shown in a side panel. */
export function StreamList({ selected }: StreamListProps) {
  const streams = useTopic('stream.list', null);
  const groups = useTopic('raft.groups', null);
  const phase = useTopicPart('lab.snapshot', null, (lab) => lab?.phase ?? null) ?? undefined;
  const isInspectorOpen = useView((view) => view.isInspectorOpen);
  const [filter, setFilter] = useState('');
  const [sort, setSort] = useState<Sort>({ column: 'name', isDescending: false });
  const wanted = useDeferredValue(filter.trim().toLowerCase());
  const rows = (streams ?? []).filter((stream) =>
    [stream.name, ...stream.subjects].some((text) => text.toLowerCase().includes(wanted)),
  );
  // While the lab is starting, treat the list as not loaded yet, because streams then appear one by one and without
  // leaders.
  const isNotRead = phase === 'starting' || (streams?.length === 0 && !isReadable(phase));
  const current = streams?.find((stream) => stream.name === selected);
  const select = (name: string) => {
    (selected === null ? navigate : redirect)(streamPath(name));
  };

  return (
    <div className="fill-row">
      <div className="fill-column">
        <ScreenBar
          title="Streams"
          actions={
            <>
              {streams && streams.length > 0 && (
                <FilterInput
                  label="Filter streams by name or subject"
                  placeholder="Name or subject"
                  value={filter}
                  onChange={setFilter}
                />
              )}
              {streams && streams.length > 0 && <Slot name="streams.more" />}
              <ActionButton
                action={newStream}
                context={null}
                variant="primary"
                words="label"
                {...pointMark('streams.new')}
              />
            </>
          }
        >
          <StreamsLinks current="streams" />
          {streams && wanted && (
            <span className="text-3 fs-12" role="status">
              {rows.length} of {counted(streams.length, 'stream')}
            </span>
          )}
        </ScreenBar>
        {!isNotRead && streams?.some((stream) => stream.stale) && (
          <OldCounts className={styles.notes}>
            Streams marked “none” have no leader that answers. Their counts are the last ones that a replica reported.
          </OldCounts>
        )}
        {!streams && !isNotRead && <NoStreamList stream={selected} />}
        {isNotRead && <LastKnownStreams phase={phase} />}
        {streams?.length === 0 && isReadable(phase) && <NoStreams />}
        {streams && streams.length > 0 && !isNotRead && (
          <DataTable
            label="Streams"
            {...pointMark('streams.list')}
            columns={streamColumns(groups)}
            rows={rows}
            keyOf={(stream) => stream.name}
            selected={selected}
            onSelect={select}
            onOpen={(name) => {
              select(name);
              useView.getState().showInspector(true);
            }}
            onEnter={(name) => navigate(streamPath(name, 'overview'))}
            sort={sort}
            onSort={setSort}
            rowMenu={streamContextMenu}
            rowActions={(stream) => (
              <>
                <LoadButton stream={stream.name} size="sm" variant="quiet" />
                <ActionButton
                  action={deleteStream}
                  context={{ stream: stream.name }}
                  size="sm"
                  variant="quiet"
                  words="label"
                />
              </>
            )}
            empty={
              <p className="line padded text-2">
                No stream name or subject contains “{filter}”.{' '}
                <Button size="sm" onPress={() => setFilter('')}>
                  Show all
                </Button>
              </p>
            }
          />
        )}
      </div>
      {isInspectorOpen && selected !== null && streams && (
        <StreamInspector name={selected} stream={current} groups={groups} onClose={() => navigate('/streams')} />
      )}
    </div>
  );
}

function NoStreams() {
  return (
    <EmptyScreen
      icon="streams"
      title="This cluster has no streams"
      preview={PREVIEW}
      actions={
        <>
          <ActionButton action={newStream} context={null} variant="primary" words="label" withIcon={false} />
          <ActionButton action={createOrders} context={null} words="label" withIcon={false} />
        </>
      }
    >
      Without a stream, only current subscribers receive a message; nothing stores it. The example stream stores
      orders.&gt;.
    </EmptyScreen>
  );
}
