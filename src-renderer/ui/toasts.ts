import { Emitter } from '#basics/emitter.ts';
import type { IconName } from './icons.tsx';

export interface ToastValue {
  id: number;
  tone: 'plain' | 'down' | 'late';
  icon?: IconName;
  title: string;
  text?: string | undefined;
  action?: { label: string; run: () => void };
}

const MAX_SHOWN = 3;
const SHOWN_MS = 6_000;

let shown: readonly ToastValue[] = [];
let nextId = 1;
const timers = new Map<number, ReturnType<typeof setTimeout>>();
const listeners = new Emitter();

/**
 * Shows a toast for 6 s. A toast with the tone `down` (an error) stays until it is dismissed. At most three toasts are
 * shown.
 */
export function toast(value: Omit<ToastValue, 'id'>): number {
  const id = nextId++;
  shown = [...shown.filter((other) => other.title !== value.title || other.text !== value.text), { ...value, id }];
  for (const old of shown.slice(0, -MAX_SHOWN)) stopTimer(old.id);
  shown = shown.slice(-MAX_SHOWN);
  if (value.tone !== 'down') resumeToast(id);
  notify();
  return id;
}

export function dismissToast(id: number): void {
  stopTimer(id);
  shown = shown.filter((value) => value.id !== id);
  notify();
}

/** Pauses a toast's timer while the toast has the pointer or the focus. */
export function pauseToast(id: number): void {
  stopTimer(id);
}

export function resumeToast(id: number): void {
  stopTimer(id);
  timers.set(
    id,
    setTimeout(() => dismissToast(id), SHOWN_MS),
  );
}

export function currentToasts(): readonly ToastValue[] {
  return shown;
}

export function subscribeToasts(listener: () => void): () => void {
  return listeners.on(listener);
}

function stopTimer(id: number): void {
  clearTimeout(timers.get(id));
  timers.delete(id);
}

function notify(): void {
  listeners.emit();
}
