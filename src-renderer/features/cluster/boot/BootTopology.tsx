import { useMemo } from 'react';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { useSize } from '#renderer/ui/use-size.ts';
import { viewLink } from '../link-view.ts';
import { viewNode, type NodeView } from '../node-view.ts';
import { layoutBoot } from './boot-geometry.ts';
import { loggedNode } from './boot-view.ts';
import { BootLog } from './BootLog.tsx';
import styles from './BootTopology.module.css';

/** Draws the nodes while the lab starts, and shows which processes and routes are up. */
export function BootTopology({ lab, now }: { lab: LabSnapshot; now: number }) {
  const [ref, size] = useSize<HTMLDivElement>();
  const names = lab.nodes.map((n) => n.name).join(' ');
  const { cards, middle, card } = useMemo(() => layoutBoot(size, names.split(' ')), [size, names]);
  const log = loggedNode(lab);
  return (
    <div ref={ref} className={styles.stage}>
      <svg className={styles.lines} aria-hidden="true">
        {lab.links.map((link) => {
          const [a, b] = [middle(link.from), middle(link.to)];
          return <line key={link.id} x1={a.x} y1={a.y} x2={b.x} y2={b.y} className={styles[link.route]} />;
        })}
      </svg>
      <ul aria-label="Nodes and links">
        {cards.map((box) => {
          const node = lab.nodes.find((n) => n.name === box.node);
          const view = node && viewDuringBoot(viewNode(node.state, null, now));
          return (
            node &&
            view && (
              <li
                key={node.name}
                className={cx(styles.card, view.presence === 'gone' && styles.notStarted)}
                style={{ left: box.x, top: box.y, ...card }}
              >
                <div className={styles.head}>
                  <Plate name={node.name} size="lg" role={view.tone === 'down' ? 'down' : 'follower'} />
                  <div className={styles.state}>
                    <span className={cx(styles.word, `text-${view.tone}`)}>
                      <Icon name={view.icon} size={14} />
                      {view.word}
                    </span>
                    <span className={styles.data}>:{node.ports.client}</span>
                  </div>
                  {'pid' in node.state && <span className={cx(styles.data, 'end')}>pid {node.state.pid}</span>}
                </div>
                <div className={styles.skeletons}>
                  {[0, 1, 2].map((i) => (
                    <div key={i}>
                      <Skeleton width={42} height={9} />
                      <Skeleton height={22} />
                    </div>
                  ))}
                </div>
              </li>
            )
          );
        })}
        {lab.links.map((link) => {
          const view = viewLink(link, lab.nodes, now);
          const [a, b] = [middle(link.from), middle(link.to)];
          const connected = link.route === 'connected';
          return (
            <li
              key={link.id}
              className={cx(styles.label, styles[link.route])}
              style={{ left: (a.x + b.x) / 2, top: (a.y + b.y) / 2 }}
            >
              <Icon name={connected || link.route === 'half' ? view.icon : 'pending'} size={14} />
              {connected ? 'Connected' : link.route === 'half' ? view.label : 'No route yet'}
            </li>
          );
        })}
      </ul>
      {log && <BootLog node={log} />}
    </div>
  );
}

/**
 * Returns the view of a node while the lab starts: a node without a process is then shown as "Not started" instead of
 * down.
 */
function viewDuringBoot(view: NodeView): NodeView {
  return view.presence === 'gone' && view.word !== 'Crashed'
    ? { ...view, word: 'Not started', icon: 'pending', tone: 'plain' }
    : view;
}
