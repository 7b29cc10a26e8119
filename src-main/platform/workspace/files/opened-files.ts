import { existsSync, mkdirSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { parseJson } from '../state-rows.ts';
import { watchFile, watchFolder } from './watch-folder.ts';

const Index = z.record(z.string().regex(/^[a-z0-9][a-z0-9-]{0,60}$/), z.string());

/**
 * The YAML files that the user has opened in place. They count as files of a folder of the workspace, each under an id
 * that no file there has. `opened.json` in that folder has their paths.
 */
export class OpenedFiles {
  readonly #dir: string;
  readonly #file: string;

  constructor(dir: string) {
    this.#dir = dir;
    this.#file = join(dir, 'opened.json');
  }

  /** The path of each id. A file that is gone, perhaps only on this branch, is left out until it is back. */
  read(): Map<string, string> {
    return new Map(Object.entries(this.#index()).filter(([id, path]) => existsSync(path) && !this.#isOwn(id)));
  }

  /**
   * Returns the id of a file, and adds the file unless it has one.
   *
   * @param others further files that count as files of the folder
   */
  add(given: string, others: ReadonlyMap<string, string> = new Map()): string {
    const path = realpathSync(given);
    mkdirSync(this.#dir, { recursive: true, mode: 0o700 });
    const words = basename(given, extname(given))
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? ['file'];
    const wanted = words.join('-').slice(0, 50);
    if (dirname(path) === realpathSync(this.#dir) && basename(path) === `${wanted}.yaml`) return wanted;
    const known = [...others, ...this.read()].find(([, other]) => existsSync(other) && realpathSync(other) === path);
    if (known) return known[0];
    const index = this.#index();
    let id = wanted;
    for (let count = 2; Object.hasOwn(index, id) || others.has(id) || this.#isOwn(id); count++)
      id = `${wanted}-${count}`;
    this.#write({ ...index, [id]: path });
    return id;
  }

  /** Takes a file off the list, and leaves it where it is. Returns whether it was on the list. */
  close(id: string): boolean {
    if (!this.read().has(id)) return false;
    const { [id]: _, ...rest } = this.#index();
    this.#write(rest);
    return true;
  }

  /** Calls back when a file of the folder or an opened one changes, until you call the returned function. */
  watch(changed: () => void): () => void {
    const watches = new Map<string, () => void>();
    const follow = (): void => {
      const paths = new Set(Object.values(this.#index()));
      for (const [path, stop] of watches) if (!paths.has(path) && watches.delete(path)) stop();
      for (const path of paths) if (!watches.has(path)) watches.set(path, watchFile(path, changed));
    };
    follow();
    const stopFolder = watchFolder(this.#dir, () => {
      follow();
      changed();
    });
    return () => {
      for (const stop of [stopFolder, ...watches.values()]) stop();
    };
  }

  #isOwn(id: string): boolean {
    return existsSync(join(this.#dir, `${id}.yaml`));
  }

  #index(): Record<string, string> {
    return (existsSync(this.#file) ? parseJson(Index, readFileSync(this.#file, 'utf8')) : null) ?? {};
  }

  #write(index: Record<string, string>): void {
    replaceFile(this.#file, `${JSON.stringify(index, null, 2)}\n`);
  }
}
