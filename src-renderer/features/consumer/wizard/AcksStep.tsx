import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { FieldGroup, FieldRow, type FieldRowDraft } from '#renderer/features/config/index.ts';
import { RedeliverySchedule } from '../RedeliverySchedule.tsx';
import { BackoffEditor } from './BackoffEditor.tsx';
import { fieldsOf, kindOf } from './consumer-steps.ts';
import styles from './ConsumerForm.module.css';
import { DeadLetterOffer, type DeadLetterPlan } from './DeadLetterOffer.tsx';

interface AcksStepProps {
  draft: FieldRowDraft;
  version: string | null;
  /** The state of the offer to create a stream for dead letters; `null` if the wizard makes no such offer. */
  deadLetters: DeadLetterPlan | null;
}

/**
 * The wizard's step for the ack settings. It also shows the resulting redelivery schedule, and offers to create a
 * stream for dead letters.
 */
export function AcksStep({ draft, version, deadLetters }: AcksStepProps) {
  const config = draft.config as ConsumerConfig;
  const acks = (config.ack_policy ?? 'none') !== 'none';
  return (
    <>
      <FieldGroup
        fields={fieldsOf('acks', kindOf(config))}
        draft={draft}
        version={version}
        rows={{
          backoff: (field) => (
            <FieldRow
              field={field}
              draft={draft}
              control={() => (
                <BackoffEditor
                  value={config.backoff ?? []}
                  onChange={(next) => draft.set('backoff', next)}
                  onUnreadable={(index, text) => draft.setUnreadable(`backoff.${index}`, text)}
                  onBlur={() => draft.touch('backoff')}
                />
              )}
            />
          ),
        }}
      />
      {acks && (
        <>
          <h3 className={styles.heading}>Redelivery without an ack</h3>
          <RedeliverySchedule config={config} />
        </>
      )}
      {deadLetters && <DeadLetterOffer plan={deadLetters} />}
    </>
  );
}
