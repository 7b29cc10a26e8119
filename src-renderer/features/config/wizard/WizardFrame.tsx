import { useEffect, useRef, type FormEvent, type KeyboardEvent, type ReactNode } from 'react';
import type { PointName } from '#features/cluster/model/points.ts';
import { matches, shownKeys } from '#renderer/actions/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { Steps, type Step } from '#renderer/ui/Steps.tsx';
import { useFirstFocus } from '#renderer/ui/use-first-focus.ts';
import styles from './WizardFrame.module.css';

interface WizardFrameProps<T extends string> {
  /** The form's name: "New stream". */
  label: string;
  /** The title bar, which is shown above the steps and the form. */
  bar: ReactNode;
  steps: readonly Step<T>[];
  current: T;
  onGo: (step: T) => void;
  /** The step that the main button goes to. Defaults to the next one in `steps`. */
  next?: { id: T; label: string };
  stepsNote: string;
  /** The heading of the step. It gets the focus when the step opens. */
  title: string;
  lead?: string | undefined;
  children: ReactNode;
  /** The side panel, with the estimate of the configuration's effect and the generated code. */
  side: ReactNode;
  /** The text beside the main button, such as "1 warning. You can continue". */
  summary: string;
  submitLabel: string;
  /** The name by which a lesson points at the main button. */
  point?: PointName | undefined;
  onSubmit: () => void;
  isBusy: boolean;
  /** Why the form cannot be submitted now. */
  blocked?: string | null;
}

/**
 * The layout of a wizard: its steps on the left, the form in the middle, and the side panel on the right. Mod+Enter
 * goes to the next step, and submits in the last one.
 */
export function WizardFrame<T extends string>({
  label,
  bar,
  steps,
  current,
  onGo,
  next: given,
  stepsNote,
  title,
  lead,
  children,
  side,
  summary,
  submitLabel,
  point,
  onSubmit,
  isBusy,
  blocked = null,
}: WizardFrameProps<T>) {
  const mark = point && pointMark(point);
  const heading = useRef<HTMLHeadingElement>(null);
  // Focus the heading, in case no field of the first step takes the focus.
  useFirstFocus(heading, true);
  const shown = useRef(current);
  const index = steps.findIndex((step) => step.id === current);
  const before = steps[index - 1];
  const next = given ?? steps[index + 1];
  useEffect(() => {
    if (shown.current === current) return;
    shown.current = current;
    heading.current?.focus({ preventScroll: true });
    heading.current?.closest('[data-scroll]')?.scrollTo({ top: 0 });
    announce(index < 0 ? title : `Step ${index + 1} of ${steps.length}: ${title}`);
  }, [current, index, steps.length, title]);

  const goOn = () => {
    if (next) onGo(next.id);
    else if (blocked === null && !isBusy) onSubmit();
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    goOn();
  };
  const onKey = (event: KeyboardEvent) => {
    // The shortcut needs Mod (Ctrl, or Command on macOS), because Enter alone starts a new line in a list of subjects.
    if (!matches(event.nativeEvent, 'Mod+Enter')) return;
    event.preventDefault();
    event.stopPropagation();
    goOn();
  };
  return (
    <div className="fill-column">
      {bar}
      <div className="fill-row">
        <Steps label={`Steps of ${label}`} steps={steps} current={current} onGo={onGo} note={stepsNote} />
        <form
          className="fill-column"
          aria-label={label}
          noValidate
          onSubmit={submit}
          onKeyDown={onKey}
          // Handle keys on buttons in the capture phase, because buttons stop Enter from bubbling. The form's choice
          // and list controls consist of buttons too.
          onKeyDownCapture={(event) => {
            if (event.target instanceof HTMLButtonElement) onKey(event);
          }}
        >
          <div className={styles.fields} data-scroll="">
            <h2 ref={heading} tabIndex={-1} className={styles.title}>
              {title}
            </h2>
            {lead && <p className={styles.lead}>{lead}</p>}
            {children}
          </div>
          <footer className={styles.foot}>
            <Button size="lg" isDisabled={!before} onPress={() => before && onGo(before.id)}>
              Back
            </Button>
            <span className="text-3 fs-11 end" role="status">
              {blocked ?? summary}
            </span>
            <Keys keys={shownKeys('Mod+Enter')} />
            {next ? (
              <Button size="lg" variant="primary" type="submit" trailing="arrow" {...mark}>
                {next.label}
              </Button>
            ) : (
              <Button size="lg" variant="primary" type="submit" busy={isBusy} isDisabled={blocked !== null} {...mark}>
                {submitLabel}
              </Button>
            )}
          </footer>
        </form>
        {side}
      </div>
    </div>
  );
}
