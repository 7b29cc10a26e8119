import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import type { Design } from '#features/design/model/document.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import type { Slots } from '#renderer/state/slots.tsx';
import { perform, refusalText } from './drawing/canvas-state.ts';
import { CanvasGuide } from './drawing/CanvasGuide.tsx';
import { renameElement } from './drawing/rename-element.ts';
import type { Scene, Selection } from './drawing/scene.ts';
import { RunningView } from './programs/RunningView.tsx';
import { ServicePlan } from './ServicePlan.tsx';
import { SystemView } from './system/SystemView.tsx';

/** What the canvas adds to the Designer. */
export const canvasSlots: Partial<Slots> = {
  'designer.system': SystemView,
  'designer.running': RunningView,
  'inspector.guide': CanvasGuide,
  'inspector.service': ServicePlan,
  'designer.rename'(design, element, name) {
    const outcome = renameElement(canvasOf(design), element, name);
    if ('refusal' in outcome) return refusalText(outcome.refusal);
    perform(outcome);
    return null;
  },
};

/* The places of the canvas for a design that runs. */
declare module '#renderer/state/slots.tsx' {
  interface SlotProps {
    /** Above, on and below the drawing. */
    'canvas.strip': object;
    'canvas.figures': { scene: Scene };
    'canvas.below': { canvas: Canvas; selection: Selection };
    /** In the inspector, while nothing or a service is selected. */
    'canvas.guide': { design: Design };
    'canvas.service': { service: string; subjects: string[] };
  }

  interface SlotFunctions {
    /** The refusal for an element that must keep its name at present, or `null`. */
    'canvas.refuseRename': (element: ElementId) => OffersOrRefusal | null;
  }
}
