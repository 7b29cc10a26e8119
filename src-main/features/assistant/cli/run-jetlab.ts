import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { text as textOf } from 'node:stream/consumers';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { CANCEL_BY_INPUT } from '#platform/workspace/cancel-by-input.ts';

interface RunOptions {
  folder?: string;
  /** The command's standard input. */
  input?: string;
  /** Stops the command. */
  signal?: AbortSignal;
  /**
   * If set, the command is cancelled by closing its standard input. The command treats that as Ctrl C, and cleans up.
   * Cannot be combined with `input`.
   */
  cancelsByInput?: true;
  onProgress?: (progress: { done: number; total: number; doing: string }) => void;
  /** Receives each error that the command reports, even one after which it continues. */
  onError?: (error: ErrorData) => void;
  /** Receives each line that the command prints besides its result, such as a note about a skipped file. */
  onRemark?: (line: string) => void;
  /** Decides whether the output of a failed command is still returned as its result, instead of an error. */
  isEnough?: (printed: string) => boolean;
  /** Lets this process exit without waiting for the command. */
  outlives?: true;
}

/**
 * Runs a `jetlab` command with --json in a child process, on behalf of the assistant, and returns its output. The tools
 * use other features this way. If this process was started through Jetlab's launcher, the child is started through it
 * too, because the launcher knows the Node version that a lab needs.
 *
 * @throws JetlabError that the command reports
 */
export async function runJetlab(args: readonly string[], options: RunOptions = {}): Promise<string> {
  options.signal?.throwIfAborted();
  const child = spawn(process.execPath, [process.argv[1] ?? '', '--json', ...args], {
    cwd: options.folder,
    windowsHide: true,
    env: {
      ...process.env,
      JETLAB_ACTOR: 'assistant',
      ELECTRON_RUN_AS_NODE: '1',
      ...(options.cancelsByInput && { [CANCEL_BY_INPUT]: '1' }),
    },
  });
  if (options.outlives) for (const handle of [child, child.stdout as Socket, child.stderr as Socket]) handle.unref();
  const interrupt = () => {
    if (options.cancelsByInput) child.stdin.end();
    else child.kill();
  };
  options.signal?.addEventListener('abort', interrupt);
  // Ignores write errors, because the child may exit before it has read all its input.
  child.stdin.on('error', () => undefined);
  if (!options.cancelsByInput) child.stdin.end(options.input);
  const reported: { error?: ErrorData; remark?: string } = {};
  createInterface(child.stderr).on('line', (line) => {
    const { error, progress } = objectIn(line);
    if (error) options.onError?.(error);
    else if (!progress) options.onRemark?.(line);
    if (error) reported.error = error;
    else if (progress) options.onProgress?.(progress);
    else if (line.startsWith('error') || reported.remark === undefined) reported.remark = line;
  });
  const ended = new Promise<number | null>((resolve, reject) => child.once('close', resolve).once('error', reject));
  const [out, code] = await Promise.all([textOf(child.stdout), ended]).finally(() =>
    options.signal?.removeEventListener('abort', interrupt),
  );
  options.signal?.throwIfAborted();
  // An exit code of 10 or more means that the command worked and reports a verdict, so return its output instead of
  // throwing.
  if (code === 0 || (code !== null && code >= 10 && out !== '') || options.isEnough?.(out)) return out;
  if (reported.error) throw JetlabError.fromData(reported.error);
  throw new Error(reported.remark ?? `jetlab ${args[0]} ended with exit code ${code}`);
}

function objectIn(line: string): {
  error?: ErrorData;
  progress?: Parameters<NonNullable<RunOptions['onProgress']>>[0];
} {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as object) : {};
  } catch {
    return {};
  }
}
