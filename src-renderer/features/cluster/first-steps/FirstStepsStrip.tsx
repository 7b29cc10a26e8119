import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { reachableUrl } from '#features/cluster/model/client-urls.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { finishFirstSteps, useFirstSteps } from '#renderer/state/first-steps.ts';
import { navigate } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { showFailover } from '../failover/index.ts';
import styles from './FirstSteps.module.css';

/** Shows the "Get started" steps in one row, if the window is too narrow for their panel beside the nodes. */
export function FirstStepsStrip({ lab }: { lab: LabSnapshot }) {
  const host = useHost();
  const steps = useFirstSteps();
  if (steps.length === 0) return null;
  return (
    <section className={styles.strip} aria-label="Get started">
      <h2>Get started</h2>
      {steps.includes('connect') && (
        <>
          <Button icon="plug" onPress={() => navigate('/connections')}>
            Connect my program
          </Button>
          <CopyValue value={reachableUrl(lab)} label="address for programs" className="fs-12" />
        </>
      )}
      {steps.includes('draw') && <Slot name="steps.draw" onDone={() => finishFirstSteps(host, ['draw'])} />}
      {steps.includes('failover') && <ActionButton action={showFailover} context={null} words="label" />}
      <span className="end">
        <IconButton icon="close" label="Hide the first steps" size="sm" onPress={() => finishFirstSteps(host)} />
      </span>
    </section>
  );
}
