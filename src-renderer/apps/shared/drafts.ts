import { create } from 'zustand';

interface Drafts {
  /** Texts that were changed and not saved, by the path of their file: they outlive a visit to another screen. */
  drafts: Readonly<Record<string, string>>;
  /** `null` discards the draft. */
  change(path: string, text: string | null): void;
}

export const useDrafts = create<Drafts>()((set) => ({
  drafts: {},
  change: (path, text) =>
    set(({ drafts: { [path]: _, ...others } }) => ({ drafts: text === null ? others : { ...others, [path]: text } })),
}));
