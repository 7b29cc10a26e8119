import type { Ref } from 'react';
import type { NodeHistory } from '#broker/cluster/lab/model/node.ts';
import { goesOnAt, isCutOff, isolationOf, markNode, type NodeMark } from '#renderer/features/fault/index.ts';
import { HealthMark } from '#renderer/features/health/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { nodeMark } from '#renderer/state/points.ts';
import { inspectChoice } from '#renderer/state/presenter.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { describeNode, viewNode, type NodeView } from './node-view.ts';
import styles from './NodeCard.module.css';
import { nodeContextMenu, NodeMenu } from './NodeMenu.tsx';
import { NodeMetrics } from './NodeMetrics.tsx';
import { NodeRoles } from './NodeRoles.tsx';
import { NodeStrip } from './NodeStrip.tsx';
import { projectorLabel } from './projector-view.ts';
import { ProjectorFace } from './ProjectorFace.tsx';
import { formatMember } from './raft-view.ts';
import type { ShownNode } from './shown-cluster.ts';
import { LOW_CARD_HEIGHT, type Box } from './topology/boxes.ts';
import { NODE_SHORTCUTS } from './topology/shortcuts.ts';
import type { Cluster } from './use-cluster.ts';

interface NodeCardProps {
  ref: Ref<HTMLDivElement>;
  node: ShownNode;
  box: Box;
  cluster: Cluster;
  history: NodeHistory | undefined;
  isRoom: boolean;
  isSelected: boolean;
  isTabStop: boolean;
}

/** One node: name, state, roles, figures and actions. */
export function NodeCard({ ref, node, box, cluster, history, isRoom, isSelected, isTabStop }: NodeCardProps) {
  const select = useClusterView((state) => state.select);
  const view = node.isKnown
    ? viewNode(node.state, node.vitals?.startedAt ?? null, cluster.now, goesOnAt(node.name, cluster.faults))
    : unknownNode;
  const member = cluster.group?.members.find((m) => m.node === node.name);
  const isGone = view.presence === 'gone';
  // Raft reports a node behind a cut link as `offline`, although it is running. In that case the card's accessible name
  // mentions the cut link instead of that role.
  const isMissing =
    member?.role === 'offline' && isCutOff(node.name, cluster.group?.leader ?? null, cluster.links, cluster.faults);
  const marks = markNode(node.name, cluster.links, cluster.faults);
  const choose = () => {
    select({ at: 'node', node: node.name });
    inspectChoice();
  };
  return (
    <li
      data-spot={isSelected || undefined}
      className={styles.place}
      style={{ left: Math.round(box.x), top: Math.round(box.y), width: box.width }}
    >
      {/* The role is `group` because the card has buttons. A click, or Enter on the card itself, selects the node. */}
      <div
        ref={ref}
        role="group"
        tabIndex={isTabStop ? 0 : -1}
        aria-label={describeNode(node.name, view, cluster.group, isMissing ? null : formatMember(member), marks)}
        aria-keyshortcuts={NODE_SHORTCUTS}
        aria-current={isSelected ? 'true' : undefined}
        className={cx(
          styles.card,
          isGone && (node.isKnown ? styles.gone : styles.unknown),
          isRoom && styles.room,
          isSelected && styles.selected,
        )}
        style={isRoom ? { height: box.height } : undefined}
        {...nodeMark(node.name)}
        onClick={choose}
        onContextMenu={nodeContextMenu(node.name)}
        onKeyDown={(event) => {
          if (event.target !== event.currentTarget || (event.key !== 'Enter' && event.key !== ' ')) return;
          event.preventDefault();
          choose();
        }}
      >
        {isRoom ? (
          <>
            <ProjectorFace
              name={node.name}
              word={projectorLabel(view, marks, member ?? (cluster.group?.kind === 'stream' ? 'none' : undefined))}
              isLeader={plateRole(view, member?.role) === 'leader'}
            />
            <span className={styles.corner}>
              <NodeMenu node={node.name} />
            </span>
          </>
        ) : (
          <>
            <header className={styles.head}>
              <Plate name={node.name} size="lg" role={plateRole(view, member?.role)} />
              <div className={styles.state}>
                <span className={styles.first}>
                  <span className={cx(styles.word, `text-${view.tone}`)} title={view.detail ?? undefined}>
                    <Icon name={view.icon} size={14} />
                    {view.word}
                  </span>
                  {marks.length > 0 && !isGone && <span className={styles.port}>:{node.ports.client}</span>}
                  {/* No health mark for a node without a process, because its card already shows that state. */}
                  {!isGone && <HealthMark about={{ kind: 'node', node: node.name }} />}
                </span>
                {marks.length > 0 ? <Marks marks={marks} /> : <span className={styles.port}>:{node.ports.client}</span>}
              </div>
              <div className={styles.aside}>
                <span className={styles.caption}>{view.aside.caption}</span>
                <span className={styles.value}>{view.aside.value}</span>
              </div>
              <NodeMenu node={node.name} />
            </header>
            <NodeRoles node={node} view={view} cluster={cluster} />
            {box.height > LOW_CARD_HEIGHT && <NodeMetrics node={node} history={history} isGone={isGone} />}
          </>
        )}
        <NodeStrip
          node={node}
          isGone={isGone}
          isIsolated={isolationOf(node.name, cluster.links, cluster.faults) !== 'none'}
          isReplaceable={cluster.nodes.length > 1 && cluster.lab.sites === undefined}
        />
      </div>
    </li>
  );
}

/**
 * Shows the most severe fault on the node, and the number of further faults. The state of the node's process is shown
 * elsewhere.
 */
function Marks({ marks }: { marks: readonly NodeMark[] }) {
  const [first] = marks;
  if (!first) return null;
  return (
    <span
      className={cx(styles.word, styles.mark, `text-${first.tone}`)}
      title={marks.map(({ sentence }) => sentence).join(', ')}
    >
      <Icon name={first.icon} size={14} />
      {first.word}
      {marks.length > 1 && ` +${marks.length - 1}`}
    </span>
  );
}

const unknownNode: NodeView = {
  presence: 'gone',
  word: 'Not known',
  icon: 'pending',
  tone: 'plain',
  aside: { caption: '', value: '' },
  detail: 'The timeline has no state of this node for this moment.',
};

/** `role` is `undefined` if the node has no replica of the chosen group. Such a node is not shown as a follower. */
function plateRole(view: NodeView, role: string | undefined): 'leader' | 'follower' | 'down' | undefined {
  if (view.presence === 'gone') return view.tone === 'plain' ? undefined : 'down';
  if (role === undefined) return undefined;
  return role === 'leader' ? 'leader' : 'follower';
}
