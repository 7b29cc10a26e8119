import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { pageUrl, readRunFile } from '#platform/workspace/run-file.ts';

const WEB_ENTRY = join(import.meta.dirname, '../out/main/web.js');
const CLI_ENTRY = join(import.meta.dirname, '../out/main/cli.js');
const HOST_TIMEOUT_MS = 60_000;

/** The built app with its own workspace and ports, as `npm start -- --web` runs it. */
export class Lab {
  readonly workspace: string;
  readonly firstPort: number;
  /** The environment variables for the host process of this lab. */
  readonly env: Record<string, string>;
  #process: ChildProcess | null = null;
  #url: string | null = null;

  /** @param options.env additional variables for the host */
  constructor(options: { workspace: string; firstPort: number; env?: Record<string, string> }) {
    this.workspace = options.workspace;
    this.firstPort = options.firstPort;
    this.env = {
      JETLAB_FIRST_PORT: String(this.firstPort),
      JETLAB_DOWNLOADS: this.downloads,
      // Keeps the developer's own `nats` contexts out of the test.
      XDG_CONFIG_HOME: join(this.workspace, 'config'),
      ...options.env,
    };
  }

  /** The URL to open in the browser. Its fragment contains the host's token. */
  get url(): string {
    const run = readRunFile(workspaceFiles(this.workspace).runFile);
    const url = this.#url ?? (run && pageUrl(run));
    if (url === null) throw new Error('The host has not been started');
    return url;
  }

  /** Where the host saves files. */
  get downloads(): string {
    return join(this.workspace, 'downloads');
  }

  /** Adds a context of the `nats` command line. */
  async addContext(name: string, fields: object): Promise<void> {
    const folder = join(this.workspace, 'config/nats/context');
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, `${name}.json`), JSON.stringify(fields));
  }

  /** Allows changes through a context, as a user does in a terminal. */
  async allowChanges(name: string): Promise<void> {
    await this.jetlab('connection', 'allow', name);
  }

  /** Runs the command line on this workspace, and returns what it has printed. */
  async jetlab(...args: string[]): Promise<string> {
    const words = [CLI_ENTRY, '--workspace', this.workspace, ...args];
    return (await promisify(execFile)(process.execPath, words, { env: { ...process.env, ...this.env } })).stdout;
  }

  get pid(): number {
    const pid = this.#process?.pid;
    if (pid === undefined) throw new Error('The host has not been started');
    return pid;
  }

  /** Resolves when the host has printed its address. The cluster may still be starting. */
  async start(): Promise<void> {
    const child = spawn(process.execPath, [WEB_ENTRY, '--workspace', this.workspace, '--no-open'], {
      env: { ...process.env, ...this.env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#process = child;
    const output: string[] = [];
    child.stderr.on('data', (chunk: Buffer) => output.push(chunk.toString()));
    this.#url = await new Promise<string>((resolve, reject) => {
      const fail = (why: string): void => reject(new Error(`${why}. It said: ${output.join('').slice(-2_000)}`));
      const timer = setTimeout(() => fail('The host did not print its address within a minute'), HOST_TIMEOUT_MS);
      child.once('exit', (code) => fail(`The host ended with ${code}`));
      createInterface({ input: child.stdout }).on('line', (line) => {
        output.push(`${line}\n`);
        const found = /http:\/\/127\.0\.0\.1:\d+\/#\S+/.exec(line);
        if (found === null) return;
        clearTimeout(timer);
        resolve(found[0]);
      });
    });
  }

  /** Stops the host gracefully, as Ctrl-C would, and waits until it has exited. */
  async stop(): Promise<void> {
    await this.#end('SIGTERM');
  }

  async kill(): Promise<void> {
    await this.#end('SIGKILL');
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#process;
    this.#process = null;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    child.kill(signal);
    await ended;
  }
}
