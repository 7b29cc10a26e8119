import type { ReactNode } from 'react';
import { cx } from './cx.ts';
import { Icon, type IconName } from './Icon.tsx';
import styles from './Note.module.css';

interface NoteProps {
  /**
   * Use `late` for a warning, `down` for an error that blocks the user, `ok` for success and `plain` for information.
   */
  kind: 'late' | 'down' | 'ok' | 'plain';
  title?: ReactNode;
  children?: ReactNode;
  /** Up to two buttons. */
  actions?: ReactNode;
  /** Makes screen readers read the note out when it appears. */
  role?: 'status' | 'alert';
  className?: string | undefined;
}

const icons: Record<NoteProps['kind'], IconName> = { late: 'warn', down: 'error', ok: 'check', plain: 'info' };

/** An inline note: an icon, a sentence, and up to two actions. */
export function Note({ kind, title, children, actions, role, className }: NoteProps) {
  return (
    <div className={cx(styles.note, styles[kind], className)} role={role}>
      <Icon name={icons[kind]} className={styles.icon} />
      <div className={styles.words}>
        {title && <strong>{title}</strong>}
        {children && <div>{children}</div>}
        {actions && <div className={styles.actions}>{actions}</div>}
      </div>
    </div>
  );
}
