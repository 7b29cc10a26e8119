import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CommanderError, type Command } from 'commander';
import { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { version } from '#core/version.ts';
import { MODULES } from '#features/commands.ts';
import { hasNoSpace } from '#platform/workspace/disk-space.ts';
import { hostEntries } from '#platform/workspace/entries.ts';
import { findWorkspace, type FoundWorkspace } from '#platform/workspace/paths.ts';
import { linkedProject } from '#platform/workspace/project-folder.ts';
import { Interrupt, type Cli, type GlobalOptions } from './cli.ts';
import { EXIT, exitCodeOf } from './exit-codes.ts';
import { styleFor } from './format/style.ts';
import { Output } from './output.ts';
import { buildProgram } from './program.ts';
import { onStdoutError } from './stdout-errors.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** The errors for a name that does not exist. */
const NOT_FOUND = new Set(['stream-not-found', 'consumer-not-found', 'bucket-not-found', 'group-unknown']);

/**
 * Runs one command line. Sets `process.exitCode`; never throws.
 *
 * @param args the arguments after `jetlab`
 * @param entryUrl `import.meta.url` of the entry file, used to locate Jetlab's other built files
 */
export async function runCli(args: readonly string[], entryUrl: string): Promise<void> {
  const interrupt = new Interrupt(() => process.exit(EXIT.interrupted));
  for (const signal of SIGNALS) process.on(signal, () => interrupt.signalled());

  let cli: Cli | null = null;
  const made = (): Cli => (cli ??= makeCli(program.opts<GlobalOptions>(), entryUrl, interrupt));
  const program = await buildProgram(version, args, made);
  let command = program;
  onStdoutError({
    noReader() {
      if (interrupt.endsWithReader) process.exit(EXIT.ok);
      // With `2>&1`, standard error has lost its reader too.
      if (process.stderr.listenerCount('error') === 0) process.stderr.on('error', () => undefined);
    },
    failed(error) {
      made().out.error(error, command.name());
      process.exit(EXIT.refused);
    },
  });
  program.hook('preAction', (_, action) => void (command = action as Command));
  try {
    await program.parseAsync(args, { from: 'user' });
    if (process.exitCode) remarkOnFullDisk(made());
  } catch (error) {
    process.exitCode = exitCodeOf(error);
    // Commander has already printed the error.
    if (error instanceof CommanderError) return;
    const data = toErrorData(error, command.name());
    made().out.error(error, command.name());
    if (NOT_FOUND.has(data.code)) await remarkOnNearName(made(), command);
    if (data.code !== 'disk-full') remarkOnFullDisk(made());
    // If `jetlab up --detach` started this process, send the error to that parent process too.
    process.send?.(data);
  }
}

async function remarkOnNearName(cli: Cli, command: Command): Promise<void> {
  if (cli.out.isJson) return;
  const { suggestName } = await import('#features/help/cli/suggest-name.ts');
  const name = await suggestName(cli, command);
  if (name !== null) cli.out.remark(`(Did you mean ${name}?)`);
}

/**
 * Prints a remark if the workspace's disk is full. A full disk causes many kinds of error, even in commands that never
 * connect to a host.
 */
function remarkOnFullDisk(cli: Cli): void {
  if (cli.context !== null || cli.out.isJson) return;
  try {
    if (hasNoSpace(cli.workspaceDir)) cli.out.remark(`The disk of ${cli.workspaceDir} is full.`);
  } catch (error) {
    // A project that is refused has no workspace.
    if (!(error instanceof JetlabError)) throw error;
  }
}

/** Creates the `Cli` for a command. Values that only some commands need are lazy getters. */
function makeCli(options: GlobalOptions, entryUrl: string, interrupt: Interrupt): Cli {
  const context = options.context ?? (process.env['JETLAB_CONTEXT'] || null);
  const workspace = options.workspace === undefined ? null : resolve(options.workspace);
  let found: FoundWorkspace | null = workspace === null ? null : { dir: workspace, project: null };
  const find = (): FoundWorkspace => (found ??= findWorkspace(process.env));
  const cli: Cli = {
    out: new Output({
      stdout: process.stdout,
      get stderr() {
        return process.stderr;
      },
      style: styleFor(process.stdout, process.env),
      get errorStyle() {
        return styleFor(process.stderr, process.env);
      },
      json: options.json === true,
      verbose: options.verbose === true,
      site: { context, workspace },
    }),
    get workspaceDir() {
      return find().dir;
    },
    get project() {
      return find().project ?? linkedProject(find().dir);
    },
    context,
    site: { context, workspace },
    actor: process.env['JETLAB_ACTOR'] === 'assistant' ? 'assistant' : 'cli',
    get install() {
      return { ...hostEntries(entryUrl), self: fileURLToPath(entryUrl) };
    },
    interrupt,
    hasCommand: (name) => MODULES.has(name),
    programFor: (args) => buildProgram(version, args, () => cli),
    withOptions: (others) => makeCli(others, entryUrl, interrupt),
  };
  return cli;
}
