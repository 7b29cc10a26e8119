import { useVirtualizer } from '@tanstack/react-virtual';
import { useRef, useState } from 'react';
import { isCutOff } from '#renderer/features/fault/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { pointMark } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { filterGroups, quorumSentence } from './raft-view.ts';
import { RaftRow } from './RaftRow.tsx';
import styles from './RaftTable.module.css';
import type { Box } from './topology/boxes.ts';
import type { Cluster } from './use-cluster.ts';

interface RaftTableProps {
  cluster: Cluster;
  box: Box;
}

const ROW = 25;
/** With at least this many groups the table has a filter. */
const FILTER_FROM = 8;

/**
 * The table of Raft groups, with a row per group and a column per node. Clicking a row shows that group's roles in the
 * topology view.
 */
export function RaftTable({ cluster, box }: RaftTableProps) {
  const scroll = useRef<HTMLDivElement>(null);
  const [text, setText] = useState('');
  const chooseGroup = useClusterView((state) => state.chooseGroup);
  const { groups, group } = cluster;
  const sites = cluster.lab.sites?.filter(({ kind }) => kind === 'region');
  const nodes = sites?.flatMap((site) => site.nodes) ?? cluster.nodes.map((n) => n.name);
  const hasFilter = groups.length > FILTER_FROM;
  const shown = hasFilter ? filterGroups(groups, text) : groups;
  const quorum = quorumSentence(groups);
  const virtual = useVirtualizer({
    count: shown.length,
    getScrollElement: () => scroll.current,
    estimateSize: () => ROW,
    overscan: 12,
    // Virtualize only long tables. In a short one, all rows are rendered whatever the scroll position.
    enabled: shown.length > 50,
  });
  const items = shown.length > 50 ? virtual.getVirtualItems() : shown.map((_, index) => ({ index }));
  const before = items[0]?.index ?? 0;
  const after = shown.length - 1 - (items.at(-1)?.index ?? -1);
  return (
    <section
      className={styles.corner}
      style={{ left: box.x, top: box.y, width: box.width, maxHeight: box.height }}
      aria-label="Raft groups"
      {...pointMark('cluster.raft')}
    >
      <header className={styles.head}>
        <h2>Raft groups</h2>
        <span className={cx(styles.quorum, !quorum.held && 'text-down fw-medium')}>{quorum.text}</span>
      </header>
      {hasFilter && (
        <Input
          value={text}
          onChange={setText}
          size="sm"
          icon="filter"
          placeholder={`Filter ${groups.length} groups`}
          aria-label="Filter Raft groups"
          className={styles.filter}
        />
      )}
      <div className={styles.scroll} ref={scroll} tabIndex={-1}>
        <table className={styles.table} aria-rowcount={shown.length + 1}>
          <TableHead titles={['Group', ...nodes]} />
          <tbody>
            {before > 0 && <tr aria-hidden="true" style={{ height: before * ROW }} />}
            {items.map(({ index }) => {
              const item = shown[index];
              return (
                item && (
                  <RaftRow
                    key={item.id}
                    group={item}
                    index={index}
                    nodes={nodes}
                    cutOff={nodes.filter((node) => isCutOff(node, item.leader, cluster.links, cluster.faults))}
                    isChosen={item.id === group?.id}
                    onChoose={() => chooseGroup(item.id)}
                  />
                )
              );
            })}
            {after > 0 && <tr aria-hidden="true" style={{ height: after * ROW }} />}
          </tbody>
        </table>
        {groups.length === 0 && <p className={styles.none}>No group is known yet.</p>}
        {groups.length > 0 && shown.length === 0 && <p className={styles.none}>No group contains “{text}”.</p>}
      </div>
    </section>
  );
}
