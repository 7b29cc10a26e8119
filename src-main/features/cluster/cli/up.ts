import { InvalidArgumentError, Option, type Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { findProject } from '#platform/workspace/project-folder.ts';
import type { UpOptions } from './up/up-options.ts';

/** How long to wait for a host that is just starting. */
const HOST_MS = 10_000;

export function upCommand(up: Command, cli: () => Cli): void {
  up.option('-d, --detach', 'run the lab in the background, and return when it is ready')
    .option(
      '--port-base <n>',
      'the first client port N, or "auto" for 4222 or the next free ports; Jetlab also uses N + 1000, + 2000, + 3000 and + 4000, + 6000 for a sixth node, and up to + 9000 in a lab of several sites',
      portBase,
    )
    .addOption(new Option('--ephemeral', 'do not keep messages when the lab stops').conflicts('persistent'))
    .option('--persistent', 'keep messages when the lab stops')
    .addOption(
      new Option(
        '--temporary',
        'a lab for tests, with its own workspace and ports; it ends when standard input closes, and leaves nothing',
      ).conflicts(['detach', 'persistent']),
    )
    .addOption(
      new Option('--apply', 'in a project: also change and delete what differs from its files').conflicts('temporary'),
    )
    .option(
      '--confirm <name>',
      'with --apply: repeat the name of something whose change loses data; once for each',
      (name, earlier: string[] | undefined) => [...(earlier ?? []), name],
    )
    .option('--no-programs', 'in a project: do not start its programs')
    .option('--quick-elections', 'with --temporary: a killed leader has a successor at once, not after 4 to 9 s')
    .action(async ({ portBase: first, ...rest }: Omit<UpOptions, 'portBase'> & { portBase?: number | 'auto' }) => {
      const options: UpOptions = first === undefined ? rest : { ...rest, portBase: first === 'auto' ? null : first };
      if (options.temporary && up.optsWithGlobals<{ workspace?: string }>().workspace !== undefined) {
        up.error("error: option '--temporary' cannot be used with option '--workspace <dir>'");
      }
      if (options.quickElections && !options.temporary) {
        up.error("error: option '--quick-elections' needs option '--temporary'");
      }
      if (options.confirm && !options.apply) up.error("error: option '--confirm' needs option '--apply'");
      if (options.apply && cli().project === null)
        up.error("error: option '--apply' needs a project with a jetlab.yaml");
      if (!options.temporary && process.send === undefined) remarkOnUnusedProject(cli());
      if (options.temporary) await (await import('./up/temporary.ts')).upTemporary(cli(), options);
      // With an IPC channel, this process is the child of `up --detach`. It only starts the lab, because the parent
      // sets up the project.
      else if (process.send !== undefined) await upAnew(cli(), options);
      else if (cli().project === null) await upWithoutProject(cli(), options);
      else await upProject(cli(), options).catch((error: unknown) => upAgain(cli(), options, error));
    });
}

/**
 * Tells the user if the `jetlab.yaml` of the current folder is ignored because `--workspace` or JETLAB_WORKSPACE names
 * the lab.
 */
function remarkOnUnusedProject({ project, out }: Cli): void {
  const file = project === null && !out.isJson ? findProject(process.cwd()) : null;
  if (file !== null) out.remark(`${file} is not used, because --workspace or JETLAB_WORKSPACE names the lab.`);
}

/**
 * Starts a lab. Refuses if a host is already running, unless that host's lab has failed, for example because all
 * servers crashed.
 */
async function upWithoutProject(cli: Cli, options: UpOptions): Promise<void> {
  try {
    await upAnew(cli, options);
  } catch (error) {
    if (!isJetlabError(error, 'lab-already-running')) throw error;
    const { hasFailedLab, upRunning } = await import('./up/running.ts');
    if (!(await hasFailedLab(cli)) || !(await upRunning(cli, options))) throw error;
  }
}

/** Starts the lab of a project, or uses the project's host if one already runs, so that `jetlab up` can be repeated. */
async function upProject(cli: Cli, options: UpOptions): Promise<void> {
  const { upRunning } = await import('./up/running.ts');
  if (await upRunning(cli, options)) return;
  for (const check of (await import('#features/after-up.ts')).BEFORE_UP) await check(cli);
  try {
    await upAnew(cli, options);
  } catch (error) {
    // Another `jetlab up` or a window has started a host first. Wait for that host, which responds only a moment after
    // it has locked the workspace.
    if (!isJetlabError(error, 'lab-already-running')) throw error;
    const { pollUntil } = await import('#basics/node/wait/index.ts');
    if (!(await pollUntil(() => upRunning(cli, options), Boolean, { timeoutMs: HOST_MS, everyMs: 100 }))) throw error;
  }
}

/**
 * Handles a failed start of a project's lab. If a server exited at its start, tries the repairs in `AFTER_FAILED_UP`,
 * and starts the lab again if one of them applied. Otherwise rethrows `error`.
 */
async function upAgain(cli: Cli, options: UpOptions, error: unknown): Promise<void> {
  if (!isJetlabError(error, 'node-exited-at-start')) throw error;
  for (const mend of (await import('#features/after-up.ts')).AFTER_FAILED_UP) {
    if (await mend(cli)) return upProject(cli, options);
  }
  throw error;
}

async function upAnew(cli: Cli, options: UpOptions): Promise<void> {
  if (options.detach) await (await import('./up/detach.ts')).upDetached(cli, options);
  else await (await import('./up/foreground.ts')).upInForeground(cli, options);
}

const port = integer(1_024, 4_992);

/**
 * Parses the option for the first port. Returns `auto` instead of `null`, which Commander would turn into an empty
 * string.
 */
function portBase(text: string): number | 'auto' {
  if (text === 'auto') return text;
  try {
    return port(text);
  } catch {
    throw new InvalidArgumentError('Write a port from 1024 to 4992, or "auto".');
  }
}
