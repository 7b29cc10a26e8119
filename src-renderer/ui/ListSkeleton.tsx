import type { ReactNode } from 'react';
import styles from './ListSkeleton.module.css';
import { Skeleton } from './Skeleton.tsx';
import { useLongWait } from './use-long-wait.ts';

interface ListSkeletonProps {
  /** The widths in pixels of the placeholder bars, with one array for each row. */
  rows: readonly (readonly number[])[];
  /** The CSS `grid-template-columns` of each row. */
  columns: string;
  /** The space above and below the rows, in pixels. */
  height: number;
  /** The text that says what the list is waiting for, shown after a long wait. */
  children: ReactNode;
}

/** Placeholder rows for a list that is loading. After 5 s, `children` appears below them. */
export function ListSkeleton({ rows, columns, height, children }: ListSkeletonProps) {
  const isLong = useLongWait();
  return (
    <div style={{ padding: `${height}px 16px` }} aria-busy="true">
      {rows.map((widths) => (
        <div key={widths[0]} className={styles.row} style={{ gridTemplateColumns: columns }}>
          {widths.map((width, column) => (
            <Skeleton key={column} width={width} />
          ))}
        </div>
      ))}
      {isLong && (
        <p role="status" className={styles.awaited}>
          {children}
        </p>
      )}
    </div>
  );
}
