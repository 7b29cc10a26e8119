import type { KvOperation } from './kv-entry.ts';

/** The state of a listed key. `gone`: its messages left the stream without a marker, by a limit or a purge. */
export type KeyState = KvOperation | 'gone';

/** A list of keys has one letter for each state, because it can be long. */
export const KEY_LETTERS: Record<KeyState, string> = { put: 'p', delete: 'd', purge: 'g', expired: 'x', gone: 'n' };

const STATES = new Map(Object.entries(KEY_LETTERS).map(([state, letter]) => [letter, state as KeyState]));

export function keyStateOf(letter = ''): KeyState {
  return STATES.get(letter) ?? 'put';
}
