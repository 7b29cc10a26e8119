import type { WebContents } from 'electron';

/** Electron's standard menu uses the same step. One whole level is 20 %. */
const STEP = 0.5;
const [MIN, MAX] = [-4, 5];

export function zoom(contents: WebContents, how: 'in' | 'out' | 'reset'): void {
  const level = { in: contents.getZoomLevel() + STEP, out: contents.getZoomLevel() - STEP, reset: 0 }[how];
  contents.setZoomLevel(Math.min(MAX, Math.max(MIN, level)));
}
