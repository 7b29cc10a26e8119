import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { mkdir, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { move } from '#basics/node/files/index.ts';
import { LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { LabVersions } from '#broker/cluster/server/model/server-version.ts';
import { labStateError } from '../model/errors.ts';
import { LabState } from '../model/lab-state.ts';

/**
 * The subject mappings and users of a saved lab. They come from the servers' configuration, so the data folders do not
 * contain them.
 */
export const StateAccount = z
  .object({ mappings: z.array(PlannedMapping), roles: z.array(PlannedRole) })
  .nullable()
  .catch(null);

/**
 * The content of a saved state's `state.json`. `access` is how clients log in. It is `null` in states saved before
 * Jetlab had logins, and such a state accepts every client.
 */
export const KeptState = z.object({
  state: LabState,
  account: StateAccount,
  access: LabAccess.nullable().default(null),
  /** The nats-server versions of the nodes. Missing in older states, which ran with Jetlab's preferred version. */
  versions: LabVersions.optional(),
});
export type KeptState = z.infer<typeof KeptState>;

const STATE_FILE = 'state.json';
/** The prefix of the folders of unfinished states. A leftover folder with this prefix is not listed as a state. */
const UNFINISHED_PREFIX = '.';

/**
 * The saved states of a workspace. Each has a folder with the data of the nodes and `state.json`. The folder gets its
 * final name only when it is complete, so an incomplete state is never listed.
 */
export class SavedStateStore {
  readonly dir: string;
  #kept: KeptState[] = [];

  constructor(dir: string) {
    this.dir = dir;
    this.#kept = this.#read();
  }

  /** Newest first. */
  get states(): LabState[] {
    return this.#kept.map(({ state }) => state);
  }

  /** The folders that are not listed as states because their `state.json` cannot be read. */
  get unreadable(): string[] {
    return readdirSync(this.dir).filter(
      (name) =>
        !name.startsWith(UNFINISHED_PREFIX) &&
        existsSync(join(this.dir, name, STATE_FILE)) &&
        !this.states.some(({ id }) => id === name),
    );
  }

  get bytes(): number {
    return this.#kept.reduce((sum, { state }) => sum + state.bytes, 0);
  }

  /** @throws JetlabError `lab-state-unknown` */
  require(id: string): KeptState {
    const kept = this.#kept.find(({ state }) => state.id === id);
    if (kept === undefined) throw labStateError('lab-state-unknown', { id });
    return kept;
  }

  /** @throws JetlabError `lab-state-exists` when another state has the name */
  requireFreeName(name: string, exceptId: string | null = null): void {
    const taken = this.states.some((state) => state.id !== exceptId && sameName(state.name, name));
    if (taken) throw labStateError('lab-state-exists', { name });
  }

  /** Returns the first unused name: "Before restoring", then "Before restoring 2", and so on. */
  freeName(wanted: string): string {
    for (let n = 1; ; n++) {
      const name = n === 1 ? wanted : `${wanted} ${n}`;
      if (!this.states.some((state) => sameName(state.name, name))) return name;
    }
  }

  storesOf(id: string): string {
    return join(this.dir, id);
  }

  /** Returns the path of a temporary folder for a state that is not complete yet. */
  unfinishedPath(name: string): string {
    return join(this.dir, `${UNFINISHED_PREFIX}${name}`);
  }

  /**
   * Adds a saved state by renaming its complete folder to the final name. From then on the state is listed, even after
   * a crash.
   */
  async put(kept: KeptState, from: string): Promise<void> {
    await writeWhole(join(from, STATE_FILE), kept);
    await move(from, this.storesOf(kept.state.id));
    this.#set([...this.#kept.filter(({ state }) => state.id !== kept.state.id), kept]);
  }

  /** @throws JetlabError `lab-state-unknown` */
  async change(id: string, change: Partial<Pick<LabState, 'name' | 'note' | 'notes'>>): Promise<LabState> {
    const kept = this.require(id);
    const next = { ...kept, state: { ...kept.state, ...change } };
    await writeWhole(join(this.storesOf(id), STATE_FILE), next);
    this.#set(this.#kept.map((item) => (item.state.id === id ? next : item)));
    return next.state;
  }

  /** @throws JetlabError `lab-state-unknown` */
  async remove(id: string): Promise<void> {
    this.require(id);
    const going = this.unfinishedPath(`gone-${id}`);
    await move(this.storesOf(id), going);
    this.#set(this.#kept.filter(({ state }) => state.id !== id));
    await rm(going, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
  }

  /** Deletes the temporary folders that interrupted operations have left behind. */
  async clear(): Promise<void> {
    const left = readdirSync(this.dir).filter((name) => name.startsWith(UNFINISHED_PREFIX));
    await Promise.all(left.map((name) => rm(join(this.dir, name), { recursive: true, force: true, maxRetries: 5 })));
  }

  #set(kept: KeptState[]): void {
    this.#kept = kept.toSorted((a, b) => b.state.savedAt - a.state.savedAt);
  }

  #read(): KeptState[] {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    const found = readdirSync(this.dir)
      .filter((name) => !name.startsWith(UNFINISHED_PREFIX))
      .flatMap((name) => readState(join(this.dir, name, STATE_FILE), name));
    return found.toSorted((a, b) => b.state.savedAt - a.state.savedAt);
  }
}

function readState(file: string, id: string): KeptState[] {
  try {
    const kept = KeptState.parse(JSON.parse(readFileSync(file, 'utf8')));
    return kept.state.id === id ? [kept] : [];
  } catch {
    return [];
  }
}

/** Writes `value` to a JSON file atomically, so that a killed process leaves no partial file at `path`. */
export async function writeWhole(path: string, value: unknown): Promise<void> {
  const part = `${path}.part`;
  await mkdir(join(path, '..'), { recursive: true, mode: 0o700 });
  const handle = await open(part, 'w', 0o600);
  try {
    await handle.writeFile(JSON.stringify(value));
    await handle.sync();
  } finally {
    await handle.close();
  }
  await move(part, path);
}

function sameName(a: string, b: string): boolean {
  return a.trim().toLowerCase() === b.trim().toLowerCase();
}
