import { homedir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { otherOwner } from './other-owner.ts';
import { findProject, isProject, PROJECT_FILE, projectWorkspace } from './project-folder.ts';

type Env = Record<string, string | undefined>;

interface SystemInfo {
  platform: NodeJS.Platform;
  home: string;
}

const here = (): SystemInfo => ({ platform: process.platform, home: homedir() });

/**
 * The workspace to use (`dir`), and the path of the `jetlab.yaml` that it belongs to (`project`). `project` is `null`
 * if the workspace was not found through a project.
 */
export interface FoundWorkspace {
  dir: string;
  project: string | null;
}

/**
 * Finds the workspace to use: the folder that `JETLAB_WORKSPACE` names, else the workspace of the project that
 * `JETLAB_PROJECT` names or that is in this folder or above it, else the user's default workspace.
 *
 * @throws JetlabError `project-of-other-user`, `named-project-missing`
 */
export function findWorkspace(env: Env, folder: string = process.cwd(), system: SystemInfo = here()): FoundWorkspace {
  const project = env['JETLAB_WORKSPACE'] ? null : chooseProject(env['JETLAB_PROJECT'], folder);
  const dir = workspaceDir(env, system);
  return { dir: project === null ? dir : projectWorkspace(dir, project), project };
}

/** A project file has commands to run, so that of another user counts only if the user names it. */
function chooseProject(named: string | undefined, folder: string): string | null {
  if (named) {
    const file = resolve(folder, named, basename(named) === PROJECT_FILE ? '' : PROJECT_FILE);
    if (!isProject(file)) throw workspaceError('named-project-missing', { file });
    return file;
  }
  const file = findProject(folder);
  const owner = file === null ? null : otherOwner(file);
  if (file !== null && owner !== null) throw workspaceError('project-of-other-user', { file, owner });
  return file;
}

/**
 * Returns the workspace to use outside a project: `JETLAB_WORKSPACE`, or else Jetlab's folder in the platform's
 * application data.
 */
export function workspaceDir(env: Env, system: SystemInfo = here()): string {
  if (env['JETLAB_WORKSPACE']) return resolve(env['JETLAB_WORKSPACE']);
  switch (system.platform) {
    case 'darwin':
      return join(system.home, 'Library', 'Application Support', 'Jetlab');
    case 'win32':
      return join(env['LOCALAPPDATA'] ?? join(system.home, 'AppData', 'Local'), 'Jetlab');
    default:
      return join(env['XDG_DATA_HOME'] || join(system.home, '.local', 'share'), 'jetlab');
  }
}

/** Every file that Jetlab keeps in a workspace. */
export interface WorkspaceFiles {
  root: string;
  database: string;
  lock: string;
  runFile: string;
  /** The file that remembers the port on which the pages were last served. */
  lastAddress: string;
  hostLog: string;
  /** Configuration, logs and persistent stores of the nodes. */
  lab: string;
  /** The file with the shape, logins and extra server configuration that the nodes' stores were made with. */
  setup: string;
  /** A copy of the lab's ports, for the loss of the database. */
  ports: string;
  brokerHostFile: string;
  /** Stores of an ephemeral lab. Deleted at every start and stop. */
  ephemeral: string;
  /** The user's .proto files. */
  schemas: string;
  /** The user's experiments. */
  experiments: string;
  /** A folder for each run of an experiment, with its report, its page and the data for the screens. */
  experimentRuns: string;
  /** The user's lessons. */
  lessons: string;
  /** The user's lectures. */
  lectures: string;
  /** A folder for each recording, also for imported ones. */
  recordings: string;
  /** The user's designs. */
  designs: string;
  /** Snapshots of streams, taken before a stream was deleted or purged. */
  snapshots: string;
  /** Saved states of the whole lab. */
  labStates: string;
  /** The default folder for backups of streams. */
  backups: string;
  /** One file for each operation in progress. */
  journal: string;
}

export function workspaceFiles(root: string): WorkspaceFiles {
  const lab = join(root, 'lab');
  return {
    root,
    database: join(root, 'jetlab.db'),
    lock: join(root, 'jetlab.lock'),
    runFile: join(root, 'run.json'),
    lastAddress: join(root, 'last-address.json'),
    hostLog: join(root, 'host.log'),
    lab,
    setup: join(lab, 'setup.json'),
    ports: join(lab, 'ports.json'),
    brokerHostFile: join(lab, 'broker-host.json'),
    ephemeral: join(lab, 'ephemeral'),
    schemas: join(root, 'schemas'),
    experiments: join(root, 'experiments'),
    experimentRuns: join(root, 'experiment-runs'),
    lessons: join(root, 'lessons'),
    lectures: join(root, 'lectures'),
    recordings: join(root, 'recordings'),
    designs: join(root, 'designs'),
    snapshots: join(root, 'snapshots'),
    labStates: join(root, 'lab-states'),
    backups: join(root, 'backups'),
    journal: join(root, 'journal'),
  };
}
