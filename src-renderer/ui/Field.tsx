import { useId, type ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './Field.module.css';
import { Icon } from './Icon.tsx';

interface FieldProps {
  label: ReactNode;
  /** Where the label goes. Use `left` of the control in full-screen forms, and `above` it in drawers and dialogs. */
  layout?: 'left' | 'above';
  /** A sentence below or next to the control. */
  help?: ReactNode;
  /** One sentence about the invalid value. */
  error?: string | null | undefined;
  /** Whether the value differs from its default. The field is then marked with a bar in the accent colour. */
  changed?: boolean;
  /** Renders the control. It is passed the ARIA attributes that link the control to the label, help text and error. */
  children: (ids: FieldIds) => ReactNode;
}

/** Attributes for the control of a field. */
export interface FieldIds {
  'aria-labelledby': string;
  'aria-describedby': string;
  'aria-invalid': boolean;
}

/** A control with its label, help and error. */
export function Field({ label, layout = 'above', help, error, changed = false, children }: FieldProps) {
  const id = useId();
  const ids = { 'aria-labelledby': `${id}l`, 'aria-describedby': `${id}h ${id}e`, 'aria-invalid': Boolean(error) };
  return (
    <div className={cx(styles.field, styles[layout], changed && styles.changed)}>
      <span id={ids['aria-labelledby']} className={styles.label}>
        {label}
      </span>
      <div className="row gap-6 shrinks">{children(ids)}</div>
      <span id={`${id}h`} className={styles.help}>
        {help}
      </span>
      <span id={`${id}e`} className={styles.error}>
        {error && (
          <>
            <Icon name="error" size={14} />
            {error}
          </>
        )}
      </span>
    </div>
  );
}
