import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './CutPreview.module.css';
import { linePath } from './link-path.ts';
import type { Point } from './topology/boxes.ts';

interface CutPreviewProps {
  drawn: { from: Point; to: Point };
  /** The label that says which links will be cut when the user ends the drag; `null` while the line crosses no link. */
  words: string | null;
  width: number;
  height: number;
}

/** Draws the line that the user is dragging across links to cut them, with a label that says what will be cut. */
export function CutPreview({ drawn, words, width, height }: CutPreviewProps) {
  const { from, to } = drawn;
  return (
    <>
      <svg className={styles.layer} width={width} height={height} aria-hidden="true">
        <path className={styles.line} d={linePath(from, to)} />
      </svg>
      <span
        className={cx(styles.words, words === null && styles.idle, to.x > width - 180 && styles.left)}
        style={{ left: Math.round(to.x), top: Math.round(to.y) }}
        role="status"
      >
        <Icon name="cut" size={14} />
        {words ?? 'Draw across a link to cut it'}
      </span>
    </>
  );
}
