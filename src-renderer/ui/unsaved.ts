import { useEffect, useId } from 'react';
import { Emitter } from '#basics/emitter.ts';

/** Something that the user has typed and that exists only in this page. */
export interface Unsaved {
  /** The name to show in the confirmation before the work is lost: "The request charge.yaml". */
  name: string;
  /** Whether the work is in the session storage, so that only closing the window loses it. */
  survivesReload?: boolean;
  /**
   * Whether the work is the input of an open dialog. `leavePage` does not ask about such work, so that a button in that
   * dialog can leave the page.
   */
  isInDialog?: boolean;
}

interface Store<State> {
  getState(): State;
  subscribe(listener: (state: State) => void): unknown;
}

/**
 * The unsaved work, keyed by the store or component that reported it. `app/use-unsaved-guard.ts` asks the user before
 * any of it is lost.
 */
const registry = new Map<string, readonly Unsaved[]>();
const listeners = new Emitter();

/** All unsaved work of this page. */
export function unsavedWork(): Unsaved[] {
  return [...registry.values()].flat();
}

/** Whether this source has unsaved work. */
export function hasUnsaved(source: string): boolean {
  return registry.has(source);
}

/** Calls the listener after each change of the unsaved work. Returns a function that unsubscribes. */
export function subscribeUnsaved(listener: () => void): () => void {
  return listeners.on(listener);
}

/** Replaces the unsaved work of one source. */
export function setUnsaved(source: string, work: readonly Unsaved[]): void {
  if (JSON.stringify(registry.get(source) ?? []) === JSON.stringify(work)) return;
  if (work.length === 0) registry.delete(source);
  else registry.set(source, work);
  listeners.emit();
}

/**
 * Watches a store that holds unsaved work, and keeps the registry up to date with what `select` returns. It never
 * unsubscribes, so use it only for stores that live as long as the page.
 */
export function trackUnsaved<State>(source: string, store: Store<State>, select: (state: State) => Unsaved[]): void {
  setUnsaved(source, select(store.getState()));
  store.subscribe((state) => setUnsaved(source, select(state)));
}

/** Registers a component's unsaved work for as long as the component is mounted. Pass `false` while there is none. */
export function useUnsaved(work: Unsaved | false): void {
  const source = useId();
  useEffect(() => setUnsaved(source, work ? [work] : []));
  useEffect(() => () => setUnsaved(source, []), [source]);
}
