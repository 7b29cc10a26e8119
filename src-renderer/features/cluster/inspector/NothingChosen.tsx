import { useState } from 'react';
import { useHost } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { finishFirstSteps, useFirstSteps } from '#renderer/state/first-steps.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { FirstSteps } from '../first-steps/index.ts';
import type { Cluster } from '../use-cluster.ts';
import styles from './inspector.module.css';
import { LabAddress } from './LabAddress.tsx';

/** The inspector without a selection: the remaining "Get started" steps, the address for programs, and the nodes. */
export function NothingChosen({ cluster, onClose }: { cluster: Cluster; onClose: () => void }) {
  const host = useHost();
  const select = useClusterView((state) => state.select);
  const left = useFirstSteps();
  // The "connect" step is done as soon as a program connects. Keep it on screen until the user leaves this panel, so
  // that the user sees the confirmation.
  const [keepsConnect, setKeepsConnect] = useState(false);
  if (left.includes('connect') && !keepsConnect) setKeepsConnect(true);
  const steps = cluster.isLive ? [...new Set([...(keepsConnect ? (['connect'] as const) : []), ...left])] : [];
  const [isHidden, setHidden] = useState(false);
  const hasSteps = steps.length > 0 && !isHidden;
  const hide = () => {
    finishFirstSteps(host);
    setHidden(true);
  };
  return (
    <div className={styles.slim}>
      <Inspector
        label="Inspector"
        head={
          <>
            <h2>{hasSteps ? 'Get started' : 'Cluster'}</h2>
            {hasSteps && (
              <Button variant="quiet" size="sm" onPress={hide}>
                Hide these steps
              </Button>
            )}
          </>
        }
        onClose={onClose}
      >
        <WhenLoaded>{hasSteps && <FirstSteps lab={cluster.lab} steps={steps} />}</WhenLoaded>
        {cluster.isLive && !(hasSteps && keepsConnect) && (
          <Section title="Address for programs">
            <LabAddress lab={cluster.lab} />
          </Section>
        )}
        <div className={styles.nothing}>
          <p>Choose a node or a link to see its facts, log, configuration and clients.</p>
          <div className={styles.choices}>
            {cluster.nodes.map((node) => (
              <button key={node.name} type="button" onClick={() => select({ at: 'node', node: node.name })}>
                {node.name}
              </button>
            ))}
          </div>
        </div>
      </Inspector>
    </div>
  );
}
