import { create } from 'zustand';
import { DEFAULT_BOUND_MS, LONGEST_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';

interface BoundState {
  /** How long a fault started from this window lasts before it heals by itself, in milliseconds. */
  boundMs: number;
  setBound: (boundMs: number) => void;
}

/** The time limit for new faults. Buttons, shortcuts and the palette share it. */
export const useFaultBound = create<BoundState>()((set) => ({
  boundMs: DEFAULT_BOUND_MS,
  setBound: (boundMs) => set({ boundMs }),
}));

/** Parses a typed number of whole seconds, from 1 to 600, into milliseconds; `null` for any other text. */
export function parseBound(text: string): number | null {
  const seconds = Number(text.trim());
  const ms = seconds * 1_000;
  return /^\d+$/.test(text.trim()) && ms >= 1_000 && ms <= LONGEST_BOUND_MS ? ms : null;
}
