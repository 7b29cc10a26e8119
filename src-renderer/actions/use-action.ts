import { useEffect, useSyncExternalStore } from 'react';
import { useHost } from '#renderer/host/index.ts';
import { useWorld, worldOf } from '#renderer/state/world.ts';
import { availability, type Action, type ActionTools } from './action.ts';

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
