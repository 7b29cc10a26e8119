import { create } from 'zustand';

interface LintViewState {
  isOpen: boolean;
  /** The index of the violation that has the list's tab stop. */
  at: number;
  setOpen(isOpen: boolean): void;
  goTo(at: number): void;
}

export const useLintView = create<LintViewState>()((set) => ({
  isOpen: true,
  at: 0,
  setOpen: (isOpen) => set({ isOpen }),
  goTo: (at) => set({ at, isOpen: true }),
}));
