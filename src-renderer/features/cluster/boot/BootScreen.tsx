import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { stopAll } from '#renderer/actions/lab/index.ts';
import { useShownMoment } from '#renderer/state/now.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import styles from './BootScreen.module.css';
import { BootSteps } from './BootSteps.tsx';
import { BootTopology } from './BootTopology.tsx';

/** Shown while the cluster starts: five steps with their times, the nodes, and the log of the node that is starting. */
export function BootScreen({ lab }: { lab: LabSnapshot }) {
  const now = useShownMoment(250);
  return (
    <div className="fill-row">
      <section className={styles.steps} aria-label="Start steps">
        <h1 className={styles.title} tabIndex={-1}>
          {title(lab.nodes.length)}
        </h1>
        <p className={styles.lead}>
          {capital(spelled(lab.nodes.length))} nats-server processes on this machine, with JetStream on. No data leaves
          the machine.
        </p>
        <BootSteps steps={lab.boot} now={now} />
        <div className={styles.foot}>
          <Button icon="file" onPress={() => navigate('/monitor/logs')}>
            Show log
          </Button>
          <ActionButton action={stopAll} context={null} variant="quiet" withIcon={false} />
        </div>
      </section>
      <BootTopology lab={lab} now={now} />
    </div>
  );
}

function title(nodes: number): string {
  return `Starting a ${spelled(nodes)}-node cluster`;
}

function spelled(n: number): string {
  return ['no', 'one', 'two', 'three', 'four', 'five'][n] ?? String(n);
}

function capital(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
