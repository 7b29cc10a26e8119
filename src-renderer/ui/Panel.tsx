import type { ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './Panel.module.css';

interface PanelProps {
  title: ReactNode;
  /** At the right end of the title. */
  end?: ReactNode;
  children: ReactNode;
  className?: string | undefined;
  'data-point'?: string | undefined;
}

/** A part of a screen with an edge and a title. Never one inside another. */
export function Panel({ title, end, children, className, 'data-point': point }: PanelProps) {
  return (
    <section className={cx(styles.panel, className)} data-point={point}>
      <h2 className={styles.title}>
        {title}
        {end && <span className="end text-3 fs-12 fw-regular">{end}</span>}
      </h2>
      {children}
    </section>
  );
}
