import { useState } from 'react';
import type { Applied } from '#features/rollout/model/applied.ts';
import { useCall, useFreshAnswer } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { withCode } from '#renderer/ui/with-code.tsx';
import { ApplyReportView } from '../compare/ApplyReportView.tsx';
import { IrreversibleNote } from '../compare/IrreversibleNote.tsx';
import styles from './namespace.module.css';

const POLL_MS = 1_000;

/** Shows the steps that undo an applied change, and runs them. */
export function TakeBackDialog({ id, title, onClose }: Pick<Applied, 'id' | 'title'> & { onClose: () => void }) {
  const takeBack = useCall('applied.takeBack');
  const [report, setReport] = useState<Applied['report'] | null>(null);
  // A plan that is made during the undo would describe its half-done work.
  const asked = report || takeBack.isBusy ? undefined : { id };
  const { answer: plan, error } = useFreshAnswer('applied.plan', asked, useNow(POLL_MS));
  const takeNow = async () => setReport((await takeBack.call({ id, digest: plan?.digest })) ?? null);
  const refused = plan?.steps.some((step) => step.refused.length > 0) ?? false;
  return (
    <Dialog
      onClose={onClose}
      title="Take back this apply"
      icon="restart"
      size="lg"
      leave={report ? 'Close' : 'Cancel'}
      footer={
        !report && (
          <Button
            size="lg"
            variant={plan?.questions.length ? 'danger' : 'primary'}
            busy={takeBack.isBusy}
            isDisabled={!plan || refused}
            onPress={() => void takeNow()}
          >
            Take back
          </Button>
        )
      }
    >
      {error && !report && !takeBack.isBusy && <ErrorNote error={error} />}
      {takeBack.error && <ErrorNote error={takeBack.error} />}
      {report && <ApplyReportView report={report} done="Taken back" />}
      {plan && !report && (
        <>
          <IrreversibleNote steps={plan.steps} />
          {plan.questions.length > 0 && (
            <Note kind="down" title="This loses messages">
              {plan.questions.map(({ name, text }) => (
                <p key={name}>{text}</p>
              ))}
            </Note>
          )}
          {plan.remarks.length > 0 && (
            <Note kind="late" title="Before you do this">
              {plan.remarks.map((text) => (
                <p key={text}>{withCode(text)}</p>
              ))}
            </Note>
          )}
          <p>
            <b className="fw-semi">{title}</b>
          </p>
          {plan.steps.length === 0 && <p>The servers already have the state from before.</p>}
          <ul className={styles.steps}>
            {plan.steps.map((step) => (
              <li key={step.id}>
                {step.title}
                {[...step.refused, ...step.loses].map((why) => (
                  <p key={why} className="text-late">
                    {why}
                  </p>
                ))}
              </li>
            ))}
          </ul>
        </>
      )}
    </Dialog>
  );
}
