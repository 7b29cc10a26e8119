import { create } from 'zustand';

/** What the tab Traces shows. It stays while the user is on another screen. */
export const useTraces = create<{ search: string; isFolding: boolean }>()(() => ({ search: '', isFolding: true }));
