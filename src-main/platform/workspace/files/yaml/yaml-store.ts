import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { JetlabError } from '#basics/errors/errors.ts';
import { readLimited, writeWhole } from '#basics/node/files/index.ts';
import { Turns } from '#basics/node/wait/turns.ts';
import { runSteps, type Steps } from '#basics/steps.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';
import type { ValueSource } from '../../../rpc/serve.ts';
import { OpenedFiles } from '../opened-files.ts';
import { parseSyntaxInSteps, type ReadYaml, type YamlProblem, type YamlSyntax } from './read-yaml-file.ts';
import { yamlText } from './yaml-text.ts';

export interface StoreEntry<T, Shipped> {
  /** The file name, such as `kill-versus-stop.yaml`. */
  name: string;
  from: Shipped | 'workspace';
  /** The parsed file; `null` if there are problems. */
  file: T | null;
  problems: YamlProblem[];
  /** Set for a file that was opened in place. */
  path?: string;
}

interface StoreOptions<T, Shipped extends string> {
  /** The value of `from` for the files that come with Jetlab. The user's own files have `from: 'workspace'`. */
  shipped: Shipped;
  dirs: Record<Shipped | 'workspace', string>;
  parse(syntax: YamlSyntax): ReadYaml<T>;
  unknown(name: string): JetlabError;
}

interface KnownFile<T> {
  /** The file's size and modification time, by which a change is detected. */
  state: string;
  /** What remains of parsing and checking the file. The steps return their result only once. */
  steps: Steps<ReadYaml<T> | undefined>;
  /** That result; `null` until then, or if the check has thrown. */
  read: ReadYaml<T> | null;
}

/** The file names that the contract allows. The store ignores all other files. */
const NAME = /^[a-z0-9][a-z0-9-]{0,60}\.yaml$/;
/** A larger file is not read. It is listed with a problem instead. */
const MAX_BYTES = 800_000;

/**
 * Lists, reads and saves YAML files of one kind, such as experiments or lessons. It covers both the files that come
 * with Jetlab and the user's files in the workspace.
 */
export class YamlStore<T, Shipped extends string> {
  readonly #parts: StoreOptions<T, Shipped>;
  /** The cache of parsed files, by path. */
  readonly #known = new Map<string, KnownFile<T>>();
  readonly #opened: OpenedFiles;
  #isLoaded = false;
  #isClosed = false;
  #stopWatching: (() => void) | null = null;

  constructor(parts: StoreOptions<T, Shipped>) {
    this.#parts = parts;
    this.#opened = new OpenedFiles(parts.dirs.workspace);
  }

  /**
   * Parses the files that are new or changed, over many turns of the event loop. After it, `list` only reads its cache.
   * Parsing all of them at once would block the host for a second.
   */
  async load(): Promise<void> {
    const turns = new Turns();
    await turns.give();
    for (const from of [this.#parts.shipped, 'workspace' as const]) {
      for (const [name, path] of this.#pathsIn(from)) {
        for (const _ of this.#parsed(name, path)) if (turns.isDue) await turns.give();
      }
    }
    this.#isLoaded = true;
  }

  /**
   * Wraps the source of a topic that lists this store's files, so that it delivers nothing until `load` has finished.
   */
  whenLoaded<V>(source: ValueSource<V>): ValueSource<V> {
    if (this.#isLoaded) return source;
    return {
      subscribe: (deliver) => {
        let isCancelled = false;
        let unsubscribe = (): void => void (isCancelled = true);
        void this.load().then(() => {
          if (!isCancelled && !this.#isClosed) unsubscribe = source.subscribe(deliver);
        });
        return () => unsubscribe();
      },
    };
  }

  /** The files that come with Jetlab, then those of the workspace, each sorted by file name. */
  list(): StoreEntry<T, Shipped>[] {
    const { shipped, dirs } = this.#parts;
    return [shipped, 'workspace' as const].flatMap((from) =>
      [...this.#pathsIn(from)].flatMap(([name, path]) => {
        const read = runSteps(this.#parsed(name, path));
        const isOpened = path !== join(dirs[from], name);
        return read === null ? [] : { name, from, file: read.file, problems: read.problems, ...(isOpened && { path }) };
      }),
    );
  }

  /** @throws JetlabError `unknown`, `file-too-large`, `file-not-text` */
  read(name: string, from: Shipped | 'workspace'): string {
    return fileText(name, readLimited(this.#pathOf(name, from), SMALL_FILE));
  }

  /** Returns the name under which a file anywhere is read and saved. @throws JetlabError `file-not-text` */
  open(path: string): string {
    fileText(path, readLimited(path, SMALL_FILE));
    return `${this.#opened.add(path)}.yaml`;
  }

  /** Saves a file in the workspace, even if its text is not valid. */
  save(name: string, text: string): void {
    const { workspace } = this.#parts.dirs;
    mkdirSync(workspace, { recursive: true, mode: 0o700 });
    const path = this.#pathsIn('workspace').get(name) ?? join(workspace, name);
    writeWhole(path, text);
    // Drops the cached parse, because two texts saved in quick succession can have the same size and time.
    this.#known.delete(path);
  }

  /** Deletes a file of the workspace. One that was opened in place is only closed. @throws JetlabError `unknown` */
  remove(name: string): void {
    if (!this.#opened.close(name.slice(0, -5))) rmSync(this.#pathOf(name, 'workspace'));
  }

  /**
   * Keeps a list of these files up to date while a window shows it, because other programs can edit them. Returns the
   * `onWatched` callback for the list's `Cell`. `notify` is called when the first subscriber arrives, and after each
   * change in the folder until the last one has left.
   */
  follow(notify: () => void): (isWatched: boolean) => void {
    const reload = (): void => void this.load().then(() => !this.#isClosed && notify());
    return (isWatched) => {
      this.#stopWatching?.();
      this.#stopWatching = isWatched ? this.#opened.watch(reload) : null;
      if (isWatched) notify();
    };
  }

  [Symbol.dispose](): void {
    this.#isClosed = true;
    this.#stopWatching?.();
  }

  #pathOf(name: string, from: Shipped | 'workspace'): string {
    const path = this.#pathsIn(from).get(name);
    if (path === undefined) throw this.#parts.unknown(name);
    return path;
  }

  #pathsIn(from: Shipped | 'workspace'): Map<string, string> {
    const dir = this.#parts.dirs[from];
    const opened = from === 'workspace' ? [...this.#opened.read()] : [];
    return new Map([
      ...namesIn(dir).map((name) => [name, join(dir, name)] as const),
      ...opened.map(([id, path]) => [`${id}.yaml`, path] as const),
    ]);
  }

  /** Returns the cached file, or reads it if it is new or has changed. `null` for a file that is not listed. */
  *#parsed(name: string, path: string): Steps<ReadYaml<T> | null> {
    try {
      const { size, mtimeMs } = statSync(path);
      const state = `${size} ${mtimeMs}`;
      let known = this.#known.get(path);
      if (known?.state !== state) {
        const bytes = size > MAX_BYTES ? Buffer.alloc(MAX_BYTES, ' ') : readLimited(path, SMALL_FILE);
        known = { state, read: null, steps: this.#parse(name, bytes) };
        this.#known.set(path, known);
      }
      // Callers share the steps, so a file is parsed once even if it is listed while `load` is at work on it.
      for (;;) {
        const step = known.steps.next();
        if (step.done) return (known.read ??= step.value ?? null);
        yield;
      }
    } catch {
      // The file was deleted after the folder was read, or its check throws. The other files are still listed.
      return null;
    }
  }

  *#parse(name: string, bytes: Uint8Array): Steps<ReadYaml<T>> {
    const { text, problems } = yamlText(name, bytes);
    const syntax = problems.length > 0 ? { file: null, problems } : yield* parseSyntaxInSteps(text);
    yield;
    return this.#parts.parse(syntax);
  }
}

function namesIn(dir: string): string[] {
  try {
    return readdirSync(dir, { withFileTypes: true })
      .flatMap((entry) => (NAME.test(entry.name) && !entry.isDirectory() ? entry.name : []))
      .sort();
  } catch {
    return [];
  }
}
