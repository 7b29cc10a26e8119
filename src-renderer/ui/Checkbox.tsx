import type { ReactNode } from 'react';
import { Checkbox as AriaCheckbox } from 'react-aria-components/Checkbox';
import styles from './Checkbox.module.css';
import { cx } from './cx.ts';
import { Icon } from './Icon.tsx';

interface CheckboxProps {
  isOn: boolean;
  onChange: (isOn: boolean) => void;
  isDisabled?: boolean;
  /** The label next to the box. */
  children: ReactNode;
}

/** A checkbox, for a choice that takes effect only when the user submits its form. */
export function Checkbox({ isOn, onChange, isDisabled = false, children }: CheckboxProps) {
  return (
    <AriaCheckbox isSelected={isOn} onChange={onChange} isDisabled={isDisabled} className={cx(styles.checkbox)}>
      <span className={cx(styles.box)} aria-hidden="true">
        {isOn && <Icon name="check" size={12} />}
      </span>
      {children}
    </AriaCheckbox>
  );
}
