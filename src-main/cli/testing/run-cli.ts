import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findTestBlock, testServerProgram, until } from '#broker/testing/index.ts';

/** The entry file of the built command line, which starts three times faster than the source. */
const ENTRY = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url));

/** How often a waiting test repeats a command. Each run is a process, so a shorter interval would keep a core busy. */
export const ASKED = { everyMs: 500 };

export interface Answer {
  code: number | null;
  out: string;
  err: string;
}

/**
 * A test fixture that runs `jetlab` commands as child processes in a workspace of their own. Disposing of it stops
 * everything that still runs in that workspace.
 */
export class CliLab implements AsyncDisposable {
  readonly workspace: string;
  readonly firstPort: number;
  readonly #env: NodeJS.ProcessEnv;

  private constructor(workspace: string, firstPort: number) {
    this.workspace = workspace;
    this.firstPort = firstPort;
    this.#env = {
      ...process.env,
      JETLAB_WORKSPACE: workspace,
      JETLAB_FIRST_PORT: String(firstPort),
      JETLAB_NATS_SERVER: testServerProgram().path,
    };
  }

  /**
   * @param firstPort the first port of a block that the caller has claimed; by default a new block for three nodes is
   * claimed
   */
  static async make(firstPort?: number): Promise<CliLab> {
    const base = firstPort ?? (await findTestBlock(['n1', 'n2', 'n3'])).base;
    return new CliLab(mkdtempSync(join(tmpdir(), 'jetlab cli ü-')), base);
  }

  /** Creates a `CliLab` with a running lab, by `jetlab up --detach` with these further options. */
  static async up(...options: string[]): Promise<CliLab> {
    const lab = await CliLab.make();
    await lab.run('up', '--detach', ...options);
    return lab;
  }

  /** Like `up`, with a single server. */
  static async single(...options: string[]): Promise<CliLab> {
    const lab = await CliLab.up(...options);
    await lab.json('resize', '1');
    return lab;
  }

  /** Allows changes through these connections, which start read-only. */
  async allow(...names: string[]): Promise<void> {
    for (const name of names) await this.json('connection', 'allow', name);
  }

  /** Starts a command and leaves it running. */
  start(...args: string[]): RunningCommand {
    return new RunningCommand(
      spawn(process.execPath, [ENTRY, ...args], { env: this.#env, stdio: ['ignore', 'pipe', 'pipe'] }),
    );
  }

  /** The command, arguments and environment, for a library that starts the process itself. */
  commandOf(...args: string[]): { command: string; args: string[]; env: Record<string, string> } {
    return { command: process.execPath, args: [ENTRY, ...args], env: this.#env as Record<string, string> };
  }

  /**
   * Starts a command in a pseudo-terminal. Text that is written to `child.stdin` arrives as typed input. Linux only.
   */
  startInTerminal(...args: string[]): RunningCommand {
    const line = [process.execPath, ENTRY, ...args].map((word) => `'${word}'`).join(' ');
    return new RunningCommand(spawn('script', ['-qec', line, '/dev/null'], { env: this.#env }));
  }

  /** Runs a command to its end. */
  async run(...args: string[]): Promise<Answer> {
    return await this.start(...args).ended();
  }

  /** Runs a line in a shell, as if a user had pasted it into a terminal. In that shell, `jetlab` runs this build. */
  async shell(line: string): Promise<Answer> {
    return this.startInShell(line).ended();
  }

  /** Like `shell`, but leaves the line running. */
  startInShell(line: string, stdin: 'ignore' | 'pipe' = 'ignore'): RunningCommand {
    const bin = join(this.workspace, 'bin');
    mkdirSync(bin, { recursive: true });
    const script = join(bin, 'jetlab');
    // Write it only once: a shell cannot start a file while it is being written.
    if (!existsSync(script))
      writeFileSync(script, `#!/bin/sh\nexec '${process.execPath}' '${ENTRY}' "$@"\n`, { mode: 0o755 });
    const env = { ...this.#env, PATH: `${bin}:${process.env['PATH'] ?? ''}` };
    return new RunningCommand(spawn('sh', ['-c', line], { env, stdio: [stdin, 'pipe', 'pipe'] }));
  }

  /** Runs a command that must succeed, with --json, and reads its answer. */
  async json<T>(...args: string[]): Promise<T> {
    const { code, out, err } = await this.run(...args, '--json');
    if (code !== 0) throw new Error(`jetlab ${args.join(' ')} ended with ${code}: ${err}`);
    return JSON.parse(out) as T;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.run('down');
    rmSync(this.workspace, { recursive: true, force: true, maxRetries: 3 });
  }
}

export class RunningCommand {
  readonly child: ChildProcess;
  readonly #written = { out: '', err: '' };

  constructor(child: ChildProcess) {
    this.child = child;
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (this.#written.out += text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (this.#written.err += text));
  }

  get out(): string {
    return this.#written.out;
  }

  /** Parses each line of the output so far as JSON. Skips an incomplete last line. */
  items<T>(): T[] {
    const whole = this.out.slice(0, this.out.lastIndexOf('\n') + 1);
    return whole
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line) as T);
  }

  async waitForOutput(text: string | RegExp): Promise<void> {
    const lastSeen = () => `${this.#written.out}\n${this.#written.err}`;
    await until(`${String(text)} on the output`, () => new RegExp(text).test(lastSeen()), { lastSeen });
  }

  async ended(): Promise<Answer> {
    if (this.child.exitCode === null && this.child.signalCode === null) await once(this.child, 'close');
    return { code: this.child.exitCode, ...this.#written };
  }

  /** Sends the same signal as a terminal at Ctrl C. */
  interrupt(): void {
    this.child.kill('SIGINT');
  }
}
