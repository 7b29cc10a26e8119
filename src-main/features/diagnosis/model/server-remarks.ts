/** The fields by which a server reports trouble inside an answer that is otherwise a success. */
const REMARKS = new Set(['error', 'err', 'missing', 'offline', 'offline_reason', 'lost']);
const MAX_REMARKS = 8;
const MAX_LENGTH = 300;

/**
 * Finds the error, missing, offline and lost entries in a server's answer. Returns up to `MAX_REMARKS` of them, as
 * `path: value`.
 */
export function remarksIn(answer: unknown): string[] {
  return [...new Set(walk(answer, ''))].slice(0, MAX_REMARKS);
}

function* walk(value: unknown, path: string): Generator<string> {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    // Skips the configuration, which contains the user's own texts, such as metadata.
    if (key === 'config') continue;
    const at = Array.isArray(value) ? `${path}[${nameOf(inner) ?? key}]` : path === '' ? key : `${path}.${key}`;
    if (!REMARKS.has(key)) yield* walk(inner, at);
    else if (!isEmpty(inner)) yield `${at}: ${JSON.stringify(inner).slice(0, MAX_LENGTH)}`;
  }
}

function nameOf(item: unknown): string | null {
  return typeof item === 'object' && item !== null && 'name' in item ? String(item.name) : null;
}

function isEmpty(value: unknown): boolean {
  return !value || (typeof value === 'object' && Object.keys(value).length === 0);
}
