import { matches } from '#renderer/actions/index.ts';

/** A keyboard command of the subject map. Navigation keys give a `MapMove` instead. */
export type MapCommand =
  | { is: 'find'; letter: string }
  | { is: 'unfold-all' | 'fit' | 'rename' | 'duplicate' | 'paste' | 'move' | 'remove' | 'menu' }
  | { is: 'zoom'; step: 1 | -1 }
  | { is: 'add'; beside: boolean }
  | { is: 'clip'; how: 'move' | 'copy' };

type Pressed = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'shiftKey' | 'altKey'>;

const COMMANDS: readonly [keys: string, command: MapCommand][] = [
  ['F2', { is: 'rename' }],
  ['Enter', { is: 'rename' }],
  ['.', { is: 'add', beside: false }],
  ['Shift+Enter', { is: 'add', beside: true }],
  ['Insert', { is: 'add', beside: true }],
  ['Mod+D', { is: 'duplicate' }],
  ['Mod+X', { is: 'clip', how: 'move' }],
  ['Mod+C', { is: 'clip', how: 'copy' }],
  ['Mod+V', { is: 'paste' }],
  ['Alt+M', { is: 'move' }],
  ['Delete', { is: 'remove' }],
  ['Backspace', { is: 'remove' }],
  ['ContextMenu', { is: 'menu' }],
  ['Shift+F10', { is: 'menu' }],
  ['*', { is: 'unfold-all' }],
  ['0', { is: 'fit' }],
  ['-', { is: 'zoom', step: -1 }],
  ['=', { is: 'zoom', step: 1 }],
];

/** Returns the command for a key press. A letter begins a search. `null` if the map does not use the key. */
export function mapCommand(event: Pressed): MapCommand | null {
  const found = COMMANDS.find(([keys]) => matches(event, keys));
  if (found) return found[1];
  if (event.key === '+' && !event.ctrlKey && !event.metaKey && !event.altKey) return { is: 'zoom', step: 1 };
  const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
  return isPlain && /^[\p{L}\p{N}_{$]$/u.test(event.key) ? { is: 'find', letter: event.key } : null;
}
