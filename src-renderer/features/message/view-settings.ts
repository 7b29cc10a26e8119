/** The settings for the extra columns of a stream's message list. They are kept in local storage. */
export interface ViewSettings {
  /** The JSON paths of the payload that are shown as columns. */
  columns: readonly string[];
  withPreview: boolean;
}

const KEY = 'jetlab.messages';
const NONE: ViewSettings = { columns: [], withPreview: false };
const MAX_STREAMS = 200;
export const MAX_COLUMNS = 6;

export function readSettings(stream: string): ViewSettings {
  const found = all()[stream];
  const columns = Array.isArray(found?.columns) ? found.columns.filter((path) => typeof path === 'string') : [];
  return { ...NONE, columns: columns.slice(0, MAX_COLUMNS), withPreview: found?.withPreview === true };
}

export function keepSettings(stream: string, settings: ViewSettings): void {
  const { [stream]: _, ...rest } = all();
  const kept = Object.entries(rest).slice(1 - MAX_STREAMS);
  try {
    localStorage.setItem(KEY, JSON.stringify(Object.fromEntries([...kept, [stream, settings]])));
  } catch {
    // Ignore the error. If local storage is unavailable, the columns are just lost when the screen closes.
  }
}

function all(): Record<string, Partial<ViewSettings>> {
  try {
    const value: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    return typeof value === 'object' && value !== null ? (value as Record<string, Partial<ViewSettings>>) : {};
  } catch {
    return {};
  }
}
