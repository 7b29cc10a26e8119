import { lazy, Suspense, useSyncExternalStore, type ComponentType, type SuspenseProps } from 'react';
import { Emitter } from '#basics/emitter.ts';

const waiting = new Emitter();
let arrived = 0;

/**
 * Creates a component whose code is loaded when it is first shown, or when `preload` is called. It must be rendered
 * inside a `WhenLoaded`.
 */
export function lazyPart<Props>(load: () => Promise<ComponentType<Props>>) {
  const part = lazy(async () => {
    const component = await load();
    // Rerender the `WhenLoaded` boundaries in a later task, after React has received the component.
    setTimeout(announceArrival);
    return { default: component };
  });
  return Object.assign(part, { preload: () => void load().catch(() => undefined) });
}

/**
 * A `Suspense` boundary that shows its children as soon as the code of their lazy components has loaded. A plain
 * `Suspense` would keep showing the fallback for 300 ms. That suits code from a network, but not code from the local
 * disk.
 */
export function WhenLoaded(props: Pick<SuspenseProps, 'children' | 'fallback'>) {
  useSyncExternalStore(onArrival, () => arrived);
  return <Suspense {...props} />;
}

function announceArrival(): void {
  arrived += 1;
  waiting.emit();
}

function onArrival(notify: () => void): () => void {
  return waiting.on(notify);
}
