import { create } from 'zustand';
import type { KvEntry, KvReadSource } from '#features/kv/model/kv-entry.ts';
import { draftBytes, type PayloadDraft } from '#renderer/features/message/payload/index.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';

/** The value that was read, on which an edit is based. */
export interface Base {
  /** `null` if the key does not exist. */
  entry: KvEntry | null;
  source: KvReadSource;
}

/**
 * An edited value, with the revision that the edit started from. The host writes the value only if the key is still at
 * that revision.
 */
export interface Edit {
  draft: PayloadDraft;
  base: Base;
}

interface Edits {
  edits: Readonly<Record<string, Edit | undefined>>;
  change: (name: string, next: (now: Edit | undefined) => Edit | undefined) => void;
}

/**
 * The unsaved edits, by bucket and key, so that the user can look at other keys without losing an edit. They are kept
 * until the window closes.
 */
export const useEdits = create<Edits>((set) => ({
  edits: {},
  change: (name, next) => set(({ edits }) => ({ edits: { ...edits, [name]: next(edits[name]) } })),
}));

trackUnsaved('kv', useEdits, ({ edits }) =>
  Object.keys(edits)
    .filter((name) => isEdited(edits[name]))
    .map((name) => ({ name: `The value of ${name}` })),
);

export function isEdited(edit: Edit | undefined): boolean {
  if (edit === undefined) return false;
  const bytes = draftBytes(edit.draft);
  return bytes === null || base64Of(bytes) !== (edit.base.entry?.value ?? '');
}

/**
 * Returns the edit to keep after the key was read again. An edit that changes nothing exists only to remember the
 * chosen format, so it is dropped when a newer revision arrives.
 */
export function afterRead(edit: Edit | undefined, { entry }: Base): Edit | undefined {
  return isEdited(edit) || edit?.base.entry?.revision === entry?.revision ? edit : undefined;
}

/**
 * Returns the edit to keep after a value was stored: whatever the user typed while the write was in flight, or nothing.
 */
export function afterStored(edit: Edit | undefined, stored: KvEntry): Edit | undefined {
  const next = edit && { ...edit, base: { ...edit.base, entry: stored } };
  return isEdited(next) ? next : undefined;
}
