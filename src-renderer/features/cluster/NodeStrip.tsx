import { ActionButton } from '#renderer/actions/index.ts';
import {
  killNode,
  lameDuckNode,
  pauseNode,
  resumeNode,
  startNode,
  stopNode,
  wipeNode,
} from '#renderer/actions/lab/index.ts';
import { isolateNode, rejoinNode } from '#renderer/features/fault/index.ts';
import { replaceNode } from '#renderer/features/member/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { nodeMark } from '#renderer/state/points.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import styles from './NodeStrip.module.css';
import type { ShownNode } from './shown-cluster.ts';

interface NodeStripProps {
  node: ShownNode;
  isGone: boolean;
  /**
   * Whether a network fault cuts this node off from all or some other nodes. Being cut off only from a fully isolated
   * node does not count.
   */
  isIsolated: boolean;
  /** Whether the node can be replaced. That is not possible in a lab with a single server or with several sites. */
  isReplaceable: boolean;
}

/**
 * The row of action buttons on a node's card. The Kill button is on the far right and must be held down. After a kill,
 * the Log button takes that position, so that the pointer does not end up over another destructive action.
 */
export function NodeStrip({ node, isGone, isIsolated, isReplaceable }: NodeStripProps) {
  const openNode = useClusterView((state) => state.openNode);
  const context = { node: node.name };
  const mark = (part: string) => nodeMark(node.name, part);
  const plain = { context, size: 'sm', variant: 'quiet', words: 'label', withIcon: false } as const;
  return (
    // Keep a press on a button from also selecting the card.
    <footer
      className={cx(styles.strip, isGone && styles.gone, 'press-only')}
      onClick={(event) => event.stopPropagation()}
      role="presentation"
    >
      {isGone ? (
        <>
          <ActionButton action={startNode} context={context} size="sm" variant="primary" {...mark('start')} />
          <ActionButton action={wipeNode} {...plain} {...mark('wipe')} />
          <span className="end">
            {isReplaceable ? (
              <ActionButton action={replaceNode} {...plain} />
            ) : (
              <Button size="sm" variant="quiet" onPress={() => openNode(node.name, 'config')}>
                Config
              </Button>
            )}
            <Button size="sm" variant="quiet" onPress={() => openNode(node.name, 'log')}>
              Log
            </Button>
          </span>
        </>
      ) : (
        <>
          <ActionButton action={node.state.at === 'paused' ? resumeNode : pauseNode} {...plain} {...mark('pause')} />
          <ActionButton action={stopNode} {...plain} {...mark('stop')} />
          <ActionButton action={lameDuckNode} {...plain} {...mark('lameDuck')} />
          <ActionButton action={isIsolated ? rejoinNode : isolateNode} {...plain} {...mark('isolate')} />
          <span className="end">
            <ActionButton action={killNode} {...plain} {...mark('kill')} />
          </span>
        </>
      )}
    </footer>
  );
}
