import { useDeferredValue, useState, type ReactNode } from 'react';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { useNow } from '#renderer/state/now.ts';
import { consumerPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { DataTable, type Sort } from '#renderer/ui/DataTable.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { consumerContextMenu } from '../consumer-menu.ts';
import { consumerColumns, consumerKey } from './consumer-columns.tsx';
import { ConsumerInspector } from './ConsumerInspector.tsx';
import styles from './ConsumerTable.module.css';

interface ConsumerTableProps {
  label: string;
  consumers: readonly ConsumerSummary[];
  withStream: boolean;
  /** Controls for the right end of the row above the table. */
  actions?: ReactNode;
}

const scopes = [
  { id: 'all', label: 'All' },
  { id: 'trouble', label: 'With problems' },
] as const;

/** The table of consumers, those with the most severe problems first. The selected one is shown in a side panel. */
export function ConsumerTable({ label, consumers, withStream, actions }: ConsumerTableProps) {
  const now = useNow(1_000);
  const isInspectorOpen = useView((view) => view.isInspectorOpen);
  const [selected, setSelected] = useState<string | null>(null);
  const [sort, setSort] = useState<Sort>({ column: 'trouble', isDescending: false });
  const [scope, setScope] = useState<'all' | 'trouble'>('all');
  const [filter, setFilter] = useState('');
  const wanted = useDeferredValue(filter.trim().toLowerCase());
  const order = new Map(consumers.map((row, index) => [consumerKey(row), index]));
  const rows = consumers.filter(
    (row) =>
      (scope === 'all' || row.trouble.text !== null || row.leader === null) &&
      [row.name, row.stream, ...row.filters].some((text) => text.toLowerCase().includes(wanted)),
  );
  const current = consumers.find((row) => consumerKey(row) === selected);
  const open = (key: string) => {
    const row = consumers.find((consumer) => consumerKey(consumer) === key);
    if (row) navigate(consumerPath(row.stream, row.name));
  };
  return (
    <div className="fill-row">
      <div className="fill-column">
        <div className={styles.bar}>
          <Segmented label="Show consumers" size="sm" options={scopes} value={scope} onChange={setScope} />
          <FilterInput
            size="sm"
            label="Filter consumers by name, stream or subject"
            placeholder={withStream ? 'Name, stream or subject' : 'Name or subject'}
            value={filter}
            onChange={setFilter}
          />
          <span className="text-3 fs-12" role="status">
            {rows.length === consumers.length
              ? counted(consumers.length, 'consumer')
              : `${rows.length} of ${counted(consumers.length, 'consumer')}`}
          </span>
          <span className="line end">{actions}</span>
        </div>
        <DataTable
          label={label}
          {...pointMark('consumers.list')}
          columns={consumerColumns({ withStream, now, order })}
          rows={rows}
          keyOf={consumerKey}
          selected={selected}
          onSelect={setSelected}
          onOpen={(key) => {
            setSelected(key);
            useView.getState().showInspector(true);
          }}
          onEnter={open}
          rowMenu={consumerContextMenu}
          sort={sort}
          onSort={setSort}
          empty={
            <p className="line padded text-2">
              {wanted ? `No consumer name or subject contains “${filter}”.` : 'No consumer has problems.'}{' '}
              <Button
                size="sm"
                onPress={() => {
                  setFilter('');
                  setScope('all');
                }}
              >
                Show all
              </Button>
            </p>
          }
        />
      </div>
      {isInspectorOpen && current && <ConsumerInspector consumer={current} onClose={() => setSelected(null)} />}
    </div>
  );
}
