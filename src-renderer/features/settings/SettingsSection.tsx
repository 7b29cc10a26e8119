import type { ReactNode } from 'react';
import styles from './SettingsScreen.module.css';

/** A titled panel of the settings. `/settings#ID` scrolls to it. */
export function SettingsSection({ id, title, children }: { id: string; title: string; children: ReactNode }) {
  return (
    <section className={styles.block} aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <div className={styles.panel}>{children}</div>
    </section>
  );
}
