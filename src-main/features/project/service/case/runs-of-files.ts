import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isJetlabError } from '#basics/errors/errors.ts';
import { folderOf } from '../project-folders.ts';
import { readRequestText, versionOf } from '../request/request-files.ts';
import { RequestHistory, type KeptRuns } from '../request/request-history.ts';

/**
 * Returns the saved runs of the request files, but only runs that sent the file's current text. Also returns a note for
 * each file whose last run sent a different text. Runs from older Jetlab versions do not record what they sent, and are
 * kept.
 */
export function runsOfFiles(workspace: string): { runs: KeptRuns[]; notes: string[] } {
  const folder = folderOf(workspace, 'requests');
  const runs: KeptRuns[] = [];
  const notes: string[] = [];
  for (const { path, outcomes } of new RequestHistory(workspace).all()) {
    const file = join(folder, path);
    if (!existsSync(file)) continue;
    const present = versionAt(file);
    const own = outcomes.filter(({ version }) => version === undefined || version === present);
    if (own.length > 0) runs.push({ path, outcomes: own });
    if (own[0] !== outcomes[0])
      notes.push(`The last run of ${path} is left out: it sent another text than the file has.`);
  }
  return { runs, notes };
}

function versionAt(file: string): string | null {
  try {
    return versionOf(readRequestText(file));
  } catch (error) {
    if (isJetlabError(error)) return null;
    throw error;
  }
}
