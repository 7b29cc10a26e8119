import { addClients } from '#features/canvas/model/gesture/add-clients.ts';
import type { BoxKind } from '#features/design/model/wiring/offer.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { nextTitles } from '#renderer/features/design/document/history.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Kbd } from '#renderer/ui/Kbd.tsx';
import styles from './AddButtons.module.css';
import { perform } from './canvas-state.ts';
import { add, BOXES } from './commands.ts';
import type { Scene, Selection } from './scene.ts';

interface AddProps {
  scene: Scene;
  selection: Selection;
}

const IN_STRIP: readonly BoxKind[] = ['service', 'subject', 'stream', 'consumer', 'bucket', 'object-store'];
const IN_COLUMNS: readonly BoxKind[] = ['service', 'subject', 'stream', 'bucket', 'reader'];
/** The height of the strip below the drawing that is reserved for the buttons that add boxes (`AddSlots`). */
export const SLOTS_HEIGHT = 40;

/** The buttons above the canvas that add boxes, with undo and redo. */
export function AddStrip({ scene, selection }: AddProps) {
  return (
    <>
      <div className={styles.strip} role="group" aria-label="Add">
        {IN_STRIP.map((kind) => (
          <Button
            key={kind}
            size="sm"
            icon={BOXES[kind].icon}
            aria-label={`Add ${BOXES[kind].label.toLowerCase()}`}
            onPress={() => add(scene, selection, kind)}
          >
            {BOXES[kind].label}
            <Kbd>{BOXES[kind].key}</Kbd>
          </Button>
        ))}
      </div>
      <UndoButtons />
    </>
  );
}

/** The Undo and Redo buttons. Each names the edit that it would undo or redo. */
export function UndoButtons() {
  const history = useDesign((state) => state.history);
  const { undo, redo } = history ? nextTitles(history) : { undo: null, redo: null };
  return (
    <div className={styles.strip}>
      <IconButton
        icon="undo"
        size="sm"
        variant="outline"
        label={undo === null ? 'Undo' : `Undo: ${undo}`}
        keys="Ctrl Z"
        isDisabled={undo === null}
        onPress={useDesign.getState().undo}
      />
      <IconButton
        icon="redo"
        size="sm"
        variant="outline"
        label={redo === null ? 'Redo' : `Redo: ${redo}`}
        keys="Ctrl Y"
        isDisabled={redo === null}
        onPress={useDesign.getState().redo}
      />
    </div>
  );
}

/** Dashed buttons at the foot of each column, which add a box to that column. */
export function AddSlots({ scene, selection }: AddProps) {
  const { columns, height, cards } = scene.drawing;
  // On an empty canvas, place the buttons where the first boxes will appear.
  const top = cards.length === 0 ? height / 2 - 8 : height;
  return columns.map(({ id, x, width }) => (
    <div key={id} className={cx(styles.slots, 'nopan')} style={{ left: x, top, width }}>
      {IN_COLUMNS.filter((kind) => BOXES[kind].column === id).map((kind) => (
        <button
          key={kind}
          type="button"
          aria-label={`New ${BOXES[kind].label.toLowerCase()}`}
          onClick={() => add(scene, selection, kind)}
        >
          <Icon name="plus" size={12} />
          {BOXES[kind].label}
        </button>
      ))}
    </div>
  ));
}

/** The button that makes a design without services playable. */
export function AddClients({ scene }: Pick<AddProps, 'scene'>) {
  const outcome = addClients(scene.canvas);
  return (
    outcome && (
      <Button size="sm" icon="plus" onPress={() => perform(outcome)}>
        Add publishers and readers
      </Button>
    )
  );
}
