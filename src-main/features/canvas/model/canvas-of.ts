import type { Design } from '#features/design/model/document.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';

let last: Canvas | null = null;

/**
 * Returns a design with its system (its services, streams and routes). Caches the last result, because the canvas and
 * its inspector both need it after each edit.
 */
export function canvasOf(design: Design): Canvas {
  if (last?.design !== design) last = { design, system: systemOf(design) };
  return last;
}
