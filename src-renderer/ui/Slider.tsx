import { useId, useState, type KeyboardEvent } from 'react';
import { cx } from './cx.ts';
import { isSet, type SliderScale } from './slider-scale.ts';
import styles from './Slider.module.css';
import { toast } from './toasts.ts';
import { useSlider } from './use-slider.ts';

interface SliderProps {
  label: string;
  /** The value in effect. Pass `mixed` if the slider controls several values and they differ. */
  value: number | 'mixed';
  scale: SliderScale;
  /** Called when the user has stopped moving the slider. If it rejects, the slider returns to `value`. */
  onCommit: (value: number) => Promise<unknown>;
  isDisabled?: boolean;
  /** Why the slider is disabled, or what its value means. */
  help?: string | undefined;
}

/**
 * A slider with a text field for its value, such as an added delay. It is grey at the neutral value, and otherwise
 * magenta.
 */
export function Slider({ label, value, scale, onCommit, isDisabled = false, help }: SliderProps) {
  const id = useId();
  const known = value === 'mixed' ? scale.neutral : value;
  const { shown, choose, trackHandlers, thumbHandlers } = useSlider({ value: known, scale, isDisabled, onCommit });
  const isMixed = value === 'mixed' && shown === known;
  const isOn = isMixed || isSet(scale, shown);
  const figure = isMixed ? 'mixed' : scale.format(shown);
  const share = scale.toShare(shown);
  const neutral = scale.toShare(scale.neutral);
  return (
    <div className={cx(styles.row, isOn && styles.set, isDisabled && styles.off)} title={help}>
      <span id={id} className={styles.label}>
        {label}
      </span>
      <div className={styles.track} {...trackHandlers}>
        <span className={styles.rail} />
        <span
          className={styles.fill}
          style={{ left: percent(Math.min(share, neutral)), width: percent(Math.abs(share - neutral)) }}
        />
        <span
          role="slider"
          tabIndex={isDisabled ? -1 : 0}
          aria-labelledby={id}
          aria-valuemin={0}
          aria-valuemax={100}
          aria-valuenow={Math.round(share * 100)}
          aria-valuetext={figure}
          aria-disabled={isDisabled}
          aria-describedby={help ? `${id}h` : undefined}
          className={styles.thumb}
          style={{ left: percent(share) }}
          {...thumbHandlers}
        />
      </div>
      {help && (
        <span id={`${id}h`} hidden>
          {help}
        </span>
      )}
      <Figure
        label={`${label}, exact value`}
        figure={figure}
        help={help}
        isDisabled={isDisabled}
        parse={(text) => scale.parse(text)}
        onTyped={(typed) => choose(typed, 'now')}
        onReset={() => choose(scale.neutral, 'now')}
      />
    </div>
  );
}

interface FigureProps {
  label: string;
  figure: string;
  help: string | undefined;
  isDisabled: boolean;
  parse: (text: string) => number | null;
  onTyped: (value: number) => void;
  onReset: () => void;
}

/**
 * A text field for the slider's value. Enter or leaving the field applies the text, and Esc cancels. An empty field
 * resets the slider to its neutral value.
 */
function Figure({ label, figure, help, isDisabled, parse, onTyped, onReset }: FigureProps) {
  const [typed, setTyped] = useState<string | null>(null);
  const isWrong = typed !== null && typed.trim() !== '' && parse(typed) === null;
  const finish = () => {
    if (typed === null) return;
    if (typed.trim() === '') onReset();
    const value = parse(typed);
    if (value !== null && typed !== figure) onTyped(value);
    setTyped(null);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter' && isWrong) toast({ tone: 'late', title: `${typed} is not a valid value`, text: help });
    else if (event.key === 'Enter') {
      finish();
      event.currentTarget.select();
    } else if (event.key === 'Escape' && typed !== null) setTyped(null);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <input
      type="text"
      className={styles.figure}
      aria-label={label}
      aria-invalid={isWrong}
      autoComplete="off"
      spellCheck={false}
      disabled={isDisabled}
      value={typed ?? figure}
      onFocus={(event) => event.currentTarget.select()}
      onChange={(event) => setTyped(event.target.value)}
      onKeyDown={onKeyDown}
      onBlur={() => (isWrong ? setTyped(null) : finish())}
    />
  );
}

function percent(share: number): string {
  return `${Math.round(share * 1000) / 10}%`;
}
