import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { startAll } from '#renderer/actions/lab/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import boot from './BootScreen.module.css';
import { BootSteps } from './BootSteps.tsx';
import styles from './FailedScreen.module.css';

/** Shown if the lab failed to start: the failed step, the reason, what to do, and the last log lines of the servers. */
export function FailedScreen({ lab }: { lab: LabSnapshot }) {
  const now = useNow(1_000);
  const { failure } = lab;
  const tails = logTails(lab);
  return (
    <div className="fill-row">
      <section className={boot.steps} aria-label="Start steps">
        <h1 className={boot.title} tabIndex={-1}>
          The cluster did not start
        </h1>
        <p className={boot.lead}>Stored data was not touched.</p>
        <BootSteps steps={lab.boot} now={now} />
      </section>
      <section className={styles.why} aria-label="Why it failed">
        <Note
          kind="down"
          role="alert"
          title={failure?.message ?? 'The cluster did not start. Jetlab does not know why.'}
          actions={
            <>
              <ActionButton action={{ ...startAll, title: () => 'Start again' }} context={null} variant="primary" />
              <Button icon="settings" onPress={() => navigate('/settings')}>
                Settings
              </Button>
            </>
          }
        >
          {failure?.help}
        </Note>
        {failure?.cause && (
          <details className={styles.cause}>
            <summary>System error</summary>
            <Code label="system error" text={failure.cause} wrap />
          </details>
        )}
        {tails.map(({ node, text }) => (
          <div key={node} className={styles.tail}>
            <h2>Last lines of {node}</h2>
            <Code label={`last lines of ${node}`} text={text} wrap />
          </div>
        ))}
        {tails.length === 0 && (
          <Button icon="terminal" variant="quiet" onPress={() => navigate('/monitor/logs')}>
            Show all logs
          </Button>
        )}
      </section>
    </div>
  );
}

/** Collects each node's last log lines, from the details of the start error and from the nodes that crashed. */
function logTails(lab: LabSnapshot): { node: string; text: string }[] {
  const reported = lab.failure?.details['logTail'];
  const node = lab.failure?.details['node'];
  const own = Array.isArray(reported)
    ? [{ node: typeof node === 'string' ? node : 'the node', text: reported.join('\n') }]
    : [];
  const crashed = lab.nodes.flatMap((n) =>
    n.state.at === 'crashed' && n.state.logTail.length > 0 ? [{ node: n.name, text: n.state.logTail.join('\n') }] : [],
  );
  return [...own, ...crashed.filter((c) => own.every((options) => options.node !== c.node))];
}
