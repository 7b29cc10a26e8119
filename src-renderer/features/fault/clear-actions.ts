import { defineAction } from '#renderer/actions/index.ts';
import type { World } from '#renderer/state/world.ts';
import { counted } from '#renderer/ui/figures.ts';
import { isSetFault } from './read-link.ts';

const setCount = (world: World): number => (world.faults ?? []).filter(isSetFault).length;

/** Clears one fault. If the fault killed nodes, clearing it starts them again. */
export const clearFault = defineAction<{ id: string; title: string }>({
  id: 'fault.clear',
  icon: 'close',
  kind: 'plain',
  label: 'Clear',
  title: ({ title }) => `Clear ${title}`,
  cli: ({ id }) => `jetlab fault clear ${id}`,
  run: ({ id }, { host }) => host.call('fault.clear', { id }),
});

/** Ends every fault, whatever state the lab is in. */
export const clearAllFaults = defineAction({
  id: 'fault.clearAll',
  icon: 'bolt',
  kind: 'plain',
  keys: 'Mod+Shift+Backspace',
  label: 'Clear all',
  title: () => 'Clear all faults',
  detail: (_, world) => `${counted(setCount(world), 'fault')} set`,
  cli: () => 'jetlab fault clear --all',
  available: (_, world) => setCount(world) > 0 || 'No fault is set.',
  run: (_, { host }) => host.call('fault.clearAll', null),
});
