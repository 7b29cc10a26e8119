import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { JetlabError } from '#basics/errors/errors.ts';
import { withoutLogins } from '#broker/cluster/config/index.ts';
import type { CoreServices } from '#core/feature.ts';
import type { OutputOf } from '#features/contracts.ts';
import { serve, type Caller, type Served } from '#platform/rpc/serve.ts';
import { downloadsFolder } from '#platform/workspace/files/downloads-folder.ts';
import { safeSegment } from '#platform/workspace/files/file-name.ts';
import { fullPath } from '#platform/workspace/files/full-path.ts';
import { NewFile } from '#platform/workspace/files/new-file.ts';
import { defaultWorkspaceOf } from '#platform/workspace/project-folder.ts';
import { cases as part } from '../../contract/case.ts';
import { CASE_EXTENSION, CaseContents, type CaseAbout, type CaseWish } from '../../model/case.ts';
import { nameIn } from '../request/request-files.ts';
import { namingFullDisk, PARTS, writeCase, type CaseEntry } from './case-file.ts';
import { packMasked } from './masked-streams.ts';
import { planCase } from './plan-case.ts';
import { runCaseTask } from './run-case-task.ts';
import { beginSave, removeUnfinishedSaves } from './save-journal.ts';
import { STATE_FILE, StateLogins, withAccess } from './state-logins.ts';

/** Serves the commands that save this lab and its project as a case file, and that open case files from others. */
export function serveCases(services: CoreServices): Served<typeof part> {
  const {
    router,
    workspace: { files },
    log,
  } = services;
  const { caseWorker } = services.options.entries;
  router.onBegin(() => {
    removeUnfinishedSaves(files.root, router.hostFor('app')).catch((error: unknown) =>
      log.write('warn', 'the files of an unfinished case stay', { text: String(error) }),
    );
  });
  return serve(part, {
    'case.plan': async (wish) => (await planCase(services, wish)).summary,
    'case.save': ({ path, ...wish }, caller) =>
      save(services, wish, path === null ? null : fullPath(path), caller).catch((error: unknown) => {
        // Pass a `JetlabError` on unchanged, because it already names the case file. Any other error comes from the
        // workspace's disk.
        throw error instanceof JetlabError ? error : namingFullDisk(error, files.root);
      }),
    'case.read': ({ path }) => runCaseTask(caseWorker, { kind: 'read', path: fullPath(path) }),
    'case.open': ({ path }) =>
      runCaseTask(caseWorker, { kind: 'open', path: fullPath(path), root: defaultWorkspaceOf(files.root) }),
  });
}

async function save(
  services: CoreServices,
  {
    acceptsLoss,
    replaces = false,
    ...wish
  }: CaseWish & Partial<Record<'acceptsLoss' | 'replaces', boolean | undefined>>,
  wanted: string | null,
  caller: Caller,
): Promise<OutputOf<'case.save'>> {
  const { workspace, router, lab } = services;
  const host = router.hostFor(caller.actor);
  const { summary, entries, runs, mask, streams, recording } = await planCase(services, wish);
  const target = wanted ?? join(await downloadsFolder(), safeSegment(summary.name) + CASE_EXTENSION);
  const name = `Case of ${new Date().toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  const partFile = NewFile.partPath(dirname(target));
  await using saving = await beginSave(workspace.files.root, host, { state: summary.restarts ? name : null, partFile });
  const scratch = saving.contents;
  const contents = CaseContents.parse(summary);

  // Save the recording first, because saving the lab's state restarts the lab. The recording then ends with the problem
  // that the case is about, and not with that restart.
  if (recording !== null) await host.call('recording.save', { recording, path: join(scratch, PARTS.recording) });
  if (summary.restarts) {
    const { state } = await host.call('labState.save', { name, note: `The lab of ${summary.name}`, acceptsLoss });
    entries.push(...entriesOf(join(workspace.files.labStates, state.id), PARTS.state).map(withoutOwnLogins));
  } else if (mask !== null && wish.withData)
    contents.notes.push(...(await packMasked(lab, streams, mask, join(scratch, PARTS.streams))));

  const about: CaseAbout = { jetlab: 'case', version: 1, savedAt: Date.now(), ...contents };
  const all = [
    { name: PARTS.about, text: JSON.stringify(about, null, 2) },
    { name: PARTS.runs, text: JSON.stringify(runs) },
    ...entries,
    ...entriesOf(scratch, ''),
  ];
  const path = await writeCase(target, all, { partFile, replaces, signal: caller.gone });
  return { path, bytes: statSync(path).size, contents };
}

function withoutOwnLogins(entry: CaseEntry): CaseEntry {
  if (entry.name !== STATE_FILE || !('path' in entry)) return entry;
  const state = StateLogins.parse(JSON.parse(readFileSync(entry.path, 'utf8')));
  return { name: STATE_FILE, text: withAccess(state, withoutLogins) };
}

function entriesOf(folder: string, prefix: string): CaseEntry[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((dirent) => dirent.isFile())
    .map((dirent) => join(dirent.parentPath, dirent.name))
    .map((path) => ({ name: prefix + nameIn(folder, path), path }));
}
