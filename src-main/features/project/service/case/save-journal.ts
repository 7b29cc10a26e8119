import { readdirSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { Host } from '#features/contracts.ts';

/** Matches the name that `mkdtemp` gives to the scratch folder of a save. */
const SCRATCH = /^case-[A-Za-z0-9]{6}$/;
const JOURNAL_FILE = 'journal.json';

/** What saving a case creates outside its scratch folder: a saved state of the lab and the partly written case file. */
const SaveJournal = z.object({
  /** The name of the saved state; `null` if the case needs none. */
  state: z.string().nullable(),
  /** The path of the case file while it is still being written. */
  partFile: z.string().endsWith('.part'),
});
type SaveJournal = z.infer<typeof SaveJournal>;

/**
 * Creates the scratch folder for saving one case, with a journal of what the save will create outside that folder.
 * Disposing the result removes all of that. If the host is killed, `removeUnfinishedSaves` removes it later.
 */
export async function beginSave(
  workspace: string,
  host: Host,
  journal: SaveJournal,
): Promise<AsyncDisposable & { contents: string }> {
  const scratch = await mkdtemp(join(workspace, 'case-'));
  const contents = join(scratch, 'contents');
  try {
    await writeFile(join(scratch, JOURNAL_FILE), JSON.stringify(journal));
    await mkdir(contents);
  } catch (error) {
    await removeSave(scratch, host);
    throw error;
  }
  return { contents, [Symbol.asyncDispose]: () => removeSave(scratch, host) };
}

/** Removes what unfinished saves of an earlier host have left behind. Call it before this host can begin a save. */
export async function removeUnfinishedSaves(workspace: string, host: Host): Promise<void> {
  for (const name of readdirSync(workspace).filter((item) => SCRATCH.test(item)))
    await removeSave(join(workspace, name), host);
}

async function removeSave(scratch: string, host: Host): Promise<void> {
  const journal = readJournal(scratch);
  if (journal !== null) {
    // Ignore errors. The removal fails only if the file could not have been created at this path either, for example
    // because a parent in the path is a file.
    await rm(journal.partFile, { force: true, maxRetries: 5 }).catch(() => undefined);
    if (journal.state !== null) await removeState(host, journal.state);
  }
  // Delete the scratch folder last, because it holds the journal. If the host is killed before that, the cleanup can be
  // repeated.
  await rm(scratch, { recursive: true, force: true, maxRetries: 5 });
}

async function removeState(host: Host, name: string): Promise<void> {
  let id: string | undefined;
  host.watch('labState.list', null, ({ states }) => (id = states.find((state) => state.name === name)?.id))();
  if (id !== undefined) await host.call('labState.remove', { id, confirm: name });
}

function readJournal(scratch: string): SaveJournal | null {
  try {
    return SaveJournal.parse(JSON.parse(readFileSync(join(scratch, JOURNAL_FILE), 'utf8')));
  } catch {
    return null;
  }
}
