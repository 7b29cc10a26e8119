import type { Command } from 'commander';
import { natsError } from '#basics/errors/nats-errors.ts';
import {
  formatOrigin,
  LIMIT_FIELDS,
  LIMIT_NAMES,
  requireLimits,
  setLimits,
  writeLimit,
  writeLimits,
  type WrittenLimits,
} from '#broker/cluster/limits/model/limit-text.ts';
import type { LabLimits, LimitName, LimitOrigin, Limits } from '#broker/cluster/limits/model/limits.ts';
import { withSecret } from '#cli/ask-secret.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import { table } from '#cli/format/table.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { chosenConnection } from '#cli/local-connections.ts';
import { withoutLimits } from '../model/change.ts';
import { WRITTEN } from '../model/written.ts';

const BY_HAND: LimitOrigin = { from: 'hand' };

/** Defines `jetlab limits`, which shows and changes the limits of the lab's account and servers. */
export function limitsCommand(limits: Command, cli: () => Cli): void {
  const write = async (
    lab: Lab,
    change: (present: Limits) => Limits,
    { origin = BY_HAND, confirm, remarks = [] }: { origin?: LimitOrigin; confirm?: string; remarks?: string[] },
  ): Promise<void> => {
    const { values: present } = await valueOf(lab, 'limits.state', null);
    const values = change(present);
    const done = await restarting(cli(), confirm, (acceptsLoss) =>
      lab.host.call('limits.write', { values, origin, acceptsLoss }),
    );
    const state = await valueOf(lab, 'limits.state', null);
    const all = [...remarks, ...done.remarks];
    cli().out.answer({ ...state, how: done.how, remarks: all }, (style) => [
      ...limitLines(state),
      '',
      WRITTEN[done.how],
      ...all.map((remark) => style.late(remark)),
    ]);
  };

  limits
    .command('show', { isDefault: true })
    .description('show the limits that are set, and where each was set')
    .action(() =>
      withLab(cli(), async (lab) => {
        const state = await valueOf(lab, 'limits.state', null);
        const remarks = await lab.host.call('limits.remarks', null);
        cli().out.answer({ ...state, remarks }, (style) => [
          ...limitLines(state),
          ...remarks.map((remark) => style.late(remark)),
        ]);
      }),
    );

  const names = LIMIT_NAMES.map((name) => `  ${name.padEnd(26)}${LIMIT_FIELDS[name].about}`);
  limits
    .command('set')
    .argument('<limits...>', 'such as max_streams=10 max_storage=5GiB max_bytes_required')
    .description('set limits, and keep the others; refused if a stream or a consumer of the lab does not fit')
    .option(...CONFIRM_STOP)
    .addHelpText('after', `\nLimits:\n${names.join('\n')}`)
    .action((words: string[], options: { confirm?: string }) =>
      withLab(cli(), (lab) =>
        write(lab, (present) => requireLimits({ ...writeLimits(present), ...parseAssignments(words) }), options),
      ),
    );

  limits
    .command('remove')
    .argument('<names...>', 'the limits to remove, or all')
    .description('remove limits')
    .option(...CONFIRM_STOP)
    .action((words: string[], options: { confirm?: string }) =>
      withLab(cli(), (lab) =>
        write(
          lab,
          (present) => withoutLimits(present, words.includes('all') ? LIMIT_NAMES : words.map(limitNamed)),
          options,
        ),
      ),
    );

  const copy = limits
    .command('copy')
    .description('replace the limits with those of the servers of --context, except sync_interval')
    .option('--tier <tier>', 'the tier to take if the account has tiers, such as R1 (default: R3)')
    .option('--dry-run', 'only print them, in the form of jetlab.yaml');
  copy.action(async ({ tier, dryRun }: { tier?: string; dryRun?: true }) => {
    const { context } = cli();
    if (context === null) return copy.error('error: name the servers to copy from with --context');
    await withLab({ ...cli(), context: null }, async (lab) => {
      const { id, label } = chosenConnection(cli(), await valueOf(lab, 'connection.list', null), context);
      const read = await withSecret(
        cli(),
        () => lab.host.call('limits.ofConnection', { id, tier: tier ?? null }),
        (secret) => lab.host.call('connection.giveSecret', { id, secret }),
      );
      const { values, remarks } = read;
      if (dryRun) return cli().out.answer(read, () => [...yamlLines(values), ...remarks.map((text) => `# ${text}`)]);
      const origin = { from: 'connection', connection: label } as const;
      await write(lab, ({ sync_interval }) => ({ ...values, sync_interval }), { origin, remarks });
    });
  });
}

function limitLines({ values, origins }: LabLimits): string[] {
  const rows = setLimits(values).map((name) => [name, writeLimit(values, name), formatOrigin(origins[name])]);
  if (rows.length === 0) return ['The lab has no limits. `jetlab limits set --help` lists those that it can have.'];
  return table([{ title: 'LIMIT' }, { title: 'VALUE' }, { title: 'ORIGIN' }], rows);
}

function yamlLines(values: Limits): string[] {
  return ['lab:', '  limits:', ...setLimits(values).map((name) => `    ${name}: ${writeLimit(values, name)}`)];
}

/** Parses arguments of the form `LIMIT=VALUE`. @throws JetlabError `invalid-config` */
function parseAssignments(words: readonly string[]): WrittenLimits {
  const entries = words.map((word) => {
    const [key = '', ...rest] = word.split('=');
    const name = limitNamed(key);
    const value = rest.length === 0 && LIMIT_FIELDS[name].unit === 'switch' ? 'true' : rest.join('=');
    if (value.trim() === '') throw natsError('invalid-config', { field: null, reason: `Write ${name}=VALUE` });
    return [name, value];
  });
  return Object.fromEntries(entries);
}

function limitNamed(word: string): LimitName {
  const name = LIMIT_NAMES.find((candidate) => candidate === word);
  if (name === undefined)
    throw natsError('invalid-config', {
      field: word,
      reason: 'there is no such limit',
      advice: `The limits are ${LIMIT_NAMES.join(', ')}.`,
    });
  return name;
}
