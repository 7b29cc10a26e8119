/**
 * A backup of a design's text that the host may not have yet. It stays in the browser's storage until the text is
 * saved, so that a crash of the window or the host does not lose it.
 */
interface Kept {
  /** The version of the file from which the text was made. */
  base: string;
  text: string;
}

const key = (id: string) => `jetlab.design.${id}`;
/** The maximum length of a backed-up text. The browser's storage would refuse a longer one. */
const MAX_CHARACTERS = 2_000_000;

export function keepText(id: string, base: string, text: string): void {
  if (text.length > MAX_CHARACTERS) return;
  try {
    localStorage.setItem(key(id), JSON.stringify({ base, text } satisfies Kept));
  } catch {
    // Ignored: the browser's storage is unavailable or full. There is then no backup, but saving to the host still
    // works.
  }
}

export function forgetKept(id: string): void {
  try {
    localStorage.removeItem(key(id));
  } catch {
    // The browser has no storage, so there is no backup to delete.
  }
}

/** The backup of a design's unsaved text; `null` if there is none, or if it equals the file's `text`. */
export function keptText(id: string, text: string): Kept | null {
  try {
    const kept = JSON.parse(localStorage.getItem(key(id)) ?? 'null') as Kept | null;
    return kept?.text === text ? null : kept;
  } catch {
    return null;
  }
}
