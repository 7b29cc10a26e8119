import { spawn, type ChildProcess } from 'node:child_process';
import { labError } from '../lab/model/errors.ts';
import { calloutTextFilter } from './callout-log.ts';
import { LineSplitter } from './line-splitter.ts';
import { fatalText, parseLogLine, type ParsedLine } from './log-line.ts';
import { systemSignal, type ServerSignal } from './server-signal.ts';

/**
 * How long to wait for the end of the output after the process has exited. The limit is needed because a child of that
 * process can keep the pipe open.
 */
const OUTPUT_END_MS = 250;
/** Number of log lines in an exit event. */
const TAIL_LINES = 40;

/** How a server process ended. `fatal` is the text of its FTL line, `logTail` its last lines. */
export interface ServerExit {
  pid: number;
  exitCode: number | null;
  signal: string | null;
  /** Milliseconds since the epoch. */
  at: number;
  logTail: string[];
  fatal: string | null;
}

export interface ServerProcessOptions {
  program: string;
  args: string[];
  /** Working directory of the process. */
  cwd: string;
  /** Called for each line of output, in order, before the exit is reported. `raw` is the original line. */
  onLine(line: ParsedLine, raw: string): void;
}

/**
 * One nats-server process, from spawn to exit. The code that spawns it must also stop it. A restart creates a new
 * object, so events of the old and the new process cannot be confused.
 *
 * This object reads the server's output all the time. If this Node process dies, the server exits at its next log line,
 * because Go ends a program on SIGPIPE on stderr.
 */
export class ServerProcess {
  readonly pid: number;
  /** Resolves when the process has ended and all its output was read. Never rejects. */
  readonly exited: Promise<ServerExit>;
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess, pid: number, exited: Promise<ServerExit>) {
    this.#child = child;
    this.pid = pid;
    this.exited = exited;
  }

  /** @throws JetlabError `server-program-not-executable` if the system refuses to run the program */
  static async spawn(options: ServerProcessOptions): Promise<ServerProcess> {
    const child = spawn(options.program, options.args, {
      cwd: options.cwd,
      stdio: ['ignore', 'ignore', 'pipe'],
      windowsHide: true,
    });
    const exited = watchExit(child, options.onLine);
    await new Promise<void>((resolve, reject) => {
      child.once('spawn', resolve);
      child.once('error', (error) => {
        const reason = error.message;
        reject(labError('server-program-not-executable', { path: options.program, reason }, { cause: error }));
      });
    });
    if (child.pid === undefined) throw new Error('a spawned process has a pid');
    return new ServerProcess(child, child.pid, exited);
  }

  /** Whether the process still runs. After its exit, the pid can belong to another process. */
  get isAlive(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /**
   * Sends the signal. Does nothing if the process has ended.
   * @throws JetlabError `unsupported-here` if the platform does not have the signal
   */
  signal(how: ServerSignal): void {
    const name = systemSignal(how, process.platform);
    if (this.isAlive) this.#child.kill(name);
  }
}

function watchExit(child: ChildProcess, onLine: ServerProcessOptions['onLine']): Promise<ServerExit> {
  const tail: string[] = [];
  const fatals: ParsedLine[] = [];
  let previous: ParsedLine | null = null;
  let endedAt = 0;
  const withoutCalloutText = calloutTextFilter();
  const splitter = new LineSplitter((line) => {
    const raw = withoutCalloutText(line);
    if (raw === null) return;
    const parsed = parseLogLine(raw, Date.now(), previous);
    previous = parsed;
    if (parsed.level === 'FTL' && fatals.length === 0) fatals.push(parsed);
    tail.push(raw);
    if (tail.length > TAIL_LINES) tail.shift();
    onLine(parsed, raw);
  });
  child.stderr?.on('data', (chunk: Buffer) => splitter.push(chunk));
  // Ignores errors after the start: they only mean that the system refused a signal. The exit event reports how the
  // process ended.
  child.on('error', () => undefined);

  return new Promise((resolve) => {
    const notify = (): void => {
      splitter.end();
      resolve({
        pid: child.pid ?? -1,
        exitCode: child.exitCode,
        signal: child.signalCode,
        at: endedAt,
        logTail: tail,
        fatal: fatalText(fatals),
      });
    };
    child.once('exit', () => {
      endedAt = Date.now();
      const late = setTimeout(notify, OUTPUT_END_MS);
      child.once('close', () => {
        clearTimeout(late);
        notify();
      });
    });
  });
}
