import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { rootOf } from '#platform/workspace/entries.ts';
import { findWorkspace } from '#platform/workspace/paths.ts';
import { openedArguments } from './opened.ts';

const WINDOW_TIMEOUT_SECONDS = 30;

/** The start options of the desktop app, and the paths of its built parts. */
export interface LaunchOptions {
  workspaceDir: string;
  /** The `jetlab.yaml` that chose the workspace. */
  project: string | null;
  /** Where Electron and the windows keep their state. */
  desktopDir: string;
  /** The first port to try when the port setting is Automatic; used by tests. */
  firstPort: number | undefined;
  /** How long a window may take to show its page, before Jetlab offers the browser. */
  windowTimeoutMs: number;
  rendererDir: string;
  preload: string;
  /** The files and links among the launch arguments, which the app opens at its start. */
  opened: string[];
  /** The arguments that open the same workspace from any folder, without the files and links to open. */
  again: string[];
  hostEntry: string;
}

/**
 * @param argv as Electron gives it: `[binary, app, --workspace, DIR]`; ignores unknown options, which belong to
 *   Chromium
 * @param entryUrl `import.meta.url` of the built main file
 */
export function readLaunchOptions(argv: string[], env: NodeJS.ProcessEnv, entryUrl: string): LaunchOptions {
  const at = argv.indexOf('--workspace');
  const named = at === -1 ? undefined : argv[at + 1];
  const joined = argv.find((arg) => arg.startsWith('--workspace='))?.slice('--workspace='.length);
  const wanted = named ?? joined;
  const entry = fileURLToPath(entryUrl);
  const rendererDir = join(rootOf(entry), 'out', 'renderer');
  const { dir: workspace, project } =
    wanted === undefined ? findWorkspace(env) : { dir: resolve(wanted), project: null };
  // The value of `--workspace` is never a file to open, even if it has the extension of a file that Jetlab opens.
  const isOpened = (arg: string, i: number): boolean =>
    i > 0 && argv[i - 1] !== '--workspace' && openedArguments([arg], process.cwd()).length > 0;
  const own = argv.filter((arg, i) => i > 0 && !isOpened(arg, i) && !/^--(inspect|remote-debugging)/.test(arg));
  const windowTimeout = Number(env['JETLAB_WINDOW_TIMEOUT']);
  const firstPort = Number(env['JETLAB_FIRST_PORT']);
  return {
    opened: openedArguments(argv.filter(isOpened), process.cwd()),
    again: [...withAbsoluteWorkspace(own), ...(project === null ? [] : ['--workspace', workspace])],
    windowTimeoutMs: 1_000 * (windowTimeout > 0 ? windowTimeout : WINDOW_TIMEOUT_SECONDS),
    firstPort: firstPort > 0 ? firstPort : undefined,
    workspaceDir: workspace,
    project,
    desktopDir: join(workspace, 'desktop'),
    rendererDir,
    preload: join(rendererDir, '../preload/bridge.cjs'),
    hostEntry: join(dirname(entry), 'desktop-host.js'),
  };
}

/** Makes the path of `--workspace` absolute, because a start at login has another working directory. */
function withAbsoluteWorkspace(args: string[]): string[] {
  return args.map((arg, i) => {
    if (args[i - 1] === '--workspace') return resolve(arg);
    return arg.replace(/^(--workspace=)(.+)/, (_, flag: string, folder: string) => `${flag}${resolve(folder)}`);
  });
}
