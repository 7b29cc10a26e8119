import { useEffect, useEffectEvent, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { FileProblem } from '#basics/yaml/file-problem.ts';
import { useDrafts } from './drafts.ts';

const CHECK_AFTER_MS = 250;

/** The text of each file on which its draft is based. */
const bases = new Map<string, string>();

interface FileSource {
  /** The route at which the window shows the file. */
  path: string;
  /**
   * The file's entry in the host's list. It is a new object after each change, which makes the hook read the file
   * again.
   */
  entry: { problems: readonly FileProblem[] };
  read(): Promise<{ text: string }>;
  check(text: string): Promise<readonly FileProblem[]>;
}

export interface FileText {
  path: string;
  /**
   * The text to show: the unsaved draft if there is one, otherwise the saved text. `null` until the file has been read.
   */
  text: string | null;
  isChanged: boolean;
  /** Whether another program has changed the file since the user began to edit it. */
  isOutdated: boolean;
  /** Call it when this text has been written to the file. */
  noteSaved(text: string): void;
  /** `null` if the check of a changed text has failed. */
  problems: readonly FileProblem[] | null;
  /** Whether the check of the changed text has yet to answer. */
  isChecking: boolean;
  error: ErrorData | null;
  /** Sets the draft text. `null` discards the changes. */
  change(text: string | null): void;
}

/** Returns a file's text, including any unsaved changes, and the problems that the host finds in it. */
export function useFileText(source: FileSource): FileText {
  const { path, entry } = source;
  const draft = useDrafts((state) => state.drafts[path]);
  const [found, setFound] = useState<Pick<FileText, 'path' | 'text' | 'error'> | null>(null);
  const [checked, setChecked] = useState<Pick<FileText, 'path' | 'text' | 'problems'> | null>(null);
  const read = useEffectEvent(() => source.read());
  const check = useEffectEvent((text: string) => source.check(text));

  useEffect(() => {
    let isOpen = true;
    read().then(
      ({ text }) => {
        if (!isOpen) return;
        const { drafts, change } = useDrafts.getState();
        if (!bases.has(path)) bases.set(path, text);
        setFound({ path, text, error: null });
        if (drafts[path] === text) change(path, null);
      },
      (thrown: unknown) => isOpen && setFound({ path, text: null, error: toErrorData(thrown, 'read') }),
    );
    return () => {
      isOpen = false;
    };
  }, [path, entry]);

  useEffect(() => {
    if (draft === undefined) return undefined;
    const timer = setTimeout(() => {
      check(draft)
        .then((problems) => setChecked({ path, text: draft, problems }))
        // A failure means that the host cannot be reached. The connection banner says so.
        .catch(() => setChecked({ path, text: draft, problems: null }));
    }, CHECK_AFTER_MS);
    return () => clearTimeout(timer);
  }, [path, draft]);

  const { text: saved, error } = found?.path === path ? found : { text: null, error: null };
  return {
    path,
    text: draft ?? saved,
    isChanged: draft !== undefined,
    isOutdated: draft !== undefined && saved !== null && saved !== bases.get(path),
    noteSaved(text) {
      bases.set(path, text);
      setFound({ path, text, error: null });
    },
    problems: draft !== undefined && checked?.path === path ? checked.problems : entry.problems,
    isChecking: draft !== undefined && (checked?.path !== path || checked.text !== draft),
    error,
    change(text) {
      if (draft === undefined && saved !== null) bases.set(path, saved);
      useDrafts.getState().change(path, text === saved ? null : text);
    },
  };
}
