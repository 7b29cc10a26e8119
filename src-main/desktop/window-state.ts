import { readFileSync, writeFileSync } from 'node:fs';
import { screen } from 'electron';
import { z } from 'zod';

const WindowState = z.object({
  x: z.number().int().optional(),
  y: z.number().int().optional(),
  width: z.number().int().min(1024).max(16_384),
  height: z.number().int().min(700).max(16_384),
  maximized: z.boolean(),
});
export type WindowState = z.infer<typeof WindowState>;

const FIRST: WindowState = { width: 1440, height: 900, maximized: false };

/**
 * Reads the window's last position and size. Returns the default size if none is saved, or if the saved position is on
 * no current screen.
 */
export function readWindowState(file: string): WindowState {
  const kept = WindowState.safeParse(readJson(file));
  if (!kept.success) return FIRST;
  return isOnSomeScreen(kept.data) ? kept.data : { ...FIRST, maximized: kept.data.maximized };
}

/** Saves the window's position and size. Ignores errors, because losing them is harmless. */
export function writeWindowState(file: string, state: WindowState): void {
  try {
    writeFileSync(file, JSON.stringify(state));
  } catch {
    // Without the file, the next start uses the default size.
  }
}

function readJson(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}

function isOnSomeScreen({ x, y, width }: WindowState): boolean {
  if (x === undefined || y === undefined) return true;
  return screen.getAllDisplays().some(({ workArea: area }) => {
    const overlap = Math.min(x + width, area.x + area.width) - Math.max(x, area.x);
    return overlap >= 100 && y >= area.y && y < area.y + area.height - 40;
  });
}
