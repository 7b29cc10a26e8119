import { useState } from 'react';
import { checkRequestName } from '#features/project/model/request/request-name.ts';
import { navigate } from '#renderer/state/route.ts';
import { useDrafts } from './drafts.ts';
import { typedPath } from './new-request.ts';
import { pathOfRequest } from './request-paths.ts';

/**
 * Manages the name that the user types for a request that is not saved as a file yet.
 *
 * @param onRename called before the screen navigates to the new path
 */
export function useNewName(path: string, files: readonly string[], onRename: (path: string) => void) {
  const [edited, setEdited] = useState<string | null>(null);
  const wanted = typedPath(edited ?? '') ?? path;
  const isDraft = useDrafts(({ drafts }) => Object.hasOwn(drafts, wanted));
  const taken = isDraft || files.includes(wanted) ? `There is a request ${wanted} already. Choose another name.` : null;
  const problem = wanted === path || files.includes(path) ? null : (checkRequestName(wanted) ?? taken);
  return {
    text: edited ?? path,
    change: setEdited,
    wanted,
    problem,
    /** Renames the draft to the typed name. An invalid name is not applied, and stays in the field. */
    apply(): void {
      if (problem !== null) return;
      setEdited(null);
      const { drafts, change, drop } = useDrafts.getState();
      const draft = drafts[path];
      if (wanted === path || draft === undefined) return;
      onRename(wanted);
      change(wanted, draft);
      navigate(pathOfRequest(wanted));
      drop(path);
    },
  };
}
