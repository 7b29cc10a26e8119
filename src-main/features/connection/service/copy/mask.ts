import { jsonpath } from 'json-p3';
import { natsError } from '#basics/errors/nats-errors.ts';
import { parseExactJson } from '#basics/text/exact-json.ts';

type Path = ReturnType<typeof jsonpath.compile>;
type Root = Parameters<Path['query']>[0];

/** Replaces chosen values in payloads and headers, so that the original values never reach the lab. */
export interface Mask {
  /** Returns the masked payload; `null` if the payload is not JSON, so it cannot be masked. */
  payload(data: Uint8Array): Uint8Array | null;
  header(name: string, value: string): string;
}

const HIDDEN = '***';

/**
 * @param masks JSONPaths, which begin with `$`, and names of headers
 * @throws JetlabError `invalid-config` for a path that is not JSONPath
 */
export function maskOf(masks: readonly string[]): Mask {
  const paths = masks.filter((mask) => mask.startsWith('$')).map(compiled);
  const headers = new Set(masks.filter((mask) => !mask.startsWith('$')).map((name) => name.toLowerCase()));
  return {
    header: (name, value) => (headers.has(name.toLowerCase()) ? HIDDEN : value),
    payload(data) {
      // Pass an empty payload unchanged, such as the marker of a deleted key.
      if (paths.length === 0 || data.length === 0) return data;
      const text = Buffer.from(data).toString('utf8');
      // Parse the payload twice. JSONPath filters need plain numbers (`root`), but the copy must keep the exact digits
      // of the numbers that are not masked (`exact`).
      let root: Root;
      let exact: unknown;
      try {
        root = JSON.parse(text) as Root;
        exact = parseExactJson(text, 'digits');
      } catch {
        return null;
      }
      for (const path of paths) {
        for (const { location, value } of path.query(root).nodes) {
          root = replaced(root, location, masked(value)) as Root;
          exact = replaced(exact, location, masked(value));
        }
      }
      return Buffer.from(JSON.stringify(exact));
    },
  };
}

function compiled(path: string): Path {
  try {
    return jsonpath.compile(path);
  } catch (error) {
    const reason = `${path} is not a JSONPath: ${error instanceof Error ? error.message : String(error)}`;
    throw natsError('invalid-config', { field: 'masks', reason });
  }
}

/** Returns a placeholder of the same type as the value, so that the programs under test can still read the message. */
function masked(value: unknown): unknown {
  if (typeof value === 'string') return HIDDEN;
  if (typeof value === 'number') return 0;
  if (typeof value === 'boolean') return false;
  return Array.isArray(value) ? [] : value === null ? null : {};
}

function replaced(root: unknown, [step, ...rest]: readonly (string | number)[], value: unknown): unknown {
  if (step === undefined) return value;
  const inside = root as Record<string | number, unknown>;
  inside[step] = replaced(inside[step], rest, value);
  return root;
}
