import { renameBox } from '#features/canvas/model/gesture/rename.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { inSlot } from '#renderer/state/slots.tsx';
import { useCanvas } from './canvas-state.ts';

/** Renames a box, unless the running design needs its name. */
export function renameElement(canvas: Canvas, element: ElementId, name: string): OffersOrRefusal {
  const refused = inSlot('canvas.refuseRename')?.(element);
  return refused ?? renameBox(canvas, element, name, { isNew: useCanvas.getState().isNamingNew });
}
