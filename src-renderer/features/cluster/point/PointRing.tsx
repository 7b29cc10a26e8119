import { useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { PointName } from '#features/cluster/model/points.ts';
import { findPoint } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { usePointed } from './pointed.ts';
import styles from './PointRing.module.css';
import { uncover } from './uncover.ts';
import { usePointBox } from './use-point-box.ts';

interface PointRingProps {
  /**
   * The names of the elements that the ring may highlight, by priority: the element that the user should find, then the
   * controls that lead to it. The first one that is on screen gets the ring.
   */
  points: readonly PointName[];
  /** The label on the ring, such as "Step 3". */
  label: string;
  onTaken: (point: PointName | null) => void;
}

/**
 * Draws a ring around the control that the current step of a lesson or lecture refers to. Mouse events pass through the
 * ring. The lesson's panel gives the same information as text.
 */
export function PointRing({ points, label, onTaken }: PointRingProps) {
  const ring = useRef<HTMLDivElement>(null);
  usePointBox(ring, points, onTaken);
  const [first] = points;
  useEffect(() => {
    usePointed.setState({ point: first ?? null });
    return () => usePointed.setState({ point: null });
  }, [first]);
  useEffect(() => {
    // Scrolls the highlighted element into view, once for each step of the lesson.
    const element = first && findPoint(first);
    if (!element) return;
    uncover(element);
    element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [first, label]);
  return createPortal(
    <div ref={ring} className={styles.ring} aria-hidden="true" data-lesson-ring="">
      <span className={cx(styles.label, 'scales')}>{label}</span>
    </div>,
    document.body,
  );
}
