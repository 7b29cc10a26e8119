import { existsSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { SerialQueue } from '#broker/cluster/lab/serial-queue.ts';
import { parseJson } from '#broker/cluster/link/index.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { InputOf } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { polled } from '#platform/rpc/polled.ts';
import { endWithCaller, serve, type Caller, type Served } from '#platform/rpc/serve.ts';
import { runner } from '../../contract/runner.ts';
import { callError } from '../../model/errors.ts';
import { MAX_INSTANCES, type ProgramSpec, type RunnerProgram } from '../../model/runner.ts';
import { environmentOf } from '../../model/variables.ts';
import { Output } from './output.ts';
import { StartedProgram } from './started-program.ts';

const OUTPUT_EVERY_MS = 200;

const Stored = z.object({ version: z.literal(1), own: z.array(z.string()) });

interface Parts {
  lab: LabService;
  /** The file that remembers which programs the user runs. */
  file: string;
  shellReady?: Promise<void> | undefined;
  /** The address of the lab, and the login of one of its users. */
  variablesFor(user: string | null): Promise<Record<string, string>>;
}

/** Starts and stops the programs of a project. It runs only commands that the user has typed or seen. */
export class Runner implements AsyncDisposable {
  readonly served: Served<typeof runner>;
  readonly #parts: Parts;
  readonly #output = new Output();
  readonly #list = new Cell<RunnerProgram[]>([], { onWatched: (isWatched) => isWatched && this.refresh() });
  readonly #queue = new SerialQueue();
  readonly #started = new Map<string, StartedProgram>();
  /** The lines that the user has agreed to. */
  readonly #agreed = new Set<string>();
  #own: Set<string>;
  readonly #lent = new Set<string>();
  readonly #claims = new Map<number, string | null>();
  /** For a program that stands in a played design: its login there, and whether it ran before. */
  readonly #diverted = new Map<string, { variables: Record<string, string>; wasRunning: boolean }>();
  #specs: () => ProgramSpec[] = () => [];
  #shell: NodeJS.ProcessEnv = process.env;

  constructor(parts: Parts) {
    const { lab, file } = parts;
    this.#parts = parts;
    this.#own = new Set(existsSync(file) ? Stored.safeParse(parseJson(readFileSync(file, 'utf8'))).data?.own : []);
    void this.#queue.run(async () => parts.shellReady);
    lab.onRun(() => this.#changed());
    this.served = serve(runner, {
      'runner.list': () => this.#list,
      'runner.start': (input, { actor }) => this.#queue.run(() => this.#start(input, actor)),
      'runner.stop': ({ names, isOwn }) => this.#queue.run(() => this.#stop(names, isOwn)),
      'runner.variables': ({ name }) => this.#variablesOf(this.#specOf(name)),
      'runner.lend': ({ name, shell }, caller) => this.#queue.run(() => this.#lend(name, shell, caller)),
      'runner.claim': ({ pid, name }, caller) => {
        this.#claims.set(pid, name);
        endWithCaller(caller, () => this.#claims.delete(pid) && this.#changed());
        return this.#tellLinks();
      },
      'runner.output': (query) =>
        polled(
          OUTPUT_EVERY_MS,
          async () => this.#output.read(query),
          (lines) => `${lines.at(-1)?.id}`,
        ),
      'runner.lines': (query) => this.#output.read(query),
    });
  }

  get names(): string[] {
    return this.#list.value.map(({ name }) => name);
  }

  /** Takes the function that reads the programs from the project's file. */
  use(specs: () => ProgramSpec[]): void {
    this.#specs = specs;
    this.refresh();
  }

  /** Call it when the project's file has changed. */
  refresh(): void {
    const specs = this.#specs();
    // A program that still runs must stay in sight, also if the file has lost it.
    const gone = [...this.#started.values()].filter(
      (own) => own.running > 0 && !specs.some(({ name }) => name === own.spec.name),
    );
    this.#list.set([
      ...specs.map((spec) => this.#describe(spec)),
      ...gone.map(({ spec }) => ({ ...this.#describe(spec), differs: 'removed' as const })),
    ]);
  }

  /**
   * Gives these programs another login, and all others that of the lab again. One that runs is started anew. One that
   * was started only for such a login is stopped with its end.
   */
  divert(logins: ReadonlyMap<string, Record<string, string>>): Promise<void> {
    return this.#queue.run(async () => {
      for (const name of new Set([...logins.keys(), ...this.#diverted.keys()])) {
        const [variables, before] = [logins.get(name), this.#diverted.get(name)];
        if ((variables === undefined) === (before === undefined)) continue;
        const program = this.#started.get(name);
        const count = program?.running ?? 0;
        if (variables === undefined) this.#diverted.delete(name);
        else this.#diverted.set(name, { variables, wasRunning: count > 0 });
        if (program === undefined || count === 0) continue;
        await program.stop();
        if (before?.wasRunning !== false) await this.#fill(program.spec, count);
      }
    });
  }

  /** Starts those programs anew whose login the lab has changed. */
  renewLogins(): Promise<void> {
    return this.#queue.run(async () => {
      for (const program of this.#started.values()) {
        const count = program.processes.length;
        if (count === 0 || program.login === loginIn(await this.#variablesOf(program.spec))) continue;
        await program.stop();
        await this.#fill(program.spec, count);
      }
    });
  }

  stopAll(): Promise<void> {
    return this.#queue.run(() => this.#stop(null, false));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stopAll();
  }

  async #start({ names, what, shown = [], shell }: InputOf<'runner.start'>, actor: Actor): Promise<RunnerProgram[]> {
    const specs =
      names?.map((name) => this.#specOf(name)) ??
      this.#specs().filter(({ name, instances }) => instances > 0 && !this.#own.has(name) && !this.#lent.has(name));
    for (const spec of specs) this.#agree(spec, actor, shown);
    if (actor === 'cli' && shell !== undefined) this.#shell = shell;
    this.#setOwn(specs, false);

    const started: ProgramSpec[] = [];
    for (const spec of specs) {
      const program = this.#started.get(spec.name);
      const running = program?.running ?? 0;
      const isChanged = program !== undefined && lineOf(program.spec) !== lineOf(spec);
      const usual = Math.max(
        1,
        spec.instances,
        program?.spec.instances === spec.instances ? program.processes.length : 0,
      );
      if (what === 'all-anew' || isChanged) await program?.stop();
      if (await this.#fill(spec, what === 'one-more' ? running + 1 : usual)) started.push(spec);
    }
    this.refresh();
    return started.map((spec) => this.#describe(spec));
  }

  /** @throws JetlabError `program-not-started` */
  #agree(spec: ProgramSpec, actor: Actor, shown: readonly string[]): void {
    const refuse = (reason: string, wayOut: string) =>
      callError('program-not-started', { name: spec.name, reason, wayOut });
    const line = lineOf(spec);
    if (actor === 'assistant')
      throw refuse('an assistant may not run the commands of a project', 'The user can type `jetlab up`.');
    if (actor !== 'cli' && !this.#agreed.has(line) && !shown.includes(line))
      throw refuse('its command has changed', 'Start it again, and read the command.');
    if (this.#lent.has(spec.name)) throw refuse('a trial runs it', 'Wait for the end of `jetlab try`.');
    this.#agreed.add(line);
  }

  async #fill(spec: ProgramSpec, count: number): Promise<boolean> {
    const { name } = spec;
    if (count > MAX_INSTANCES)
      throw callError('program-not-started', {
        name,
        reason: `${MAX_INSTANCES} instances run already`,
        wayOut: 'Stop it first.',
      });
    const variables = await this.#variablesOf(spec);
    const env = environmentOf(this.#shell, variables, spec.env);
    const program = this.#started.get(name) ?? new StartedProgram(spec, this.#output, () => this.#changed());
    this.#started.set(name, Object.assign(program, { spec, login: loginIn(variables) }));
    return program.fill(count, env);
  }

  async #stop(names: readonly string[] | null, isOwn: boolean): Promise<void> {
    const specs = (names ?? [...this.#started.keys()]).map(
      (name) => this.#started.get(name)?.spec ?? this.#specOf(name),
    );
    if (names !== null) this.#setOwn(specs, isOwn);
    await Promise.all(specs.map(async ({ name }) => this.#started.get(name)?.stop()));
    this.refresh();
  }

  async #lend(name: string, shell: Record<string, string>, caller: Caller) {
    const spec = this.#specOf(name);
    this.#agree(spec, caller.actor, []);
    const env = environmentOf(shell, await this.#variablesOf(spec), spec.env);
    const program = this.#started.get(name);
    const running = program?.running ?? 0;
    this.#lent.add(name);
    await program?.stop();
    endWithCaller(caller, () =>
      this.#queue.run(async () => {
        this.#lent.delete(name);
        if (program !== undefined && this.#parts.lab.runOrNull !== null) await this.#fill(program.spec, running);
        this.refresh();
      }),
    );
    this.refresh();
    return { command: spec.command, words: spec.words, cwd: spec.cwd, env };
  }

  async #variablesOf({ name, user }: ProgramSpec): Promise<Record<string, string>> {
    return this.#diverted.get(name)?.variables ?? this.#parts.variablesFor(user);
  }

  /** @throws JetlabError `program-not-in-project` */
  #specOf(name: string): ProgramSpec {
    const specs = this.#specs();
    const spec = specs.find((other) => other.name === name);
    if (spec === undefined)
      throw callError('program-not-in-project', { name, known: specs.map((other) => other.name) });
    return spec;
  }

  #setOwn(specs: readonly ProgramSpec[], isOwn: boolean): void {
    if (specs.every(({ name }) => this.#own.has(name) === isOwn)) return;
    const own = new Set(this.#own);
    for (const { name } of specs) own[isOwn ? 'add' : 'delete'](name);
    replaceFile(this.#parts.file, `${JSON.stringify({ version: 1, own: [...own] })}\n`);
    this.#own = own;
  }

  #describe(spec: ProgramSpec): RunnerProgram {
    const { name, command } = spec;
    const { processes = [], running = 0, spec: ran = spec } = this.#started.get(name) ?? {};
    const state = running > 0 ? 'running' : processes.length > 0 ? 'ended' : this.#own.has(name) ? 'own' : 'stopped';
    const line = lineOf(spec);
    return {
      name,
      command,
      line,
      isAgreed: this.#agreed.has(line),
      state: this.#lent.has(name) ? 'lent' : state,
      processes,
      differs: running > 0 && lineOf(ran) !== line ? 'changed' : null,
    };
  }

  #changed(): void {
    // An error means that the broker host has ended.
    this.#tellLinks().catch(() => undefined);
    this.refresh();
  }

  async #tellLinks(): Promise<void> {
    const started = [...this.#started].flatMap(([name, { processes }]) =>
      processes.flatMap(({ pid, ended }): [number, string][] => (pid === null || ended ? [] : [[pid, name]])),
    );
    await this.#parts.lab.runOrNull?.host.programs.setGroups([...started, ...this.#claims]);
  }
}

/** All that decides what a program does, as a shell would have it. */
function lineOf({ cwd, env, command }: ProgramSpec): string {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${shellWord(value)} `);
  return `cd ${shellWord(cwd)} && ${variables.join('')}${command}`;
}

/** The addresses are left out, because they name whichever node runs. */
function loginIn(variables: Record<string, string>): string {
  return JSON.stringify(Object.entries(variables).filter(([name]) => !name.endsWith('_URL')));
}
