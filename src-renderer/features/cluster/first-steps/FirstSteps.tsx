import type { ReactNode } from 'react';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { connectionHelp } from '#features/codegen/model/connection-snippets.ts';
import type { FirstStep } from '#features/settings/model/settings.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { ConnectedPrograms } from '#renderer/features/program/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { finishFirstSteps, useSampleLanguage } from '#renderer/state/first-steps.ts';
import { navigate } from '#renderer/state/route.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { showFailover } from '../failover/index.ts';
import { LabAddress } from '../inspector/LabAddress.tsx';
import styles from './FirstSteps.module.css';

/** Shows the given "Get started" steps for a new user: connect a program, draw a design, see a failover. */
export function FirstSteps({ lab, steps }: { lab: LabSnapshot; steps: readonly FirstStep[] }) {
  const host = useHost();
  return (
    <>
      {steps.includes('connect') && <Connect lab={lab} />}
      {steps.includes('draw') && (
        <Step title="Design before it is live">
          <p>Draw services, subjects and streams, and play them on these nodes.</p>
          <Slot name="steps.draw" onDone={() => finishFirstSteps(host, ['draw'])} />
        </Step>
      )}
      {steps.includes('failover') && (
        <Step title="See a failover">
          <p>Kill the leader of a stream under load, and watch the election.</p>
          <ActionButton action={showFailover} context={null} words="label" />
        </Step>
      )}
    </>
  );
}

function Connect({ lab }: { lab: LabSnapshot }) {
  const [language, setLanguage] = useSampleLanguage();
  const { snippets } = connectionHelp(clientUrls(lab));
  return (
    <Step title="Connect your program">
      <p>These nodes are real NATS servers on your machine. Jetlab calls them the lab.</p>
      <LabAddress lab={lab} />
      <div className={styles.sample}>
        <Select
          label="Language of the sample"
          options={snippets.map((snippet) => ({ id: snippet.language, label: snippet.language }))}
          value={language}
          onChange={setLanguage}
          className={styles.language}
        />
        <Button icon="plug" onPress={() => navigate('/connections')}>
          Show a sample
        </Button>
      </div>
      <ConnectedPrograms />
    </Step>
  );
}

function Step({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className={styles.step} aria-label={title}>
      <h3>{title}</h3>
      {children}
    </section>
  );
}
