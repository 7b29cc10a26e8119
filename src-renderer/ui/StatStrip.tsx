import type { ReactNode } from 'react';
import styles from './StatStrip.module.css';

interface StatStripProps {
  label: string;
  /** Labels with their values. Falsy entries are left out. */
  items: readonly (readonly [label: string, value: ReactNode] | null | false)[];
}

/** A row of labelled statistics, shown below the `ScreenBar`. */
export function StatStrip({ label, items }: StatStripProps) {
  return (
    <dl className={styles.strip} aria-label={label}>
      {items.map(
        (item) =>
          item && (
            <div key={item[0]} className={styles.item}>
              <dt>{item[0]}</dt>
              <dd className="mono">{item[1]}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
