import { create } from 'zustand';
import { storeDrafts } from '#renderer/state/stored-drafts.ts';

/** The unsaved text of a request or mock. `base` is its file as it was when editing began; `null` for a new file. */
interface Draft {
  text: string;
  base: { text: string; version: string } | null;
}

interface DraftState {
  /** The drafts by file path. They survive a visit to another screen, and a reload. */
  drafts: Readonly<Record<string, Draft>>;
  change(path: string, draft: Draft): void;
  drop(path: string): void;
}

function createDrafts(kind: 'request' | 'mock') {
  const store = create<DraftState>()((set) => ({
    drafts: {},
    change: (path, draft) => set(({ drafts }) => ({ drafts: { ...drafts, [path]: draft } })),
    drop: (path) =>
      set(({ drafts }) => {
        const { [path]: _, ...rest } = drafts;
        return { drafts: rest };
      }),
  }));
  storeDrafts(`${kind}s`, store, {
    isDraft,
    textsOf: ({ text, base }) => [text, base?.text ?? ''],
    nameOf: (path) => `The ${kind} ${path}`,
  });
  return store;
}

export const useDrafts = createDrafts('request');
export const useMockDrafts = createDrafts('mock');

function isDraft(value: unknown): value is Draft {
  const { text, base } = (value ?? {}) as Partial<Draft>;
  return typeof text === 'string' && (base === null || typeof base?.text === 'string');
}
