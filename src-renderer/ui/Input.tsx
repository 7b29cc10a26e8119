import type { ComponentProps, ReactNode } from 'react';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import styles from './Input.module.css';

interface InputProps extends Omit<ComponentProps<'input'>, 'onChange' | 'size' | 'className' | 'value'> {
  value: string;
  onChange: (value: string) => void;
  /** Uses the monospace font, for subjects, names and numbers. */
  mono?: boolean;
  icon?: IconName;
  /** Content inside the field's right edge, such as a unit, a key hint or a clear button. */
  unit?: ReactNode;
  size?: 'sm' | 'md' | 'lg';
  className?: string | undefined;
}

/**
 * A text field. Its accessible name comes from `aria-label`, or from the `FieldIds` that a surrounding `Field`
 * provides.
 */
export function Input({ value, onChange, mono = false, icon, unit, size = 'md', className, ...rest }: InputProps) {
  return (
    <span className={cx(styles.input, mono && styles.mono, size !== 'md' && styles[size], className)}>
      {icon && <Icon name={icon} size={14} className="text-3" />}
      <input
        autoComplete="off"
        spellCheck={false}
        {...rest}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      {unit && <span className={styles.unit}>{unit}</span>}
    </span>
  );
}
