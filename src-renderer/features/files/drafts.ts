import { create } from 'zustand';
import { partsOf } from '#renderer/state/route.ts';
import { storeDrafts } from '#renderer/state/stored-drafts.ts';

interface Drafts {
  /** Unsaved texts, by the path of their file. They survive a visit to another screen and a reload. */
  drafts: Readonly<Record<string, string>>;
  /** Stores the unsaved text of a file. A `text` of `null` discards it. */
  change(path: string, text: string | null): void;
}

export const useDrafts = create<Drafts>()((set) => ({
  drafts: {},
  change: (path, text) =>
    set(({ drafts: { [path]: _, ...others } }) => ({ drafts: text === null ? others : { ...others, [path]: text } })),
}));

storeDrafts('files', useDrafts, {
  isDraft: (value) => typeof value === 'string',
  textsOf: (text) => [text],
  nameOf: (path) => `The text of ${partsOf(path).at(-1) ?? path}`,
});
