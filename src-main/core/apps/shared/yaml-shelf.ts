import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JetlabError } from '#domain/errors.ts';
import type { ReadYaml, YamlProblem } from '../../ground/workspace/files/yaml/read-yaml-file.ts';
import { yamlText } from '../../ground/workspace/files/yaml/yaml-text.ts';
import { watchFolder } from './watch-folder.ts';

export interface ShelfEntry<T> {
  /** `kill-versus-stop.yaml`. */
  name: string;
  from: 'course' | 'workspace';
  text: string;
  /** `null` if there are problems. */
  file: T | null;
  problems: YamlProblem[];
}

const NAME = /^[a-z0-9][a-z0-9-]{0,60}\.yaml$/;
/** Jetlab does not read a larger file and reports one problem. */
const MOST_BYTES = 800_000;

export interface ShelfParts<T> {
  dirs: Record<ShelfEntry<T>['from'], string>;
  parse(text: string): ReadYaml<T>;
  /** The order within a folder. */
  compare(a: T, b: T): number;
  refusals: {
    unknown(id: string): JetlabError;
    exists(id: string): JetlabError;
    invalid(name: string, problems: YamlProblem[]): JetlabError;
  };
}

/** Lessons or lectures as files: those that come with Jetlab, and those of the workspace. */
export class YamlShelf<T extends { id: string }> {
  readonly #parts: ShelfParts<T>;
  /** Parsed files by path, with the time and size of the file. */
  readonly #read = new Map<string, { state: string; entry: ShelfEntry<T> }>();

  constructor(parts: ShelfParts<T>) {
    this.#parts = parts;
  }

  /** Those of Jetlab, then those of the workspace. If an id occurs twice, the later file has a problem. */
  list(): ShelfEntry<T>[] {
    const entries = (['course', 'workspace'] as const)
      .flatMap((from) => this.#in(from))
      .toSorted((a, b) => this.#inOrder(a, b));
    const taken = new Map<string, string>();
    return entries.map((entry) => {
      const id = entry.file?.id;
      if (id === undefined) return entry;
      const first = taken.get(id);
      if (first === undefined) {
        taken.set(id, entry.name);
        return entry;
      }
      const text = `${first} already has the id ${id}`;
      return { ...entry, file: null, problems: [{ line: 1, column: 1, field: 'id', text }] };
    });
  }

  /** @throws JetlabError `unknown`, `invalid` */
  find(id: string): { file: T; entry: ShelfEntry<T> } {
    const { refusals } = this.#parts;
    const entries = this.list();
    for (const entry of entries) if (entry.file?.id === id) return { file: entry.file, entry };
    const broken = entries.find((entry) => entry.name === `${id}.yaml`);
    if (broken) throw refusals.invalid(broken.name, broken.problems);
    throw refusals.unknown(id);
  }

  /** Saves a valid text. @throws JetlabError `exists` */
  keep(file: T, text: string, replace: boolean): string {
    const name = `${file.id}.yaml`;
    const taken = this.list().find((entry) => entry.file?.id === file.id || entry.name === name);
    if (taken?.from === 'course' || (taken && !replace)) throw this.#parts.refusals.exists(file.id);
    mkdirSync(this.#parts.dirs.workspace, { recursive: true });
    writeFileSync(join(this.#parts.dirs.workspace, taken?.name ?? name), text);
    return taken?.name ?? name;
  }

  /** @throws JetlabError `unknown` */
  remove(name: string): void {
    if (!this.#in('workspace').some((entry) => entry.name === name)) throw this.#parts.refusals.unknown(name);
    rmSync(join(this.#parts.dirs.workspace, name));
  }

  /** Calls back when a file of the workspace is created, deleted or changed, until you call the returned function. */
  onChange(changed: () => void): () => void {
    return watchFolder(this.#parts.dirs.workspace, changed);
  }

  #in(from: ShelfEntry<T>['from']): ShelfEntry<T>[] {
    return namesIn(this.#parts.dirs[from]).flatMap((name) => this.#entry(name, from) ?? []);
  }

  #entry(name: string, from: ShelfEntry<T>['from']): ShelfEntry<T> | null {
    const path = join(this.#parts.dirs[from], name);
    try {
      const { size, mtimeMs } = statSync(path);
      const state = `${size} ${mtimeMs}`;
      const known = this.#read.get(path);
      if (known?.state === state) return known.entry;
      const entry = this.#parsed(name, from, size > MOST_BYTES ? null : readFileSync(path));
      this.#read.set(path, { state, entry });
      return entry;
    } catch {
      // The file was deleted after the folder was read.
      return null;
    }
  }

  /** @param bytes `null` if the file is too large */
  #parsed(name: string, from: ShelfEntry<T>['from'], bytes: Buffer | null): ShelfEntry<T> {
    const { parse } = this.#parts;
    if (bytes === null) return { name, from, text: '', ...parse(' '.repeat(MOST_BYTES)) };
    const { text, problems } = yamlText(name, bytes);
    return { name, from, text, ...(problems.length > 0 ? { file: null, problems } : parse(text)) };
  }

  #inOrder(a: ShelfEntry<T>, b: ShelfEntry<T>): number {
    if (a.file === null || b.file === null) return Number(a.file === null) - Number(b.file === null);
    return (
      Number(a.from === 'workspace') - Number(b.from === 'workspace') ||
      this.#parts.compare(a.file, b.file) ||
      a.file.id.localeCompare(b.file.id)
    );
  }
}

function namesIn(dir: string): string[] {
  try {
    return readdirSync(dir)
      .filter((name) => NAME.test(name))
      .sort();
  } catch {
    return [];
  }
}
