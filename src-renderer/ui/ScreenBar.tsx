import { createContext, useContext, type ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './ScreenBar.module.css';

interface ScreenBarProps {
  title: string;
  /** The breadcrumb before the title, such as a link back to the list. */
  crumb?: ReactNode;
  /** Content after the title, such as links to the screen's views, chips or tabs. */
  children?: ReactNode;
  /** At the right end: actions, the primary one last. */
  actions?: ReactNode;
  /** Moves the actions to a second line when they do not fit. Use it for a bar whose content cannot be truncated. */
  wraps?: boolean;
}

/** The length in characters up to which a title is never shortened. */
const SHORT = 12;

/** Content for the bar of every screen, placed before the screen's own actions. */
export const BarExtras = createContext<ReactNode>(null);

/** The bar at the top of every screen: title on the left, actions on the right. */
export function ScreenBar({ title, crumb, children, actions, wraps = false }: ScreenBarProps) {
  const extras = useContext(BarExtras);
  return (
    <header className={cx(styles.bar, wraps && styles.wraps)}>
      {crumb && <span className={styles.crumb}>{crumb}</span>}
      <h1 className={cx(styles.title, title.length <= SHORT && styles.short)} tabIndex={-1}>
        {title}
      </h1>
      {children}
      {extras && <span className={styles.extras}>{extras}</span>}
      <span className={cx(styles.actions, 'press-only')}>{actions}</span>
    </header>
  );
}

/** A thin vertical line that separates the title of a `ScreenBar` from the controls after it. */
export function BarDivider() {
  return <span className={styles.divider} aria-hidden="true" />;
}
