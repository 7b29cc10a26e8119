import { useConnection } from '@xyflow/react';
import { memo } from 'react';
import type { Item, Point } from '#features/design/model/system/drawing.ts';
import { curve } from '#features/design/model/system/links.ts';
import type { OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Kbd } from '#renderer/ui/Kbd.tsx';
import { refusalText } from './canvas-state.ts';
import styles from './DragHints.module.css';
import type { LineDrag } from './line-drag.ts';
import { boxStyle, type Scene } from './scene.ts';

/**
 * If a drag has more possible targets than this, only the target under the pointer gets a label. The others are only
 * tinted.
 */
const MAX_LABELLED = 40;

/** Draws the line that the user is dragging, and shows on each box what releasing it there would do. */
export function DragHints({ scene, drag }: { scene: Scene; drag: LineDrag }) {
  const pointer = usePointer();
  const drop = pointer && drag.dropAt(pointer);
  const head = scene.headOf(drag.source);
  const start = { x: head.x + head.width, y: head.y + head.height / 2 };
  return (
    <div className={styles.hints} aria-hidden="true">
      <Targets scene={scene} drag={drag} />
      {drop?.target && <Hint scene={scene} item={drop.target} outcome={drop.outcome} state="pointed" />}
      {pointer && (
        <svg className={styles.line}>
          <path d={`M${start.x} ${start.y}${curve(start, pointer)}`} />
          <circle cx={start.x} cy={start.y} r={5} />
          <circle cx={pointer.x} cy={pointer.y} r={4} />
        </svg>
      )}
      {pointer && drop?.target === null && (
        <div className={styles.ghost} style={{ left: pointer.x + 12, top: pointer.y - 14 }}>
          <Label outcome={drop.outcome} />
        </div>
      )}
    </div>
  );
}

/** Shows a sentence below the canvas that says what would happen if the user dropped the dragged line now. */
export function DragStatus({ drag }: { drag: LineDrag }) {
  const pointer = usePointer();
  const outcome = pointer && drag.dropAt(pointer)?.outcome;
  return (
    <>
      <span className="ellipsis" role="status">
        {!outcome
          ? 'Release on a tinted box, or on a free place to add what is missing.'
          : 'offers' in outcome
            ? `Release to ${outcome.offers[0].effect}.`
            : refusalText(outcome.refusal)}
      </span>
      <Kbd>Esc</Kbd>
      <span className="text-3">cancels</span>
    </>
  );
}

function usePointer(): Point | null {
  const connection = useConnection();
  return connection.inProgress ? connection.to : null;
}

const Targets = memo(function Targets({ scene, drag }: { scene: Scene; drag: LineDrag }) {
  const isCrowded = drag.outcomes.size > MAX_LABELLED;
  return [...drag.outcomes].map(([item, outcome]) => {
    // Most lines end at a stream or at a box to the right of where the drag began, so label only those targets.
    // Elsewhere a label would just hide the box's name. For the same reason, a row inside a card gets no "refused"
    // label.
    const isRefusedRow = 'refusal' in outcome && scene.cardOf(item)?.key !== item.key;
    const isAhead = item.x > drag.source.x || item.key.startsWith('stream');
    const isLabelled = !isCrowded && isAhead && !isRefusedRow && !/^(?:subject|domain|input|output) /.test(item.key);
    if (!isLabelled && 'refusal' in outcome) return null;
    return (
      <Hint key={item.key} scene={scene} item={item} outcome={outcome} state={isLabelled ? 'labelled' : 'tinted'} />
    );
  });
});

interface HintProps {
  scene: Scene;
  item: Item;
  outcome: OffersOrRefusal;
  state: 'tinted' | 'labelled' | 'pointed';
}

function Hint({ scene, item, outcome, state }: HintProps) {
  const isRow = scene.cardOf(item)?.key !== item.key;
  return (
    <div
      className={cx(
        styles.target,
        styles[state],
        'refusal' in outcome && styles.refused,
        isRow && styles.row,
        !item.key.startsWith('stream') && !isRow && styles.below,
      )}
      style={boxStyle(scene.headOf(item))}
    >
      {state !== 'tinted' && (
        <span className={styles.label}>
          <Label outcome={outcome} />
        </span>
      )}
    </div>
  );
}

function Label({ outcome }: { outcome: OffersOrRefusal }) {
  return (
    <>
      <Icon name={'offers' in outcome ? 'plus' : 'cut'} size={12} />
      <span>{'offers' in outcome ? outcome.offers[0].label : refusalText(outcome.refusal)}</span>
    </>
  );
}
