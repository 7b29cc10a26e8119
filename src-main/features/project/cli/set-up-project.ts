import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { addressLines } from '#features/cluster/cli/open-addresses.ts';
import type { UpOptions } from '#features/cluster/cli/up/up-options.ts';
import type { Host } from '#features/contracts.ts';
import { formatOutsideRead, type SetUp } from '../model/set-up.ts';
import { setUpLines } from './format-set-up.ts';

/**
 * Sets up the lab of a project according to the project's files, and prints the result. After a failure the lab keeps
 * running, and the command exits with code 1.
 */
export async function setUpProject(cli: Cli, host: Host, options: UpOptions): Promise<void> {
  if (cli.project === null) return;
  const { out } = cli;
  const fail = (error: unknown): null => {
    out.error(error, 'project.setUp');
    process.exitCode = EXIT.refused;
    return null;
  };
  const printed = addressLines(await host.call('listener.addresses', null));
  const result = await setUp(host, options).catch(fail);
  // Ask the host which variables, secrets and files it read from outside the project. Do so even if the set-up failed,
  // because it may have read some before the failure.
  const read = await host.call('project.outsideReads', null);
  const readLines = read.map(formatOutsideRead);
  // Print to stderr what was read from outside the project if there is no set-up result to show it in. Also do so with
  // --json, because nobody sees the JSON output when `jetlab try` starts the lab.
  if (out.isJson || result === null) for (const line of readLines) out.remark(line);
  if (result === null) return;
  const listeners = await host.call('listener.addresses', null);
  const opened = addressLines(listeners).filter((line) => !printed.includes(line));
  out.item({ project: { ...result, read, ...(opened.length > 0 && { listeners }) } }, (style) => [
    ...setUpLines(result, readLines, style),
    ...opened,
  ]);
  for (const failure of result.failures) fail(JetlabError.fromData(failure as ErrorData));
}

async function setUp(host: Host, { apply = false, confirm = [] }: UpOptions): Promise<SetUp> {
  // Ignore the error: it means that jetlab.yaml has a mistake, which the set-up reports itself.
  const names = await host.call('project.variables', null).catch(() => []);
  const variables = Object.fromEntries(
    names.flatMap((name) => (process.env[name] === undefined ? [] : [[name, process.env[name]] as const])),
  );
  return host.call('project.setUp', { apply, confirm, variables });
}
