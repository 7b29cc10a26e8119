import { existsSync, mkdirSync, readdirSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import { formatBytes } from '#basics/text/bytes.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { withNewLogins } from '#broker/cluster/config/index.ts';
import { LabState } from '#features/lab-state/model/lab-state.ts';
import { SavedTraces } from '#features/trace/service/saved-traces.ts';
import { RESERVED_BYTES } from '#platform/workspace/disk-space.ts';
import { safeSegment } from '#platform/workspace/files/file-name.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { linkProject, PROJECT_FILE, projectWorkspace } from '#platform/workspace/project-folder.ts';
import { CASE_EXTENSION, type CaseAbout } from '../../model/case.ts';
import { projectError } from '../../model/errors.ts';
import { KeptRuns, RequestHistory } from '../request/request-history.ts';
import { ARRIVING, writeArrival } from './arrival-file.ts';
import { namingFullDisk, PARTS, readCase } from './case-file.ts';
import { STATE_FILE, StateLogins, withAccess } from './state-logins.ts';

/**
 * Writes the project of a case into a new folder, and creates a workspace for that project. Does not start the
 * workspace's lab, which loads the case's data at its first start.
 *
 * @param root the default workspace, which has no project
 * @param wanted the folder for the project; `null` for a new folder below `root`
 * @throws JetlabError `case-file-unreadable`, `file-unwritable`
 */
export function unpackCase(
  path: string,
  root: string,
  wanted: string | null,
): { about: CaseAbout; folder: string; workspace: string } {
  const { about, files } = readCase(path);
  const json = <T>(name: string, schema: z.ZodType<T>): T => {
    try {
      return schema.parse(JSON.parse(new TextDecoder().decode(files.get(name))));
    } catch (cause) {
      throw projectError('case-file-unreadable', { path, reason: `its ${name} is damaged` }, { cause });
    }
  };
  if (!files.has(PARTS.project + PROJECT_FILE))
    throw projectError('case-file-unreadable', { path, reason: `it has no ${PROJECT_FILE}` });
  const runs = json(PARTS.runs, z.array(KeptRuns));
  const traces = files.has(PARTS.traces) ? json(PARTS.traces, SavedTraces) : null;
  const state = files.has(STATE_FILE) ? json(STATE_FILE, z.object({ state: LabState })).state : null;
  if (state !== null) files.set(STATE_FILE, Buffer.from(withAccess(json(STATE_FILE, StateLogins), withNewLogins)));

  requireCapacity(root, files, state !== null);
  const { folder, workspace } = chooseFolder(path, root, wanted);
  const destinations = [
    [PARTS.project, folder],
    [PARTS.streams, join(workspace, ARRIVING, PARTS.streams)],
    ...(state === null ? [] : [[PARTS.state, join(workspaceFiles(workspace).labStates, state.id)] as const]),
  ] as const;
  try {
    mkdirSync(workspace, { recursive: true, mode: 0o700 });
    for (const [name, bytes] of files) {
      const [prefix, dir] = destinations.find(([one]) => name.startsWith(one)) ?? ['', join(workspace, ARRIVING)];
      if (prefix === '' && name !== PARTS.recording) continue;
      const file = new FolderGuard(dir).require(join(dir, name.slice(prefix.length)));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, bytes, { flag: 'wx' });
    }
    if (traces !== null) writeFileSync(join(workspace, PARTS.traces), JSON.stringify(traces));
    const history = new RequestHistory(workspace);
    for (const run of runs) history.add(run.path, run.outcomes);
    writeArrival(workspace, { savedAt: about.savedAt, isOver: false, recording: null, problems: [], state });
    linkProject(workspace, join(folder, PROJECT_FILE));
  } catch (cause) {
    // Both folders were empty before, so they can be deleted completely.
    for (const dir of [folder, workspace]) rmSync(dir, { recursive: true, force: true });
    throw unwritable(folder, cause);
  }
  return { about, folder, workspace };
}

/**
 * Throws if the disk has too little free space for the case. This is checked before anything is written, because a
 * later failure would leave a new lab without its data.
 */
function requireCapacity(root: string, files: ReadonlyMap<string, Uint8Array>, hasState: boolean): void {
  const dataBytes = [...files].reduce(
    (sum, [name, { length }]) => sum + (name.startsWith(PARTS.project) ? 0 : length),
    0,
  );
  // Count the data twice, because it is on the disk both unpacked and in the servers' stores.
  const needed = 2 * dataBytes + (hasState ? RESERVED_BYTES : 0);
  let existing = root;
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing);
  const { bavail, bsize } = statfsSync(existing);
  if (bavail * bsize >= needed) return;
  const reason = `the disk is full. The case needs ${formatBytes(needed)}, and ${formatBytes(bavail * bsize)} are free`;
  throw fileError('file-unwritable', { path: root, reason });
}

function unwritable(path: string, cause: unknown): unknown {
  return namingFullDisk(fileError('file-unwritable', { path, reason: (cause as Error).message }, { cause }), path);
}

/**
 * Creates an empty project folder for a case, and returns it with the path of its workspace. Accepts only a folder that
 * has no workspace yet.
 */
function chooseFolder(path: string, root: string, wanted: string | null): { folder: string; workspace: string } {
  const name = safeSegment(basename(path, CASE_EXTENSION));
  for (let n = 1; ; n += 1) {
    const folder = wanted ?? join(root, 'cases', n === 1 ? name : `${name}-${n}`);
    try {
      mkdirSync(folder, { recursive: true });
    } catch (cause) {
      throw unwritable(folder, cause);
    }
    const workspace = projectWorkspace(root, join(folder, PROJECT_FILE));
    const reason =
      readdirSync(folder).length > 0
        ? 'the folder is not empty'
        : existsSync(workspace)
          ? 'a project in this folder has a lab already'
          : null;
    if (reason === null) return { folder, workspace };
    const remedy = 'Choose a new folder for the case.';
    if (wanted !== null) throw fileError('file-unwritable', { path: folder, reason, wayOut: remedy });
  }
}
