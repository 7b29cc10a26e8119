import { useMemo, type ReactNode } from 'react';
import type { Design } from '#features/design/model/document.ts';
import { layOutByDomain } from '#features/design/model/system/by-domain.ts';
import { draw } from '#features/design/model/system/draw.ts';
import { THEMED } from '#features/design/model/system/palette.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { useHost } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { shapeElement } from '../parts/shape-element.ts';
import { startDesign } from './design-files.ts';
import styles from './DesignStarts.module.css';
import { BLANK, SAMPLES, type Start } from './starts.ts';

/** The canvas size for which a sample design is laid out. Its preview image is that layout, scaled down. */
const FRAME = { width: 880, height: 520 };

/**
 * Shows a card for an empty design, and a card with a preview for each sample design. A click creates a design from
 * that card and opens it on the canvas.
 */
export function DesignStarts({ isLarge }: { isLarge: boolean }) {
  return (
    <ul className={cx(styles.starts, isLarge && styles.large)} aria-label="Start a design">
      <StartCard start={BLANK}>
        <span className={styles.blank}>
          <Icon name="plus" size={20} />
        </span>
      </StartCard>
      {SAMPLES.map((start) => (
        <StartCard key={start.id} start={start}>
          <Picture design={start.design} />
        </StartCard>
      ))}
    </ul>
  );
}

function StartCard({ start, children }: { start: Start; children: ReactNode }) {
  const host = useHost();
  return (
    <li>
      <button type="button" className={styles.card} onClick={() => void startDesign(host, start)}>
        {children}
        <b>{start.title}</b>
        <span>{start.about}</span>
      </button>
    </li>
  );
}

function Picture({ design }: { design: () => Design }) {
  const drawing = useMemo(() => layOutByDomain(systemOf(design()), FRAME), [design]);
  return (
    <svg className={styles.picture} viewBox={`0 0 ${drawing.width} ${drawing.height}`} aria-hidden>
      {draw(drawing, { palette: THEMED }).map(shapeElement)}
    </svg>
  );
}
