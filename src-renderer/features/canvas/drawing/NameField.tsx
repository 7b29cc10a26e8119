import { kindAndName, type ElementId } from '#features/design/model/system/system.ts';
import { RenameField } from '#renderer/features/design/map/RenameField.tsx';
import { nameNew, perform, refusalText, useCanvas } from './canvas-state.ts';
import styles from './Canvas.module.css';
import { renameElement } from './rename-element.ts';
import type { Scene } from './scene.ts';

interface NameFieldProps {
  scene: Scene;
  element: ElementId;
  /** Called when the user has ended the input with Enter or Esc. */
  onDone: () => void;
}

/** The field on a box in which the user types its name. */
export function NameField({ scene, element, onDone }: NameFieldProps) {
  const name = shownName(scene, element);
  // Fall back to a fixed position, because in a very large design a subject may not be drawn individually.
  const { x, y } = scene.item(element) ?? { x: 16, y: 36 };
  const close = () => {
    useCanvas.setState({ naming: null, isNamingNew: false });
    if (document.activeElement instanceof HTMLInputElement && document.activeElement.closest(`.${styles.name}`))
      onDone();
  };
  const rename = (to: string): string | null => {
    const outcome = to === name ? null : renameElement(scene.canvas, element, to);
    if (outcome && 'refusal' in outcome) return refusalText(outcome.refusal);
    const { isNamingNew } = useCanvas.getState();
    close();
    if (isNamingNew) nameNew(outcome, to);
    else perform(outcome);
    return null;
  };
  return (
    <div className={`${styles.name} nodrag nopan`} style={{ left: x + 2, top: y + 2 }}>
      <RenameField path={element} token={name} onDone={rename} onCancel={close} />
    </div>
  );
}

function shownName({ canvas }: Scene, element: ElementId): string {
  const [kind, name] = kindAndName(element);
  if (kind === 'stream') return canvas.system.stores.find((store) => store.name === name)?.label ?? name;
  return kind === 'consumer' ? name.slice(name.indexOf('/') + 1) : name;
}
