import type { MemberStep, PlannedStep } from '#broker/cluster/member/model/member-change.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { StepNumber } from '#renderer/ui/StepNumber.tsx';
import { length } from '#renderer/ui/times.ts';
import styles from './StepList.module.css';

const NUMBERS = { waiting: 'to-come', running: 'now', done: 'done', skipped: 'skipped', failed: 'problem' } as const;
const ACCOUNTS = { system: 'the system account', stream: 'the stream’s account' } as const;

/**
 * Lists the steps of a planned or running change of members, each with its terminal command and the NATS request that
 * it sends.
 */
export function StepList({ steps, now }: { steps: readonly (PlannedStep & Partial<MemberStep>)[]; now: number }) {
  return (
    <ol className={styles.steps} aria-label="Steps">
      {steps.map(({ id, title, command, request, state = 'waiting', startedAt, endedAt, evidence }, index) => (
        <li key={id} className={styles.step} aria-current={state === 'running' ? 'step' : undefined}>
          <StepNumber number={index + 1} state={NUMBERS[state]} />
          <div className={styles.words}>
            <p className={cx(styles.title, state === 'skipped' && 'text-3')}>
              <SafeText text={title} />
              <span className={styles.time}>
                {state === 'skipped' ? 'skipped' : startedAt ? length(Math.max(0, (endedAt ?? now) - startedAt)) : ''}
              </span>
            </p>
            {evidence && (
              <p className="text-2 fs-12">
                <SafeText text={evidence} />
              </p>
            )}
            {command && <Code label={`command of step ${index + 1}`} text={command} wrap />}
            {request && (
              <p className={styles.request}>
                {command?.includes(request.subject) ? (
                  'Sent'
                ) : (
                  <>
                    Sends <code>{JSON.stringify(request.body)}</code> to <code>{request.subject}</code>
                  </>
                )}{' '}
                from {ACCOUNTS[request.account]}
              </p>
            )}
          </div>
        </li>
      ))}
    </ol>
  );
}
