import { fillSlots, type Slots } from '#renderer/state/slots.tsx';
import { canvasSlots } from './canvas/designer-slots.ts';
import { DesignerScreen } from './design/screen/DesignerScreen.tsx';
import { importSlots } from './import/designer-slots.tsx';
import { playSlots } from './play/designer-slots.tsx';
import { rolloutSlots } from './rollout/designer-slots.tsx';

/** What other features add to the Designer. It loads with that screen, so that the window starts without it. */
const PARTS: readonly Partial<Slots>[] = [importSlots, rolloutSlots, canvasSlots, playSlots];

/** Fills the slots of the Designer, and returns its screen. */
export function assembleDesigner(): typeof DesignerScreen {
  for (const slots of PARTS) fillSlots(slots);
  return DesignerScreen;
}
