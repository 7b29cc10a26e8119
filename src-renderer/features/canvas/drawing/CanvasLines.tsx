import { memo } from 'react';
import { drawLines, type Emphasis } from '#features/design/model/system/draw.ts';
import type { Drawing, Link } from '#features/design/model/system/drawing.ts';
import { THEMED } from '#features/design/model/system/palette.ts';
import { shapeElement } from '#renderer/features/design/parts/shape-element.ts';
import { cx } from '#renderer/ui/cx.ts';
import styles from './Canvas.module.css';

interface CanvasLinesProps {
  drawing: Drawing;
  emphasis: Emphasis | null;
  chosen: readonly Link[];
}

/**
 * Draws the connecting lines behind the canvas's cards. Each line has a wide transparent stroke, so that it is easy to
 * click.
 */
export const CanvasLines = memo(function CanvasLines({ drawing, emphasis, chosen }: CanvasLinesProps) {
  return (
    <svg className={styles.lines} width={drawing.width} height={drawing.height} aria-hidden="true">
      {shapeElement(drawLines(drawing, { palette: THEMED, emphasis }), 0)}
      {drawing.links.map(
        (link) =>
          link.lines.length > 0 && (
            <path
              key={link.key}
              d={link.path}
              data-key={link.key}
              className={cx(styles.line, chosen.some(({ key }) => key === link.key) && styles.chosen)}
            >
              <title>{link.title}</title>
            </path>
          ),
      )}
    </svg>
  );
});
