import { resolve } from 'node:path';
import type { Command } from 'commander';
import '#basics/errors/problem-texts.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { Access } from '#broker/cluster/access/model/access.ts';
import { Callout } from '#broker/cluster/access/model/callout.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { calloutSample, SAMPLE_FILE } from '../model/callout-sample.ts';
import {
  calloutFacts,
  describeServed,
  formatRefusedClient,
  OPEN_MODE_BYPASS,
  type CalloutHelp,
  type RefusedLogin,
} from '../model/callout.ts';
import { accessError } from '../model/errors.ts';
import { stopsForLogins } from '../model/stops.ts';

/** Adds `jetlab access callout`, which lets the user's own service decide about logins. */
export function addCalloutCommand(access: Command, cli: () => Cli): void {
  const show = async (lab: Lab): Promise<void> => {
    const callout = await lab.host.call('access.callout', null);
    const refusals = await valueOf(lab, 'access.refusals', null);
    const isOpen = (await valueOf(lab, 'access.state', null)).mode === 'open';
    cli().out.answer({ callout, refusals }, (style) => calloutLines(callout, refusals, isOpen, style));
  };
  const write = (callout: Callout | null, confirm: string | undefined): Promise<void> =>
    withLab(cli(), async (lab) => {
      const present = Access.parse(await valueOf(lab, 'access.state', null));
      const next = { ...present, callout };
      if (stopsForLogins(present, next) !== null)
        await restarting(cli(), confirm, (acceptsLoss) => lab.host.call('access.write', { ...next, acceptsLoss }));
      await show(lab);
    });

  const callout = access.command('callout').description('let your own auth callout service decide about logins');
  callout
    .command('show', { isDefault: true })
    .description('show what your service needs, whether it is connected, and why logins were refused')
    .action(() => withLab(cli(), show));
  callout
    .command('on')
    .description('ask your service about logins that the lab does not know; the lab starts again')
    .option('--issuer <key>', 'the public key with which your service signs (default: a key that Jetlab makes)')
    .option('--xkey <key>', 'the public curve key for which the servers encrypt their requests')
    .option(...CONFIRM_STOP)
    .action(({ confirm, ...keys }: Callout & { confirm?: string }) => write(parseKeys(keys), confirm));
  callout
    .command('off')
    .description('ask no service; the lab starts again')
    .option(...CONFIRM_STOP)
    .action(({ confirm }: { confirm?: string }) => write(null, confirm));
  callout
    .command('sample [file]')
    .description('write a service for Node that works with this lab (default: standard output)')
    .action((file: string | undefined) =>
      withLab(cli(), async (lab) => {
        const help = await lab.host.call('access.callout', null);
        if (help === null) throw accessError('callout-off', {});
        const text = calloutSample(help);
        if (file === undefined) return cli().out.document({ text }, text);
        const path = resolve(file);
        // Overwrites an existing file only if it equals the sample, so that the user's edits are never lost.
        new OutputFile(path, { name: 'this sample', own: { test: (old) => old === text } }).write(text);
        cli().out.answer({ file: path }, () => `Wrote ${path}. Its first lines say how to run it.`);
      }),
    );
}

/**
 * Validates the public keys. The error does not quote the value, because the user may have entered a secret seed by
 * mistake.
 *
 * @throws JetlabError `invalid-config`
 */
function parseKeys(keys: Callout): Callout {
  const read = Callout.safeParse(keys);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  throw natsError('invalid-config', { field: `--${String(issue?.path[0])}`, reason: `write ${issue?.message}` });
}

function calloutLines(
  help: CalloutHelp | null,
  refusals: readonly RefusedLogin[],
  isOpen: boolean,
  style: Style,
): string[] {
  if (help === null) return ['The lab asks no service. `jetlab access callout on` turns the auth callout on.'];
  const titles = ['AGO', 'CLIENT', 'TIMES', 'REASON'].map((title) => ({ title }));
  const rows = refusals.map((refused) => [
    formatUptime(Date.now() - refused.at),
    formatRefusedClient(refused),
    String(refused.count),
    refused.reason,
  ]);
  return [
    `The servers ask your service about every ${isOpen ? 'password or token' : 'login'} that they do not know. ${(help.isServed ? style.good : style.late)(describeServed(help.isServed))}`,
    ...(isOpen ? [style.late(OPEN_MODE_BYPASS)] : []),
    '',
    ...facts(calloutFacts(help)),
    '',
    ...(rows.length === 0
      ? ['No login was refused since Jetlab started.']
      : ['Refused logins:', ...table(titles, rows)]),
    '',
    style.faint(`\`jetlab access callout sample ${SAMPLE_FILE}\` writes a service that runs.`),
  ];
}
