import { useMemo, useState, type ReactNode } from 'react';
import type { ClientConnection } from '#broker/cluster/lab/model/node.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { HealthMark } from '#renderer/features/health/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { DataTable, type Sort, type Column as TableColumn } from '#renderer/ui/DataTable.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Plate } from '#renderer/ui/Plate.tsx';
import { useSize } from '#renderer/ui/use-size.ts';
import {
  formatClient,
  connectionKey,
  formatRtt,
  sortConnections,
  formatUptime,
  type Column,
} from './connections-view.ts';

interface ConnectionTableProps {
  connections: readonly ClientConnection[];
  /** The `connectionKey` of the selected connection. */
  selected: string | null;
  onSelect: (key: string) => void;
  empty: ReactNode;
}

/**
 * A comparator that changes nothing. The rows arrive sorted, with unknown values last in both directions, so the table
 * must not sort them again.
 */
const keepOrder = () => 0;

const UNKNOWN = '–';

const columns: readonly TableColumn<ClientConnection>[] = [
  column('node', 'Node', '64px', (c) => <Plate name={c.node} size="sm" />),
  number('cid', 'CID', '64px', (c) => String(c.cid)),
  column('name', 'Name', 'minmax(120px, 2fr)', (c) => (
    <span className="line gap-6 shrinks">
      <span className="ellipsis">{c.name ?? UNKNOWN}</span>
      <HealthMark about={{ kind: 'connection', node: c.node, cid: c.cid }} />
      {c.own && (
        <Chip kind="plain" icon={null}>
          Jetlab
        </Chip>
      )}
    </span>
  )),
  column('client', 'Client', 'minmax(90px, 1fr)', (c) => (
    <span className="ellipsis">{formatClient(c) ?? UNKNOWN}</span>
  )),
  column('account', 'Account', '84px', (c) => c.account ?? UNKNOWN),
  column('path', 'Through', '76px', (c) => (c.proxied ? 'proxy' : 'direct')),
  number('rtt', 'Round trip', '88px', formatRtt),
  number('uptime', 'Uptime', '92px', formatUptime),
  number('pendingBytes', 'Pending', '80px', (c) => bytes(c.pendingBytes)),
  number('inMessages', 'In msgs', '84px', (c) => count(c.inMessages)),
  number('outMessages', 'Out msgs', '84px', (c) => count(c.outMessages)),
  number('subscriptions', 'Subs', '60px', (c) => count(c.subscriptions)),
];

/** Below this width, in px, some columns are left out. */
const WIDE = 1100;
const onlyWide = new Set<string>(['pendingBytes', 'uptime']);

/** Client connections as a table that sorts by any column. */
export function ConnectionTable({ connections, selected, onSelect, empty }: ConnectionTableProps) {
  const [sort, setSort] = useState<Sort>({ column: 'node', isDescending: false });
  const rows = useMemo(
    () =>
      sortConnections(connections, {
        by: sort.column as Column,
        direction: sort.isDescending ? 'descending' : 'ascending',
      }),
    [connections, sort],
  );
  const [ref, { width }] = useSize<HTMLDivElement>();
  return (
    <div ref={ref} className="fill-column">
      <DataTable
        label="Client connections"
        columns={width < WIDE ? columns.filter((c) => !onlyWide.has(c.id)) : columns}
        rows={rows}
        keyOf={connectionKey}
        selected={selected}
        onSelect={onSelect}
        sort={sort}
        onSort={setSort}
        rowActions={({ node, cid }) => (
          <ActionButton
            action={diagnose}
            context={{ kind: 'connection', node, cid }}
            size="sm"
            variant="quiet"
            words="label"
          />
        )}
        empty={<p className="padded text-3 fs-12">{empty}</p>}
      />
    </div>
  );
}

function column(
  id: Column,
  title: string,
  width: string,
  cell: (c: ClientConnection) => ReactNode,
): TableColumn<ClientConnection> {
  return { id, title, width, cell, compare: keepOrder };
}

function number(
  id: Column,
  title: string,
  width: string,
  cell: (c: ClientConnection) => ReactNode,
): TableColumn<ClientConnection> {
  return { ...column(id, title, width, cell), isNumber: true };
}
