import { cx } from '#renderer/ui/cx.ts';
import { cutPath, linePath, wavePath } from './link-path.ts';
import type { LinkView } from './link-view.ts';
import styles from './LinkLines.module.css';
import type { LinkLine } from './topology/boxes.ts';

interface LinkLinesProps {
  lines: readonly LinkLine[];
  views: ReadonlyMap<string, LinkView>;
  /** The links that would be cut if the user released the drag now. They are already drawn as cut. */
  previewCut: readonly string[];
  width: number;
  height: number;
}

/**
 * A cut link is drawn with a gap around its label and a short crossbar at each end of the gap. This is the distance
 * between label and crossbar, in px.
 */
const BESIDE = 9;
const LABEL_HEIGHT = 24;

/** Draws the links as lines between the node cards. LinkLabel adds the text. */
export function LinkLines({ lines, views, previewCut, width, height }: LinkLinesProps) {
  return (
    <svg className={styles.lines} width={width} height={height} aria-hidden="true">
      {lines.map((line) => {
        const view = views.get(line.id);
        const shape = previewCut.includes(line.id) ? 'cut' : view?.shape;
        return view && shape && <Line key={line.id} line={line} view={{ ...view, shape }} />;
      })}
    </svg>
  );
}

function Line({ line, view }: { line: LinkLine; view: LinkView }) {
  if (view.shape === 'wave') return <path className={styles.wave} d={wavePath(line.from, line.to)} />;
  if (view.shape === 'cut') {
    const { ends, stops } = cutPath(line.from, line.to, line.label, gapOf(line, view.label));
    return (
      <>
        <path className={styles.cut} d={ends} />
        <path className={styles.stops} d={stops} />
      </>
    );
  }
  const lineClass = view.shape === 'whole' ? styles.whole : view.tone === 'accent' ? styles.handshake : styles.dotted;
  return <path className={cx(lineClass)} d={linePath(line.from, line.to)} />;
}

/** Returns the length of the part of a line that is covered by its label, plus a margin at both ends. */
function gapOf({ from, to }: LinkLine, label: string): number {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [cos, sin] = [Math.abs(to.x - from.x) / length, Math.abs(to.y - from.y) / length];
  return Math.min(labelWidth(label) / Math.max(cos, 0.01), LABEL_HEIGHT / Math.max(sin, 0.01)) + 2 * BESIDE;
}

/** Estimates the width of a label in px: 12 px medium text, plus icon, gap, padding and border. */
function labelWidth(text: string): number {
  return text.length * 6.4 + 38;
}
