import { create } from 'zustand';

/**
 * The view state of this window that is not part of its path. The host does not store it, because two windows may
 * differ.
 */
interface ViewState {
  isPaletteOpen: boolean;
  /** The initial text of the palette's input, such as the prefix `@`. */
  paletteText: string;
  isShortcutSheetOpen: boolean;
  /** Whether screens show their inspector. Ctrl+I toggles it. */
  isInspectorOpen: boolean;
  openPalette: (text?: string) => void;
  closePalette: () => void;
  showShortcuts: (isOpen: boolean) => void;
  showInspector: (isOpen: boolean) => void;
}

export const useView = create<ViewState>((set) => ({
  isPaletteOpen: false,
  paletteText: '',
  isShortcutSheetOpen: false,
  isInspectorOpen: true,
  openPalette: (text = '') => set({ isPaletteOpen: true, paletteText: text }),
  closePalette: () => set({ isPaletteOpen: false }),
  showShortcuts: (isOpen) => set({ isShortcutSheetOpen: isOpen }),
  showInspector: (isOpen) => set({ isInspectorOpen: isOpen }),
}));
