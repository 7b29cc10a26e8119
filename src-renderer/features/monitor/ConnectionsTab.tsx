import { useMemo, useState } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { ConnectionDetail } from './ConnectionDetail.tsx';
import { connectionKey, filterConnections } from './connections-view.ts';
import styles from './ConnectionsTab.module.css';
import { ConnectionTable } from './ConnectionTable.tsx';

/**
 * The tab that lists the client connections of all nodes. Jetlab's own connections are hidden unless the user chooses
 * to show them.
 */
export function ConnectionsTab({ nodes }: { nodes: readonly string[] }) {
  const connections = useTopic('node.connections', { nodes: [...nodes] });
  const [text, setText] = useState('');
  const [withOwn, setWithOwn] = useState(false);
  const [selected, setSelected] = useState<string | null>(null);
  const shown = useMemo(() => filterConnections(connections ?? [], text, withOwn), [connections, text, withOwn]);
  const own = connections?.filter((connection) => connection.own).length ?? 0;
  const isFiltered = text.trim() !== '';
  const chosen = shown.find((item) => connectionKey(item) === selected);
  return (
    <div className="fill-row">
      <div className="fill-column">
        <div className={styles.bar}>
          <Input
            type="search"
            icon="filter"
            value={text}
            onChange={setText}
            placeholder="Name, client, account or node"
            aria-label="Filter connections"
            className={styles.filter}
          />
          <Switch isOn={withOwn} onChange={setWithOwn}>
            Show Jetlab’s own, {count(own)}
          </Switch>
          <span className="text-3 fs-12 end" role="status">
            {connections && counted(shown.length, 'connection')}
          </span>
        </div>
        {connections && (
          <ConnectionTable
            connections={shown}
            selected={selected}
            onSelect={setSelected}
            empty={isFiltered ? 'No connection matches the filter.' : 'No application is connected.'}
          />
        )}
      </div>
      {chosen && <ConnectionDetail connection={chosen} onClose={() => setSelected(null)} />}
    </div>
  );
}
