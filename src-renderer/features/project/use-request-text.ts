import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { OutputOf, ValueOf } from '#features/contracts.ts';
import { useAnswer, useHost, useWork } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { useDrafts } from './drafts.ts';

type Saved = OutputOf<'request.read'>;

const CHECK_AFTER_MS = 250;

export type RequestText = ReturnType<typeof useRequestText>;

/**
 * Manages the text of a request file in the editor. Returns the text with its unsaved changes, the problems found in
 * it, and any change that another program has made to the file.
 */
export function useRequestText(path: string, { files, change }: ValueOf<'request.files'>) {
  const host = useHost();
  const draft = useDrafts((state) => state.drafts[path]);
  const isFile = files.includes(path);
  const [read, setRead] = useState<{ saved: Saved | null; error: ErrorData | null }>({ saved: null, error: null });
  const saved = isFile ? read.saved : null;
  /** The draft's text if there is a draft, else the file's text. `null` until the file has been read. */
  const text = draft?.text ?? saved?.text ?? null;
  const checked = useAnswer('request.check', text === null ? undefined : { text, path }, { quietMs: CHECK_AFTER_MS });
  const saving = useWork('request.save');

  useEffect(() => {
    if (!isFile) return undefined;
    let isOpen = true;
    host.call('request.read', { path }).then(
      (found) => isOpen && setRead({ saved: found, error: null }),
      (thrown: unknown) => isOpen && setRead({ saved: null, error: toErrorData(thrown, 'request.read') }),
    );
    return () => {
      isOpen = false;
    };
  }, [host, path, isFile, change]);

  const { change: keep, drop } = useDrafts.getState();
  const isChanged = draft !== undefined && draft.text !== saved?.text;
  return {
    text,
    isFile,
    isChanged,
    base: draft?.base?.text ?? '',
    isSaving: saving.isBusy,
    problems: checked.answer?.problems ?? null,
    isChecking: !checked.isCurrent,
    remarks: checked.answer?.remarks ?? [],
    /** The version of `text`; `null` until the host has reported it. */
    version: (isChanged ? (checked.isCurrent ? checked.answer : null) : saved)?.version ?? null,
    error: (isFile ? read.error : null) ?? saving.error ?? checked.error,
    /**
     * The file's current text and version, if another program has changed the file since the user began editing;
     * otherwise `null`.
     */
    theirs: isChanged && saved !== null && draft.base?.version !== saved.version ? saved : null,
    /** Whether the file that the draft is based on has been removed. */
    isRemoved: !isFile && draft !== undefined && draft.base !== null,
    change: (next: string) =>
      next === saved?.text ? drop(path) : keep(path, { text: next, base: draft ? draft.base : saved }),
    discard: () => drop(path),
    /** Saves the text. The host refuses it if the file has changed since it was last read. */
    save: (written: string) =>
      saving.run(async () => {
        const { version } = await host.call('request.save', { path, text: written, base: saved?.version ?? null });
        const now = { text: written, version };
        const typed = useDrafts.getState().drafts[path]?.text;
        setRead({ saved: now, error: null });
        // Keep text that was typed during the save as a new draft, based on the saved file.
        if (typed === undefined || typed === text) drop(path);
        else keep(path, { text: typed, base: now });
        announce(`Saved ${path}`);
      }),
  };
}
