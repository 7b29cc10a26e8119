import { useId, useState, type FormEvent } from 'react';
import type { LessonStepView } from '#features/teaching/model/lesson/lesson.ts';
import { useCall } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ChoiceCards } from '#renderer/ui/ChoiceCards.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './PredictionForm.module.css';

type Prediction = NonNullable<LessonStepView['prediction']>;

interface PredictionFormProps {
  step: string;
  prediction: Prediction;
}

/**
 * The form in which the learner predicts a result, by choosing an option or typing a number. A chosen option is saved
 * at once. The learner can change the prediction until the result has been measured.
 */
export function PredictionForm({ step, prediction }: PredictionFormProps) {
  const { question, asks, answer, isOpen } = prediction;
  const call = useCall('lesson.answer');
  const keep = async (value: string | number) => {
    if ((await call.call({ step, value })) !== undefined) announce('Your prediction is saved.');
  };
  return (
    <div className={styles.form} role="group" aria-label="Prediction">
      <p className="prose fw-medium">
        <SafeText text={question} />
      </p>
      {asks.kind === 'choice' ? (
        <ChoiceCards
          isList
          label={question}
          options={asks.choices.map(({ id, text }) => ({ id, label: <SafeText text={text} /> }))}
          value={typeof answer === 'string' ? answer : null}
          onChange={(id) => void keep(id)}
          isDisabled={!isOpen}
        />
      ) : (
        <NumberForm {...prediction} asks={asks} isBusy={call.isBusy} onKeep={(value) => void keep(value)} />
      )}
      {call.error && <ErrorNote error={call.error} />}
      {(answer !== null || !isOpen) && (
        <p className="line gap-6 text-2 fs-12">
          <Icon name={isOpen ? 'check' : 'lock'} size={14} />
          {formatKept(prediction)}
        </p>
      )}
    </div>
  );
}

interface NumberFormProps extends Prediction {
  asks: Extract<Prediction['asks'], { kind: 'number' }>;
  isBusy: boolean;
  onKeep: (value: number) => void;
}

function NumberForm({ question, asks, answer, isOpen, isBusy, onKeep }: NumberFormProps) {
  const [typed, setTyped] = useState(answer === null ? '' : String(answer));
  const range = useId();
  const value = readNumber(asks, typed);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    // The button disappears when the prediction is saved, so move the focus to the field.
    event.currentTarget.querySelector('input')?.focus();
    if (value !== null && isOpen) onKeep(value);
  };
  return (
    <form className={styles.form} onSubmit={submit}>
      <div className={styles.number}>
        <Input
          aria-label={question}
          aria-describedby={range}
          aria-invalid={typed !== '' && value === null}
          mono
          inputMode="decimal"
          unit={asks.unit}
          value={typed}
          onChange={setTyped}
          disabled={!isOpen}
        />
        <span id={range} className="text-3 fs-12">
          {asks.min} to {asks.max}
        </span>
      </div>
      {isOpen && (value === null || value !== answer) && (
        <Button type="submit" variant="primary" busy={isBusy} isDisabled={value === null}>
          {answer === null ? 'Save my prediction' : 'Change my prediction'}
        </Button>
      )}
    </form>
  );
}

/** Parses the typed prediction. Returns `null` if it is not a number in the allowed range. */
function readNumber({ min, max }: NumberFormProps['asks'], typed: string): number | null {
  const number = Number(typed.replaceAll(',', '').trim());
  return typed.trim() !== '' && number >= min && number <= max ? number : null;
}

function formatKept({ answer, isOpen }: Prediction): string {
  if (isOpen) return 'Saved. You can change it until the measurement.';
  return answer === null ? 'You saved no prediction before the measurement.' : 'Saved. The measurement is done.';
}
