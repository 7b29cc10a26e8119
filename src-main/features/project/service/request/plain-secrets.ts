import { SECRET_NAME } from '#features/message/model/secret-name.ts';
import type { Wrong } from '#platform/workspace/files/yaml/read-yaml-file.ts';

/**
 * The fields of a request or mock that are not searched for secrets. They hold only paths or expected values and are
 * never sent, so it does not matter if a key inside them is named like a secret.
 */
const NOT_SENT = new Set(['keep', 'expect', 'when']);

/** Finds values in a file that are written in plain text although their key looks like that of a secret. */
export function plainSecrets(value: unknown, path: readonly PropertyKey[]): Wrong[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, one]): Wrong[] => {
    const at = [...path, Array.isArray(value) ? Number(name) : name];
    if (NOT_SENT.has(name) && !path.includes('body')) return [];
    if (!SECRET_NAME.test(name) || ![one].flat().some(isPlain)) return plainSecrets(one, at);
    const text = `${name} is a secret, and everybody with this file can read it. Write {{secret.NAME}} in its place`;
    return [{ path: at, text }];
  });
}

function isPlain(value: unknown): boolean {
  return typeof value === 'string' && value !== '' && !value.includes('{{');
}
