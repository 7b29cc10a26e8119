import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { startWatchdog } from './watchdog.ts';

const KEPT_OUTPUT = 4_000;
/** The delay before a shell command gets a watchdog. Most commands end sooner, and each watchdog costs a process. */
const WATCH_LINE_AFTER_MS = 1_000;
const GRACE_MS = 2_000;
/** Matches a line that begins with the name of an error, but not a call such as `triggerUncaughtException(`. */
const ERROR_LINE = /^[\w.]*(?:error|exception|panic|fatal)\b(?!\()/i;
/**
 * Matches an error whose name `ERROR_LINE` does not recognise, such as `JetStreamNotEnabled: jetstream is not enabled`.
 */
const NAMED_MESSAGE = /^[A-Z][a-z]+[A-Z]\w*: /;
const isWindows = process.platform === 'win32';

export interface ProgramCommand {
  words: readonly string[];
  showsOutput: boolean;
  /** Set if `words` has one entry, which is a whole command line to run in a shell. */
  isShellLine?: true;
}

/** One run of the user's command, with all processes that it starts. It never outlives this process. */
export class Instance {
  /** How the process exited by itself: "exit code 1". */
  ended: string | null = null;
  exitCode: number | null = null;
  readonly startedAt = Date.now();
  endedAt: number | null = null;
  readonly #child: ChildProcess;
  #stopWatchdog: (() => void) | null = null;
  #output = '';
  #isKilled = false;

  /** @param input the text to write to the command's standard input. Without it, standard input stays open */
  constructor(command: ProgramCommand, variables: Record<string, string>, input?: string) {
    const {
      words: [file = '', ...args],
      showsOutput,
      isShellLine,
    } = command;
    const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env;
    const options = { env: { ...env, ...variables }, windowsHide: true };
    // On Windows, npm and similar commands are scripts, which need a shell. Elsewhere a separate process group lets one
    // signal reach all processes.
    this.#child = isShellLine
      ? spawn(file, { ...options, shell: true, detached: !isWindows })
      : isWindows
        ? spawn(
            [file, ...args]
              .map((word) => (/[\s&|<>^"]/.test(word) ? `"${word.replaceAll('"', '""')}"` : word))
              .join(' '),
            { ...options, shell: true },
          )
        : spawn(file, args, { ...options, detached: true });
    const { pid, stdin } = this.#child;
    const watch = () => (this.#stopWatchdog = pid === undefined || this.#isKilled ? null : startWatchdog(pid));
    if (isShellLine) setTimeout(watch, WATCH_LINE_AFTER_MS).unref();
    else watch();
    // Ignore write errors, which occur if the command does not read its input.
    if (input !== undefined) stdin?.on('error', () => undefined).end(input);
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.#output = (this.#output + text).slice(-KEPT_OUTPUT);
        if (showsOutput) process.stderr.write(text);
      });
    }
    this.#child.once('error', (error: NodeJS.ErrnoException) => {
      this.ended =
        error.code === 'ENOENT' ? `the error that there is no program ${file}` : `the error ${error.message}`;
    });
    this.#child.once('exit', (code, signal) => {
      if (this.#isKilled) return;
      this.ended = signal === null ? `exit code ${code}` : `signal ${signal}`;
      this.exitCode = code;
      this.endedAt = Date.now();
    });
    process.once('exit', this.kill);
  }

  /** Describes how the process ended, such as "It ended with exit code 1. It printed: TimeoutError: timeout". */
  get endWords(): string {
    const lines = this.#output
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '');
    const telling =
      lines.findLast((line) => ERROR_LINE.test(line)) ??
      lines.findLast((line) => NAMED_MESSAGE.test(line)) ??
      lines.at(-1);
    // Masks credentials in URLs, because a client prints its URL in errors, with the password.
    const printed = telling?.replaceAll(/\/\/[^\s/]+@/g, '//…@').slice(0, 300);
    return `It ended with ${this.ended}.${printed === undefined ? '' : ` It printed: ${printed}`}`;
  }

  /** Kills the processes at once, like a crash. */
  readonly kill = (): void => {
    this.#signal('SIGKILL');
    this.#stopWatchdog?.();
    process.off('exit', this.kill);
  };

  /** Suspends the processes with SIGSTOP, or resumes them with SIGCONT. Does not work on Windows. */
  setStalled(isStalled: boolean): void {
    if (this.#child.pid !== undefined && this.ended === null)
      process.kill(-this.#child.pid, isStalled ? 'SIGSTOP' : 'SIGCONT');
  }

  /** Sends SIGTERM, waits up to `GRACE_MS` for the exit, and then kills the remaining processes. */
  async stop(): Promise<void> {
    const isRunning = this.#child.pid !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
    this.#signal('SIGTERM');
    if (isRunning) await once(this.#child, 'exit', { signal: AbortSignal.timeout(GRACE_MS) }).catch(() => undefined);
    this.kill();
  }

  #signal(signal: NodeJS.Signals): void {
    const { pid } = this.#child;
    this.#isKilled = true;
    if (pid === undefined) return;
    if (isWindows) return void spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    try {
      process.kill(-pid, signal);
    } catch {
      // The signal fails if all processes of the instance have already exited.
    }
  }
}
