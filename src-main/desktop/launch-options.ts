import { join, resolve } from 'node:path';
import { cacheDir } from '../../broker/provision/index.ts';
import { hostEntries, type CoreEntries } from '../core/ground/workspace/entries.ts';
import { findWorkspace } from '../core/ground/workspace/paths.ts';
import { openedArguments } from './opened.ts';

/** The start options of the desktop app, and the paths of its built parts. */
export interface LaunchOptions {
  workspaceDir: string;
  /** The `jetlab.yaml` that chose the workspace. */
  project: string | null;
  /** Where Electron and the windows keep their state. */
  desktopDir: string;
  cacheDir: string;
  /** The nats-server in a packaged app; a checkout has none. */
  bundledDir: string | undefined;
  /** Where Automatic begins to look for ports; used by tests. */
  firstPort: number | undefined;
  rendererDir: string;
  preload: string;
  /** Files and links that this start opens. */
  opened: string[];
  /** The arguments for another start like this one, without what it opens. */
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
  const opened = openedArguments(argv.slice(1), process.cwd());
  const firstPort = Number(env['JETLAB_FIRST_PORT']);
  return {
    opened,
    again: argv.slice(1).filter((arg) => openedArguments([arg], process.cwd()).length === 0),
    firstPort: firstPort > 0 ? firstPort : undefined,
    ...{ workspaceDir: workspace, project },
    desktopDir: join(workspace, 'desktop'),
    cacheDir: cacheDir(env),
    bundledDir: resources === undefined ? undefined : join(resources, 'nats-server'),
    rendererDir,
    preload: join(rendererDir, '../preload/bridge.cjs'),
    entries,
  };
}
