import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { z } from 'zod';
import { move } from '#basics/node/files/index.ts';
import { LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { DEFAULT_SIZE, LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { Persistence } from '#broker/cluster/lab/model/lab.ts';
import { DEFAULT_VERSIONS, LabVersions } from '#broker/cluster/server/model/server-version.ts';
import { CurrentState } from '#features/cluster/model/current-state.ts';
import { KeptState, StateAccount, writeWhole } from './saved-state-store.ts';

/** Settings of a lab that are not part of its stored data. */
export const LabSettings = z.object({
  persistence: Persistence,
  /** The lab's shape. Missing in a journal written by an earlier Jetlab version. */
  size: LabShape.default(DEFAULT_SIZE),
  /** The shape of the persistent lab. Set only while an ephemeral lab with different nodes runs in its place. */
  persistentSize: LabShape.optional(),
  versions: LabVersions.default(DEFAULT_VERSIONS),
  account: StateAccount,
  access: LabAccess.nullable().default(null),
  current: CurrentState.nullable(),
});
export type LabSettings = z.infer<typeof LabSettings>;

/**
 * The journal entry for replacing the nodes' data by renaming folders. After a crash at any point, the next start can
 * continue from it.
 *
 * First each node's store is moved aside, and then the new stores are moved into place. At the beginning every source
 * folder exists, and no destination folder for the old stores exists. So a missing source folder means that its rename
 * is done. That rule stops holding when the old data is moved again to become a saved state, so the journal is set to
 * `settle` before that step.
 */
export const Swap = z.object({
  /**
   * The phase. `forth`: move the new data in. `back`: the servers did not start, so move the old data back. `settle`:
   * the servers have started, so save or delete the old data.
   */
  towards: z.enum(['forth', 'back', 'settle']),
  /**
   * The name of the operation that fills the new stores, if they start empty. If that operation is interrupted, the old
   * data is moved back.
   */
  filling: z.string().optional(),
  moves: z.array(z.object({ from: z.string(), to: z.string() })),
  /** The folders with old data that become saved states once the servers have started. Other old data is deleted. */
  kept: z.array(z.object({ folder: z.string(), state: KeptState })),
  settings: z.object({ before: LabSettings, after: LabSettings }),
});
export type Swap = z.infer<typeof Swap>;

/**
 * The journal file of a replacement of the lab's data. If Jetlab finds it at a start, the replacement was interrupted,
 * and Jetlab finishes it or rolls it back.
 */
export class SwapJournal {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  async write(swap: Swap): Promise<void> {
    await writeWhole(this.#file, swap);
  }

  /**
   * Reads the journal; `null` if there is none. A journal is written atomically, so an unreadable one is a bug and
   * throws.
   */
  read(): Swap | null {
    if (!existsSync(this.#file)) return null;
    return Swap.parse(JSON.parse(readFileSync(this.#file, 'utf8')));
  }

  async remove(): Promise<void> {
    await rm(this.#file, { force: true });
  }
}

/**
 * Performs the folder renames of a journal entry that are not done yet.
 *
 * @param beforeEach called before each rename; tests throw from it to simulate a crash
 */
export async function makeMoves(swap: Swap, beforeEach: () => void = () => {}): Promise<void> {
  if (swap.towards === 'settle') return;
  const forth = swap.moves;
  const moves = swap.towards === 'forth' ? forth : forth.toReversed().map(({ from, to }) => ({ from: to, to: from }));
  for (const { from, to } of moves) {
    if (!existsSync(from) || existsSync(to)) continue;
    await mkdir(dirname(to), { recursive: true, mode: 0o700 });
    beforeEach();
    await move(from, to);
  }
}
