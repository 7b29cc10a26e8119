import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Host, OutputOf, ValueOf } from '#features/contracts.ts';
import type { SchemaRegistry } from '#features/message/service/payload/schema/schema-registry.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { watchFolder } from '#platform/workspace/files/watch-folder.ts';
import { request as part } from '../../contract/request.ts';
import type { RequestOutcome } from '../../model/request/outcome.ts';
import type { RequestFile } from '../../model/request/request-file.ts';
import { requestFilesAt } from '../files-of-kind.ts';
import { FolderFiles } from '../folder-files.ts';
import type { ServiceService } from '../micro/service-service.ts';
import { OutsideValues } from '../outside/outside-values.ts';
import { environmentOf, projectOf } from '../project-folders.ts';
import { folderCell } from '../watch-project.ts';
import { completeRequest } from './complete-request.ts';
import type { HiddenValues } from './hidden-values.ts';
import { knownSubjects, type NamedSubject } from './known-subjects.ts';
import { SecretMask } from './mask-secrets.ts';
import { parseRequest, parseRequests, requireValid } from './parse-request.ts';
import { nameIn, versionOf, yamlFilesIn } from './request-files.ts';
import { RequestHistory, shortenedRun } from './request-history.ts';
import { KeptValues, withHiddenKept } from './request-variables.ts';
import { runRequest, type RunOptions } from './run-request.ts';
import { Secrets } from './secrets.ts';
import { templateFiles } from './template-text.ts';
import { templatesFor } from './templates.ts';

type Files = ValueOf<'request.files'>;
/** The initial value of the file list. The folder can be large, so it is not read before a window shows it. */
const NOT_LOADED: Files = { folder: '', files: [], environments: [], change: 0 };

interface RequestServiceOptions {
  hidden: HiddenValues;
  workspace: string;
  /** The folder for this target's own data, such as its request history. */
  root: string;
  /** The host API for the target that the requests are sent to. */
  host: Host;
  schemas(): SchemaRegistry;
  /** The subjects on which services and mocks answer. */
  served(): NamedSubject[];
  services: Pick<ServiceService, 'check'>;
}

/** Manages the request files of a workspace, sends them, and keeps their results. */
export class RequestService {
  readonly served: Served<typeof part>;
  readonly #host: Host;
  readonly #workspace: string;
  readonly #folder: FolderFiles;
  readonly #files: Cell<Files>;
  readonly #secrets: Secrets;
  readonly #history: RequestHistory;
  readonly #outsideValues: OutsideValues;
  /** The results of each request that a window is showing, by the request's path. */
  readonly #outcomes = new Map<string, Cell<RequestOutcome[]>>();
  #change = 0;

  constructor({ workspace, root, host, schemas, served, services, hidden }: RequestServiceOptions) {
    this.#workspace = workspace;
    this.#host = host;
    this.#folder = new FolderFiles(workspace, 'requests');
    this.#secrets = new Secrets(workspace);
    this.#history = new RequestHistory(root);
    this.#outsideValues = new OutsideValues(root);
    this.#files = folderCell(NOT_LOADED, workspace, 'requests', () => this.#poll());
    this.served = serve(part, {
      'request.files': () => this.#files,
      'request.read': ({ path }) => this.#folder.read(path),
      'request.save': ({ path, text, base }) => {
        const saved = this.#folder.save(path, text, base);
        this.#notify();
        return saved;
      },
      'request.remove': ({ path }) => {
        this.#folder.remove(path);
        this.#history.remove(path);
        this.#notify();
      },
      'request.check': ({ text, path }) => {
        const read = parseRequest(text, path === undefined ? undefined : dirname(this.#folder.at(path)));
        return {
          problems: read.problems,
          remarks: read.file === null ? [] : (read.remarks ?? []),
          version: versionOf(text),
        };
      },
      'request.complete': ({ text, position }) =>
        completeRequest(text, position, {
          subjects: (typed) => knownSubjects(typed, { host, schemas: schemas(), served: served() }),
          fields: (subject) => schemas().fieldsOf(subject.replaceAll(/\{\{[^{}]*\}\}/g, '_')),
          variables: Object.values(projectOf(workspace)?.environments ?? {}).flatMap((environment) =>
            Object.keys(environment.variables),
          ),
        }),
      'request.keepSecret': async ({ name, secret }) => {
        await this.#secrets.write(name, secret);
        if (secret !== null) hidden.add({ env: {}, secret: { [name]: secret } });
      },
      'request.hide': (values) => hidden.add(values),
      'request.withoutSecrets': async (value) =>
        new SecretMask((await hidden.secrets()).map((secret) => secret.value)).inside(value),
      'request.run': async ({ path, text, environment, callOf }) => {
        const outcome = await this.#run(path, requireValid(path, text), environment ?? undefined, {
          checkByService: callOf && ((subject, body) => services.check({ ...callOf, subject }, body)),
        });
        if (callOf) return shortenedRun(outcome);
        this.#remember(path, text, outcome);
        return outcome;
      },
      'request.runFolder': ({ folder, environment }) => this.#runFolder(folder, environment ?? undefined),
      'request.outcomes': ({ path }) => this.#outcomesOf(path),
      'request.templates': async () => ({ count: (await templatesFor(host, workspace)).length }),
      'request.adoptTemplates': () => this.#adoptTemplates(),
    });
  }

  #poll(): Files {
    const { folder } = this.#folder;
    const environments = Object.entries(projectOf(this.#workspace)?.environments ?? {});
    return {
      folder,
      files: yamlFilesIn(folder).map((file) => nameIn(folder, file)),
      environments: environments.map(([name, { context = null }]) => ({ name, context })),
      change: (this.#change += 1),
    };
  }

  #notify(): void {
    if (this.#files.isWatched) this.#files.set(this.#poll());
  }

  async #runFolder(folder: string, environment: string | undefined) {
    const { texts, others, unread } = requestFilesAt(folder === '' ? this.#folder.folder : this.#folder.at(folder));
    const nameOf = (path: string): string => nameIn(this.#folder.folder, path);
    const named = texts.map(({ path, text }) => ({ path: nameOf(path), text }));
    const { valid, unsent } = parseRequests(named, 'one');
    const kept = new KeptValues();
    const sent: OutputOf<'request.runFolder'>['sent'] = unsent.map((one) => ({ ...one, remarks: [] }));
    for (const { path, text, file, remarks } of withHiddenKept(valid, this.#variablesOf(environment))) {
      const outcome = await this.#run(path, file, environment, { kept });
      this.#remember(path, text, outcome);
      sent.push({ file: path, outcome, remarks });
    }
    return { sent, others: others.map(nameOf), unread: unread.map(({ path }) => nameOf(path)) };
  }

  #run(
    path: string,
    file: RequestFile,
    environment: string | undefined,
    more: Pick<RunOptions, 'kept' | 'checkByService'>,
  ): Promise<RequestOutcome> {
    return runRequest(file, {
      host: this.#host,
      variables: this.#variablesOf(environment),
      environment,
      ...more,
      secrets: this.#secrets,
      name: basename(path).replace(/\.ya?ml$/i, ''),
      folder: dirname(this.#folder.at(path)),
      outsideValues: this.#outsideValues,
    });
  }

  #variablesOf(environment: string | undefined) {
    return environmentOf(projectOf(this.#workspace), environment)?.variables ?? {};
  }

  #remember(path: string, text: string, outcome: RequestOutcome): void {
    this.#history.add(path, [{ ...outcome, version: versionOf(text) }]);
    this.#outcomes.get(path)?.set(this.#history.of(path));
  }

  #outcomesOf(path: string): Cell<RequestOutcome[]> {
    let stop = (): void => undefined;
    const read = (): void => cell.set(this.#history.of(path));
    const cell: Cell<RequestOutcome[]> =
      this.#outcomes.get(path) ??
      new Cell<RequestOutcome[]>([], {
        onWatched: (isWatched) => {
          stop();
          if (!isWatched) return void this.#outcomes.delete(path);
          this.#outcomes.set(path, cell);
          // Watches the history folder, because the command line adds its runs there too.
          stop = watchFolder(this.#history.dir, read);
          read();
        },
      });
    return cell;
  }

  async #adoptTemplates(): Promise<{ files: string[] }> {
    const files = templateFiles(await templatesFor(this.#host, this.#workspace)).flatMap(({ path, text, body }) => {
      if (existsSync(this.#folder.at(path))) return [];
      // Write the body file before the request file. A retry skips every template whose request file exists, so with
      // the other order an interruption would lose the body.
      if (body !== null) this.#folder.write(`${path}.body`, body);
      this.#folder.save(path, text, null);
      return [path];
    });
    this.#notify();
    return { files };
  }
}
