import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { RunMark } from './run-mark.ts';
import { startWatchdog, type Watchdog } from './watchdog.ts';
import { wrapCommand } from './wrap-command.ts';

const GRACE_MS = 2_000;
const isWindows = process.platform === 'win32';

/** How to start a command of the user. */
export interface Launch {
  words: readonly string[];
  /** Set if `words` has one entry, which is a whole command line to run in a shell. */
  isShellLine?: boolean | undefined;
  cwd?: string | undefined;
  /** The whole environment. */
  env: NodeJS.ProcessEnv;
  /** The text for its standard input. Without it, standard input stays open. */
  input?: string | undefined;
}

/** One run of a command, with all processes that it starts, also those that leave its group. It never outlives this process. */
export class ProcessGroup {
  /** How the command has ended by itself: "exit code 1". */
  ended: string | null = null;
  exitCode: number | null = null;
  readonly startedAt = Date.now();
  endedAt: number | null = null;
  readonly #child: ChildProcess;
  readonly #watchdog: Watchdog | null;
  #isKilled = false;

  constructor(
    { words: [file = '', ...args], isShellLine, cwd, env: { ELECTRON_RUN_AS_NODE: _, ...env }, input }: Launch,
    on: { output(text: string, from: 'stdout' | 'stderr'): void; end?(): void },
  ) {
    const mark = new RunMark();
    // Only Jetlab's own program needs that variable. It would turn a user's Electron app into Node.
    const options = {
      env: {
        ...env,
        ...mark.variable,
        ...(file === process.execPath && process.versions['electron'] && { ELECTRON_RUN_AS_NODE: '1' }),
      },
      cwd,
      windowsHide: true,
    };
    // On Windows, npm and similar commands are scripts, which need a shell. Elsewhere a separate process group lets one
    // signal reach all processes.
    const [program = '', ...rest] = wrapCommand(isShellLine ? ['/bin/sh', '-c', file] : [file, ...args], mark, options);
    this.#child = isWindows
      ? spawn(isShellLine ? file : [file, ...args].map(quoted).join(' '), { ...options, shell: true })
      : spawn(program, rest, { ...options, detached: true });
    const { pid, stdin } = this.#child;
    this.#watchdog = pid === undefined ? null : startWatchdog(pid, mark);
    // Ignore write errors, which occur if the command does not read its input.
    if (input !== undefined) stdin?.on('error', () => undefined).end(input);
    for (const from of ['stdout', 'stderr'] as const)
      this.#child[from]?.setEncoding('utf8').on('data', (text: string) => on.output(text, from));
    const end = (how: string, code: number | null): void => {
      if (this.#isKilled) return;
      this.ended = how;
      this.exitCode = code;
      this.endedAt = Date.now();
      on.end?.();
    };
    this.#child.once('error', ({ code, message }: NodeJS.ErrnoException) =>
      end(
        code === 'ENOENT'
          ? `the error that there is no ${cwd === undefined || existsSync(cwd) ? `program ${file}` : `folder ${cwd}`}`
          : `the error ${message}`,
        null,
      ),
    );
    this.#child.once('exit', (code, signal) => end(signal === null ? `exit code ${code}` : `signal ${signal}`, code));
  }

  /** `undefined` if it could not be started. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Kills the processes at once, like a crash. */
  kill(): void {
    this.#signal('SIGKILL');
    void this.#watchdog?.end();
  }

  /** Suspends the processes with SIGSTOP, or resumes them with SIGCONT. Does not work on Windows. */
  setStalled(isStalled: boolean): void {
    if (this.pid === undefined || this.ended !== null) return;
    const signal = isStalled ? 'SIGSTOP' : 'SIGCONT';
    process.kill(-this.pid, signal);
    this.#watchdog?.signal(signal);
  }

  /** Sends SIGTERM, waits up to `GRACE_MS` for the processes to end, and then kills those that remain. */
  async stop(): Promise<void> {
    const isRunning = this.pid !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
    this.#signal('SIGTERM');
    this.#watchdog?.signal('SIGTERM');
    // A shell ends at once. Its output closes when its children have ended too.
    if (isRunning) await once(this.#child, 'close', { signal: AbortSignal.timeout(GRACE_MS) }).catch(() => undefined);
    this.kill();
    await this.#watchdog?.end();
  }

  #signal(signal: NodeJS.Signals): void {
    const { pid } = this;
    this.#isKilled = true;
    if (pid === undefined) return;
    if (isWindows) return void spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    try {
      process.kill(-pid, signal);
    } catch {
      // The signal fails if all processes have already exited.
    }
  }
}

function quoted(word: string): string {
  return /[\s&|<>^"]/.test(word) ? `"${word.replaceAll('"', '""')}"` : word;
}
