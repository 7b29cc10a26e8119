import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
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

/** How far a new window is moved from the one that opened it, if the screen has no room for both. */
const OFFSET = 48;

/** The place for a new window: at the right or left of another one if it fits, else moved a little from it. */
export function stateBeside(other: Electron.Rectangle): WindowState {
  const { workArea: area } = screen.getDisplayMatching(other);
  const width = Math.min(other.width, area.width - 2 * OFFSET);
  const height = Math.min(other.height, area.height - 2 * OFFSET);
  const fitsX = (x: number): boolean => x >= area.x && x + width <= area.x + area.width;
  const side = [other.x + other.width, other.x - width].find(fitsX);
  if (side !== undefined) return { x: side, y: other.y, width, height, maximized: false };
  const x = [other.x + OFFSET, other.x - OFFSET].find(fitsX) ?? area.x;
  const y = other.y + OFFSET + height <= area.y + area.height ? other.y + OFFSET : area.y;
  return { x, y, width, height, maximized: false };
}

/** Gives a window that has no saved place one beside another window. */
export function placeBeside(file: string, other: Electron.Rectangle): void {
  if (!existsSync(file)) writeWindowState(file, stateBeside(other));
}

/** Saves the window's position and size. Ignores errors, because losing them is harmless. */
export function writeWindowState(file: string, state: WindowState): void {
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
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
