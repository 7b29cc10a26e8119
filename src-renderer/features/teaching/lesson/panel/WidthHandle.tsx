import { useRef, type KeyboardEvent, type PointerEvent } from 'react';
import { NARROWEST, useLessonView, WIDEST } from '../lesson-view.ts';
import styles from './WidthHandle.module.css';

const STEP = 20;

/**
 * The handle at the right edge that resizes the lesson panel, by dragging or with the arrow keys (ARIA window
 * splitter).
 */
export function WidthHandle() {
  const { width, resize } = useLessonView();
  const from = useRef<{ x: number; width: number; scale: number } | null>(null);
  const onKeyDown = (event: KeyboardEvent) => {
    const to = { ArrowLeft: width - STEP, ArrowRight: width + STEP, Home: NARROWEST, End: WIDEST }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    resize(to);
  };
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    event.currentTarget.setPointerCapture(event.pointerId);
    const scale = document.documentElement.hasAttribute('data-projector') ? 1.25 : 1;
    from.current = { x: event.clientX, width, scale };
  };
  const onPointerMove = (event: PointerEvent) => {
    if (from.current) resize(from.current.width + (event.clientX - from.current.x) / from.current.scale);
  };
  return (
    <div
      role="separator"
      aria-orientation="vertical"
      aria-label="Width of the lesson"
      aria-valuenow={width}
      aria-valuemin={NARROWEST}
      aria-valuemax={WIDEST}
      tabIndex={0}
      className={styles.handle}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={() => (from.current = null)}
      onPointerCancel={() => (from.current = null)}
    />
  );
}
