import { cx } from './cx.ts';
import { StepNumber } from './StepNumber.tsx';
import styles from './Steps.module.css';

export interface Step<T extends string> {
  id: T;
  label: string;
  /** The choices made in the step, in a few words. */
  summary?: string;
  /** The step's state. `problem` means that the step has an error. */
  state: 'open' | 'done' | 'problem';
}

interface StepsProps<T extends string> {
  label: string;
  steps: readonly Step<T>[];
  current: T;
  onGo: (step: T) => void;
  /** Shown below the steps. */
  note?: string;
}

/** The steps of a wizard. The user can open any step at any time. */
export function Steps<T extends string>({ label, steps, current, onGo, note }: StepsProps<T>) {
  return (
    <nav aria-label={label} className={styles.steps}>
      <ol>
        {steps.map((step, index) => (
          <li key={step.id}>
            <button
              type="button"
              className={cx(styles.step, step.id === current && styles.current)}
              aria-current={step.id === current ? 'step' : undefined}
              onClick={() => onGo(step.id)}
            >
              <StepNumber number={index + 1} state={numberState(step.state, step.id === current)} />
              <span className="shrinks">
                <span className={styles.label}>{step.label}</span>
                {step.summary && <span className={styles.summary}>{step.summary}</span>}
              </span>
            </button>
          </li>
        ))}
      </ol>
      {note && <p className={styles.note}>{note}</p>}
    </nav>
  );
}

function numberState(state: Step<string>['state'], isCurrent: boolean) {
  if (state === 'problem') return 'problem';
  if (isCurrent) return 'now';
  return state === 'done' ? 'done' : 'to-come';
}
