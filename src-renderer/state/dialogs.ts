import type { ReactNode } from 'react';
import { create } from 'zustand';

/** Renders a dialog; `close` closes it. */
export type DialogView = (close: () => void) => ReactNode;

interface DialogState {
  open: { key: number; view: DialogView } | null;
}

/** The store for the dialog that an action has opened. Only one dialog is open at a time, and the shell renders it. */
export const useDialogs = create<DialogState>(() => ({ open: null }));

let nextKey = 1;

export function openDialog(view: DialogView): void {
  useDialogs.setState({ open: { key: nextKey++, view } });
}

export function closeDialog(): void {
  useDialogs.setState({ open: null });
}
