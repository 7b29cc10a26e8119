import type { ComponentProps } from 'react';
import styles from './TextArea.module.css';

interface TextAreaProps extends Omit<ComponentProps<'textarea'>, 'onChange' | 'className' | 'value'> {
  value: string;
  onChange: (value: string) => void;
}

/** A multi-line input for data such as a list with one entry per line. Spell checking is off. */
export function TextArea({ value, onChange, rows = 3, ...rest }: TextAreaProps) {
  return (
    <textarea
      autoComplete="off"
      spellCheck={false}
      rows={rows}
      {...rest}
      className={styles.area}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}
