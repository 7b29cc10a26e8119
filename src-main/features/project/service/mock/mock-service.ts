import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ValueOf } from '#features/contracts.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { endWithCaller, serve, type Served } from '#platform/rpc/serve.ts';
import { realPathOf } from '#platform/workspace/files/folder-guard.ts';
import { watchFile } from '#platform/workspace/files/watch-folder.ts';
import { mock as part } from '../../contract/mock.ts';
import { projectError } from '../../model/errors.ts';
import type { MockEntry, RunningMock } from '../../model/mock/mock.ts';
import { textOfKind } from '../files-of-kind.ts';
import { FolderFiles } from '../folder-files.ts';
import type { HiddenValues } from '../request/hidden-values.ts';
import type { NamedSubject } from '../request/known-subjects.ts';
import type { SecretMask } from '../request/mask-secrets.ts';
import { nameIn, versionOf, yamlFilesIn } from '../request/request-files.ts';
import { folderCell } from '../watch-project.ts';
import { LiveMock } from './live-mock.ts';
import { parseMock } from './parse-mock.ts';

/** Reads a file as an entry of the list of mocks; `null` if the file is not a mock. */
function entryOf(folder: string, at: string): MockEntry | null {
  const path = nameIn(folder, at);
  let text: string | null;
  try {
    text = textOfKind('mock', at);
  } catch (error) {
    return { path, name: path, subject: null, version: '', problem: toErrorData(error, 'mock.files').message };
  }
  if (text === null) return null;
  const { file, problems } = parseMock(text);
  const problem = problems[0] ? `Line ${problems[0].line}: ${problems[0].text}` : null;
  return { path, name: file?.name ?? path, subject: file?.subject ?? null, version: versionOf(text), problem };
}

/** Tells a mock whether the file that its text was read from exists, until the returned function is called. */
function watchPresence(mock: LiveMock, path: string | undefined): () => void {
  if (path === undefined) return () => undefined;
  return watchFile(path, () => mock.setFileGone(!existsSync(path)));
}

/** Runs mocks, which answer in place of services that are not running. */
export class MockService {
  readonly served: Served<typeof part>;
  readonly #target: Target;
  readonly #mask: SecretMask;
  readonly #folder: FolderFiles;
  readonly #files: Cell<ValueOf<'mock.files'>>;
  readonly #running = new Cell<RunningMock[]>([]);
  readonly #mocks = new Map<string, { mock: LiveMock; unwatch: () => void }>();

  constructor(workspace: string, target: Target, hidden: HiddenValues) {
    this.#target = target;
    this.#mask = hidden.mask;
    this.#folder = new FolderFiles(workspace, 'mocks');
    this.#files = folderCell<ValueOf<'mock.files'>>({ folder: '', files: [] }, workspace, 'mocks', () => this.#poll());
    const all = () => [...this.#mocks.values()].map(({ mock }) => mock);
    target.beforeStop(async () => {
      await Promise.allSettled(all().map((mock) => mock.suspend()));
    });
    target.onRun(() => all().forEach((mock) => void mock.resume()));
    this.served = serve(part, {
      'mock.running': () => this.#running,
      'mock.files': () => this.#files,
      'mock.read': ({ path }) => this.#folder.read(path),
      'mock.save': ({ path, text, base }) => {
        const saved = this.#folder.save(path, text, base);
        this.#files.set(this.#poll());
        return saved;
      },
      'mock.remove': async ({ path }) => {
        this.#folder.remove(path);
        for (const [id, { mock }] of this.#mocks) if (mock.state.file === path) await this.#stop(id);
        this.#files.set(this.#poll());
      },
      'mock.check': ({ text }) => {
        const read = parseMock(text);
        return { problems: read.problems, remarks: read.file === null ? [] : (read.remarks ?? []) };
      },
      'mock.start': async ({ name, text, from }, caller) => {
        // Mask the project's secrets, because requests from the user's own programs can contain them too.
        await hidden.addProject();
        const id = await this.#start(name, text, from);
        endWithCaller(caller, () => this.#stop(id));
        return { id };
      },
      'mock.reload': ({ id, text }) => this.#mocks.get(id)?.mock.reload(text),
      'mock.stop': ({ id }) => this.#stop(id),
    });
  }

  /** The subjects of all mock files, whether the mocks run or not. */
  subjects(): NamedSubject[] {
    return this.#poll().files.flatMap(({ subject, name }) =>
      subject === null ? [] : [{ subject, from: `the mock ${name}` }],
    );
  }

  #poll(): ValueOf<'mock.files'> {
    const { folder } = this.#folder;
    const files = yamlFilesIn(folder).map((path) => entryOf(folder, path));
    return { folder, files: files.filter((file) => file !== null) };
  }

  /**
   * Starts a mock from the given text. Without a text, starts it from the file at this path, and reloads it when the
   * file changes.
   */
  async #start(path: string, given: string | undefined, from: string | undefined): Promise<string> {
    if (given === undefined && !this.#poll().files.some((file) => file.path === path))
      throw projectError('mock-missing', { path });
    const id = randomUUID();
    const text = given ?? this.#folder.read(path).text;
    const file = from === undefined ? path : this.#listedAs(from);
    const mock = new LiveMock(this.#target, { id, path, file, text }, this.#mask, (urgency) => this.#notify(urgency));
    await mock.start();
    this.#mocks.set(id, { mock, unwatch: given === undefined ? this.#follow(mock, path) : watchPresence(mock, from) });
    this.#notify('now');
    return id;
  }

  /** Returns the canonical name of a file, however the user has spelt its path. */
  #listedAs(from: string): string {
    const real = realPathOf(from);
    const { folder, files } = this.#poll();
    return files.find(({ path }) => realPathOf(join(folder, path)) === real)?.path ?? real;
  }

  #follow(mock: LiveMock, path: string): () => void {
    const reload = async () => mock.reload(this.#folder.read(path).text);
    let { version } = mock.state;
    return this.#files.subscribe(({ folder, files }) => {
      const entry = files.find((file) => file.path === path);
      const isGone = entry === undefined && !existsSync(join(folder, path));
      mock.setFileGone(isGone);
      if (isGone) version = '';
      if (!entry?.version || entry.version === version) return;
      ({ version } = entry);
      // Ignore errors: if the file was deleted in the meantime, the mock keeps its previous answers.
      void reload().catch(() => undefined);
    });
  }

  async #stop(id: string): Promise<void> {
    const { mock, unwatch } = this.#mocks.get(id) ?? {};
    this.#mocks.delete(id);
    this.#notify('now');
    unwatch?.();
    await mock?.end();
  }

  #notify(urgency: 'now' | 'measure'): void {
    const states = [...this.#mocks.values()].map(({ mock }) => mock.state);
    this.#running.set(states, urgency);
  }
}
