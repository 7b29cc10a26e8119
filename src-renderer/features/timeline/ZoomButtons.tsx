import type { ReactNode } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { MAX_SPAN_MS, MIN_SPAN_MS } from './time-window.ts';
import styles from './ZoomButtons.module.css';

interface ZoomButtonsProps {
  span: number;
  /** The length of the visible time range, as text. */
  label: string;
  onZoom: (factor: number) => void;
  /** Extra buttons, shown before the zoom buttons. */
  children: ReactNode;
}

/** The buttons that zoom the timeline in and out. Ctrl with the wheel, and the keys + and −, do the same. */
export function ZoomButtons({ span, label, onZoom, children }: ZoomButtonsProps) {
  return (
    <div className={cx(styles.zoom, 'press-only')} role="group" aria-label={`Timeline shows ${label}`}>
      {children}
      <IconButton
        icon="minus"
        label={`Show more than ${label}`}
        keys="−"
        size="sm"
        isDisabled={span >= MAX_SPAN_MS}
        onPress={() => onZoom(2)}
      />
      <IconButton
        icon="plus"
        label={`Show less than ${label}`}
        keys="+"
        size="sm"
        isDisabled={span <= MIN_SPAN_MS}
        onPress={() => onZoom(0.5)}
      />
    </div>
  );
}
