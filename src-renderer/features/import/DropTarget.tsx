import { useState, type DragEvent, type ReactNode } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import styles from './DropTarget.module.css';
import { givenIn, type Given } from './given.ts';

interface DropTargetProps {
  onDrop: (given: Promise<Given>) => void;
  className: string;
  children: ReactNode;
}

/** Accepts files and folders that the user drops. Ignores drags that start inside the screen. */
export function DropTarget({ onDrop, className, children }: DropTargetProps) {
  const [isOver, setOver] = useState(false);
  const hasFiles = (event: DragEvent) => event.dataTransfer.types.includes('Files');
  return (
    <div
      className={cx(styles.target, className, isOver && styles.over)}
      role="presentation"
      onDragOver={(event) => {
        if (!hasFiles(event)) return;
        event.preventDefault();
        event.stopPropagation();
        setOver(true);
      }}
      onDragLeave={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget as Node | null)) setOver(false);
      }}
      onDrop={(event) => {
        if (!hasFiles(event)) return;
        event.preventDefault();
        event.stopPropagation();
        setOver(false);
        const given = givenIn(event.dataTransfer);
        if (given) onDrop(given);
      }}
    >
      {children}
      {isOver && <div className={styles.word}>Drop to open it as a design</div>}
    </div>
  );
}
