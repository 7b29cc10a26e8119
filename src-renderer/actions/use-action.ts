import { useEffect, useSyncExternalStore } from 'react';
import { useHost } from '#renderer/host/index.ts';
import { useWorld, worldOf } from '#renderer/state/world.ts';
import type { MenuEntry } from '#renderer/ui/Menu.tsx';
import { availability, type Action, type ActionTools } from './action.ts';
import { shownKeys } from './keys.ts';
import { runAction } from './run-action.ts';

/**
 * Returns the `ActionTools` for a component that shows whether actions are available. The component renders again with
 * each update from the host.
 */
export function useActionTools(): ActionTools {
  return { host: useHost(), world: useWorld() };
}

/** Returns a getter of the current `ActionTools`, for a component that only runs actions. It causes no renders. */
export function useToolsNow(): () => ActionTools {
  const host = useHost();
  useEffect(() => worldOf(host).subscribe(() => undefined), [host]);
  return () => ({ host, world: worldOf(host).current() });
}

/**
 * Returns `true` if an action can run now, or else the reason why not. The component re-renders only when that result
 * changes.
 */
export function useAvailability<C>(action: Action<C>, context: C): true | string {
  const source = worldOf(useHost());
  return useSyncExternalStore(source.subscribe, () => availability(action, context, source.current()));
}

/**
 * Converts an action to a menu entry. Throws for an action whose button must be held down, because a menu entry cannot
 * be held.
 */
export function menuEntry<C>(action: Action<C>, context: C, tools: ActionTools): MenuEntry {
  if (action.kind === 'hold') throw new Error(`${action.id} must be held, so it cannot stand in a menu`);
  const available = availability(action, context, tools.world);
  return {
    id: action.id,
    label: action.title(context),
    icon: action.icon,
    isDisabled: available !== true,
    detail: available === true ? undefined : available,
    keys: action.keys ? shownKeys(action.keys) : undefined,
    onSelect: () => void runAction(action, context, tools).catch(() => {}),
  };
}
