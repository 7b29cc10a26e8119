import { UNCONFIRMED_ACK } from '#features/message/model/ack-remark.ts';
import { whyFewerCome } from '#features/message/model/publish-draft.ts';
import type { PublishRunStatus } from '#features/message/model/publish.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { describeRun } from '../format-publish.ts';
import styles from '../PublishDrawer.module.css';

interface RunProgressProps {
  run: Exclude<PublishRunStatus, { at: 'idle' }>;
  onStop: () => void;
}

/** The progress of a repeated publish, with its acks and errors. */
export function RunProgress({ run, onStop }: RunProgressProps) {
  const all = run.plan.count;
  const text = all === null ? `${count(run.sent)} sent` : `${count(run.sent)} of ${count(all)}`;
  const isOver = run.at === 'ended';
  const isClean = run.refused + run.indeterminate === 0 && !run.unconfirmed;
  const fewer = whyFewerCome(run.plan.draft, run.acked);
  return (
    <Section
      title={isOver ? 'Published' : run.at === 'stopping' ? 'Stopping' : 'Publishing'}
      end={
        run.at === 'running' && (
          <Button size="sm" icon="stop" onPress={onStop}>
            Stop
          </Button>
        )
      }
    >
      {all !== null && (
        <Meter
          label="Messages published"
          share={run.sent / all}
          text={text}
          tone={isOver ? (isClean ? 'ok' : 'late') : 'accent'}
        />
      )}
      <p className={styles.note} role={isOver ? 'status' : undefined}>
        {text}: {describeRun(run)}
      </p>
      {fewer !== null && <Note kind="late">{fewer}</Note>}
      {run.unconfirmed !== undefined && (
        <Note kind="late" title={`${counted(run.unconfirmed, 'ack')} not checked`}>
          {UNCONFIRMED_ACK}
        </Note>
      )}
      {run.errors.length > 0 && (
        <ul className={styles.reasons} aria-label="Reasons">
          {run.errors.map((error) => (
            <li key={error.text}>
              {count(error.count)}: {error.text}
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}
