import { readdirSync, statSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Actor } from '#domain/lab/node.ts';
import { CASE_EXTENSION, CaseContents, type CaseAbout, type CaseWish } from '#domain/project/case.ts';
import { cases as part } from '../../../../contract/apps/project/case.ts';
import type { OutputOf } from '../../../../contract/index.ts';
import { serve, type Served } from '../../../ground/serve/serve.ts';
import { downloadsFolder } from '../../../ground/workspace/files/downloads-folder.ts';
import { safeSegment } from '../../../ground/workspace/files/file-name.ts';
import { fullPath } from '../../../ground/workspace/files/full-path.ts';
import type { Floors } from '../../app.ts';
import { rootOf } from '../known-projects.ts';
import { nameIn } from '../request/request-files.ts';
import { PARTS, readCase, writeCase, type CaseEntry } from './case-file.ts';
import { packMasked } from './masked-streams.ts';
import { planCase } from './plan-case.ts';
import { unpackCase } from './unpack-case.ts';

/** Writes the lab into a case, and unpacks the cases of others. */
export function serveCases(floors: Floors): Served<typeof part> {
  return serve(part, {
    'case.plan': async (wish) => (await planCase(floors, wish)).told,
    'case.save': ({ path, ...wish }, { actor }) => save(floors, wish, path === null ? null : fullPath(path), actor),
    'case.read': ({ path }) => readCase(fullPath(path), 'about').about,
    'case.open': ({ path }) => {
      const { folder, workspace } = unpackCase(fullPath(path), rootOf(floors.workspace.files.root), null);
      return { folder, workspace };
    },
  });
}

async function save(floors: Floors, wish: CaseWish, wanted: string | null, by: Actor): Promise<OutputOf<'case.save'>> {
  const { workspace, board, lab } = floors;
  const host = board.hostFor(by);
  const { told, entries, runs, mask, streams, recording } = await planCase(floors, wish);
  await using ends = new AsyncDisposableStack();
  const scratch = await mkdtemp(join(workspace.files.root, 'case-'));
  ends.defer(() => rm(scratch, { recursive: true, force: true, maxRetries: 5 }));
  const contents = CaseContents.parse(told);

  // First, so that it ends with the failure and not with the restart for the state.
  if (recording !== null) await host.call('recording.save', { recording, path: join(scratch, PARTS.recording) });
  if (told.restarts) {
    const name = `Case of ${new Date().toISOString().slice(0, 19).replace('T', ' ')} UTC`;
    const { state } = await host.call('labState.save', { name, note: `The lab of ${told.name}` });
    ends.defer(async () => void (await host.call('labState.remove', { id: state.id, confirm: name })));
    entries.push(...entriesOf(join(workspace.files.labStates, state.id), PARTS.state));
  } else if (mask !== null && wish.withData)
    contents.notes.push(...(await packMasked(lab, streams, mask, join(scratch, PARTS.streams))));

  const about: CaseAbout = { jetlab: 'case', version: 1, savedAt: Date.now(), ...contents };
  const path = await writeCase(wanted ?? join(await downloadsFolder(), safeSegment(told.name) + CASE_EXTENSION), [
    { name: PARTS.about, text: JSON.stringify(about, null, 2) },
    { name: PARTS.runs, text: JSON.stringify(runs) },
    ...entries,
    ...entriesOf(scratch, ''),
  ]);
  return { path, bytes: statSync(path).size, contents };
}

function entriesOf(folder: string, prefix: string): CaseEntry[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile())
    .map((one) => join(one.parentPath, one.name))
    .map((path) => ({ name: prefix + nameIn(folder, path), path }));
}
