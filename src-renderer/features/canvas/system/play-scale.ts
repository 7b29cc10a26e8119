import { layOutByDomain } from '#features/design/model/system/by-domain.ts';
import { within, type Size } from '#features/design/model/system/drawing.ts';
import type { System } from '#features/design/model/system/system.ts';

/**
 * The minimum width in px that the canvas's four columns need while the design is edited (`toDraw`) and while it plays
 * (`toPlay`). If less width is available, the drawing is scaled down.
 */
export const NARROWEST = { toDraw: 860, toPlay: 920 };
/**
 * The canvas height in px that the services' boxes need to show their figures while the design plays. If less height is
 * available, the drawing is scaled down.
 */
const HEIGHT_TO_PLAY = 480;
const USUAL_MIN_SCALE = 0.8;
/** The scales to try. Below the last one, the text would be unreadable. */
const SCALES = [1, 0.9, 0.8, 0.72, 0.65];
/** The maximum number of streams that can fit with their measured figures at one of the `SCALES`. */
const MAX_STORES = 12;

/**
 * Returns the scale at which a playing design is drawn in a frame, so that its streams keep space for their measured
 * figures.
 */
export function scaleToPlay(system: System, frame: Size): number {
  const usual = within(frame.height / HEIGHT_TO_PLAY, USUAL_MIN_SCALE, 1);
  const hasFigures = (scale: number): boolean => {
    const size = { width: Math.max(NARROWEST.toPlay, frame.width / scale), height: Math.floor(frame.height / scale) };
    const { cards } = layOutByDomain(system, size, {}, 'play');
    return cards.every(({ key, reserved }) => !key.startsWith('stream') || reserved > 0);
  };
  if (system.stores.length > MAX_STORES) return usual;
  return [usual, ...SCALES.filter((scale) => scale < usual)].find(hasFigures) ?? usual;
}
