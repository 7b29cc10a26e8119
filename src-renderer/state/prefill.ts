import { useEffectEvent, useLayoutEffect } from 'react';
import { create } from 'zustand';

/** Values that forms begin with. A lesson sets them for the time of a step. */
export interface Prefill {
  listen?: { subject: string; group: string; members: number; answers: string } | undefined;
  /** The configuration of a new stream. */
  stream?: Record<string, unknown> | undefined;
  /** The configuration of a new consumer. */
  consumer?: Record<string, unknown> | undefined;
  load?: { subjects: string[]; rate: number; node: string | null } | undefined;
  /** How many messages to pull. */
  pull?: number | undefined;
  /** The canvas of the running programs leaves out the calls before this time. */
  runningSince?: number | undefined;
}

export const usePrefill = create<Prefill>(() => ({}));

/** Calls `fill` when the form appears with a value waiting for it, and for each new value while the form is shown. */
export function usePrefilled<K extends keyof Prefill>(form: K, fill: (value: NonNullable<Prefill[K]>) => void): void {
  const value = usePrefill((prefill) => prefill[form]);
  const onValue = useEffectEvent(fill);
  useLayoutEffect(() => {
    if (value !== undefined) onValue(value);
  }, [value]);
}
