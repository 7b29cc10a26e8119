import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { killNode, lameDuckNode, pauseNode, restartNode, stopNode } from '#renderer/actions/lab/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { BoundField } from './BoundField.tsx';
import styles from './faults.module.css';
import { InjectionList } from './InjectionList.tsx';
import { LinkControls } from './LinkControls.tsx';
import { blackHoleNode, isolateNode, rejoinNode } from './node-fault-actions.ts';
import { StorageFaults } from './StorageFaults.tsx';

interface NodeFaultsProps {
  node: NodeName;
  /** The faults that are active at the time selected on the timeline. */
  faults: readonly Injection[];
  isLive: boolean;
  isDown: boolean;
  isolation: 'none' | 'partly' | 'whole';
}

/** The panel for all faults of one node: of its process, routes, client connections and disk. */
export function NodeFaults({ node, faults, isLive, isDown, isolation }: NodeFaultsProps) {
  const own = faults.filter((fault) => fault.nodes.includes(node));
  const context = { node };
  return (
    <>
      <Section title={own.length > 0 ? 'Set now' : undefined}>
        {own.length > 0 ? (
          <InjectionList label={`Faults on ${node}`} injections={own.toReversed()} />
        ) : (
          <p className="prose text-2 fs-12">No fault is set on {node}.</p>
        )}
        <div className={styles.boundBelow}>
          <BoundField isDisabled={!isLive} />
        </div>
      </Section>
      {!isDown && (
        <Section title="Process">
          <div className={cx(styles.buttons, styles.first)}>
            <ActionButton action={pauseNode} context={context} words="label" withIcon={false} />
            <ActionButton action={stopNode} context={context} words="label" withIcon={false} />
            <ActionButton action={restartNode} context={context} words="label" withIcon={false} />
            <ActionButton action={lameDuckNode} context={context} words="label" withIcon={false} />
            <span className="end">
              <ActionButton action={killNode} context={context} words="label" />
            </span>
          </div>
          <p className={styles.caption}>
            The same actions as on the node card. Jetlab proves each one, and a pause ends automatically.
          </p>
        </Section>
      )}
      <Section title="Routes to the other nodes">
        <div className={cx(styles.buttons, styles.first)}>
          {isolation !== 'none' && <ActionButton action={rejoinNode} context={context} words="label" />}
          {isolation !== 'whole' && (
            <>
              <ActionButton action={isolateNode} context={context} words="label" />
              <ActionButton action={blackHoleNode} context={context} words="label" />
            </>
          )}
        </div>
        <LinkControls target={{ at: 'around', node }} injections={faults} stops="hold" />
      </Section>
      <Section title="Clients">
        <LinkControls target={{ at: 'client', node }} injections={faults} />
        <p className={styles.caption}>
          The link between applications and {node}. Jetlab’s own connections do not use it.
        </p>
      </Section>
      <StorageFaults node={node} isDown={isDown} />
    </>
  );
}
