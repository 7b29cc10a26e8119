import type { ReactNode } from 'react';
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup';
import styles from './ChoiceCards.module.css';
import { cx } from './cx.ts';

interface ChoiceCardsProps<T extends string> {
  label: string;
  options: readonly { id: T; label: ReactNode; figure?: ReactNode; text?: string }[];
  /** The id of the chosen option; `null` if none is chosen yet. */
  value: T | null;
  onChange: (value: T) => void;
  isDisabled?: boolean;
  /** Shows the cards in one column, for short texts. */
  isList?: boolean;
}

/** A choice between a few options, each with a sentence of explanation. */
export function ChoiceCards<T extends string>(props: ChoiceCardsProps<T>) {
  const { label, options, value, onChange, isDisabled = false, isList = false } = props;
  return (
    <RadioGroup
      aria-label={label}
      value={value}
      onChange={(id) => onChange(id as T)}
      isDisabled={isDisabled}
      className={cx(styles.group, isList && styles.list)}
      orientation={isList ? 'vertical' : 'horizontal'}
    >
      {options.map((option) => (
        <Radio key={option.id} value={option.id} className={cx(styles.card)}>
          <span className={cx(styles.head)}>
            <span className={cx(styles.dot)} aria-hidden="true" />
            <span className={cx(styles.label)}>{option.label}</span>
          </span>
          {option.figure}
          {option.text !== undefined && <span className={cx(styles.text)}>{option.text}</span>}
        </Radio>
      ))}
    </RadioGroup>
  );
}
