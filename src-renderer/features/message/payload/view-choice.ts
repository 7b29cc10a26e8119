import type { Packing, PayloadForm } from '#features/message/model/payload.ts';

/** View settings for the payloads of one stream or bucket. */
export interface ViewChoice {
  /** `auto` detects the format of each payload. */
  form: PayloadForm | 'auto';
  packing: Packing | 'auto';
  /** The pane to show: the decoded format, the bytes, both, or the text as stored. */
  pane: 'form' | 'hex' | 'both' | 'text';
  /** Whether the payload is pretty-printed with indentation. If not, it is shown exactly as stored. */
  isIndented: boolean;
  /** Full name of a Protobuf type. */
  type: string | null;
}

export const firstChoice: ViewChoice = { form: 'auto', packing: 'auto', pane: 'form', isIndented: true, type: null };

const KEY = 'jetlab.payload';
const MAX_SCOPES = 200;

/** Reads the stored settings. */
export function readChoice(scope: string): ViewChoice {
  const found = all()[scope];
  return typeof found === 'object' && found !== null ? { ...firstChoice, ...found } : firstChoice;
}

export function keepChoice(scope: string, choice: ViewChoice): void {
  const { [scope]: _, ...rest } = all();
  const kept = Object.entries(rest).slice(-MAX_SCOPES + 1);
  try {
    localStorage.setItem(KEY, JSON.stringify(Object.fromEntries([...kept, [scope, choice]])));
  } catch {
    // Ignore the error. If local storage is unavailable, the settings are just lost when the view closes.
  }
}

function all(): Record<string, Partial<ViewChoice>> {
  try {
    const value: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    return typeof value === 'object' && value !== null ? (value as Record<string, Partial<ViewChoice>>) : {};
  } catch {
    return {};
  }
}
