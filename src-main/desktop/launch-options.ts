import { join, resolve } from 'node:path';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import { hostEntries, type CoreEntries } from '#platform/workspace/entries.ts';
import { findWorkspace } from '#platform/workspace/paths.ts';
import { openedArguments } from './opened.ts';

const WINDOW_TIMEOUT_SECONDS = 8;

/** The start options of the desktop app, and the paths of its built parts. */
export interface LaunchOptions {
  workspaceDir: string;
  /** The `jetlab.yaml` that chose the workspace. */
  project: string | null;
  /** Where Electron and the windows keep their state. */
  desktopDir: string;
  cacheDir: string;
  /** The folder of the nats-server in a packaged app; `undefined` when Jetlab runs from a source checkout. */
  bundledDir: string | undefined;
  /** The first port to try when the port setting is Automatic; used by tests. */
  firstPort: number | undefined;
  /** How long a window may take to show its page, before Jetlab opens in the browser. */
  windowTimeoutMs: number;
  rendererDir: string;
  preload: string;
  /** The files and links among the launch arguments, which the app opens at its start. */
  opened: string[];
  /** The arguments for relaunching with the same options, without the files and links to open. */
  again: string[];
  entries: CoreEntries;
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
  const resources: string | undefined = process.resourcesPath;
  const { entries, rendererDir } = hostEntries(entryUrl);
  if (rendererDir === null) throw new Error('The pages are missing. Run `npm run build`.');
  const { dir: workspace, project } =
    wanted === undefined ? findWorkspace(env) : { dir: resolve(wanted), project: null };
  // The value of `--workspace` is never a file to open, even if it has the extension of a file that Jetlab opens.
  const isOpened = (arg: string, i: number): boolean =>
    i > 0 && argv[i - 1] !== '--workspace' && openedArguments([arg], process.cwd()).length > 0;
  const windowTimeout = Number(env['JETLAB_WINDOW_TIMEOUT']);
  const firstPort = Number(env['JETLAB_FIRST_PORT']);
  return {
    opened: openedArguments(argv.filter(isOpened), process.cwd()),
    again: withAbsoluteWorkspace(argv.filter((arg, i) => i > 0 && !isOpened(arg, i))),
    windowTimeoutMs: 1_000 * (windowTimeout > 0 ? windowTimeout : WINDOW_TIMEOUT_SECONDS),
    firstPort: firstPort > 0 ? firstPort : undefined,
    workspaceDir: workspace,
    project,
    desktopDir: join(workspace, 'desktop'),
    cacheDir: cacheDir(env),
    bundledDir: resources === undefined ? undefined : join(resources, 'nats-server'),
    rendererDir,
    preload: join(rendererDir, '../preload/bridge.cjs'),
    entries,
  };
}

/** Makes the path of `--workspace` absolute, because a start at login has another working directory. */
function withAbsoluteWorkspace(args: string[]): string[] {
  return args.map((arg, i) => {
    if (args[i - 1] === '--workspace') return resolve(arg);
    return arg.replace(/^(--workspace=)(.+)/, (_, flag: string, folder: string) => `${flag}${resolve(folder)}`);
  });
}
