import type { ReactNode } from 'react';
import styles from './EmptyState.module.css';
import { Icon, type IconName } from './Icon.tsx';

interface EmptyStateProps {
  icon: IconName;
  title: string;
  /** What the user can do, or what to expect. */
  children?: ReactNode;
  /** The buttons: at most one primary button, and one that offers an example. */
  actions?: ReactNode;
}

/** Shown instead of an empty list: what is missing, and the next step. */
export function EmptyState({ icon, title, children, actions }: EmptyStateProps) {
  return (
    <section className={styles.empty}>
      <Icon name={icon} size={20} className="text-3" />
      <div>
        <h2 className={styles.title}>{title}</h2>
        {children && <div className={styles.text}>{children}</div>}
        {actions && <div className={styles.actions}>{actions}</div>}
      </div>
    </section>
  );
}
