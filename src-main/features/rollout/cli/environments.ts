import type { Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { withLab } from '#cli/lab.ts';
import { chosenConnection, openRegistry } from '#cli/local-connections.ts';
import { assetsText, readDesignFile } from '#features/design/cli/design-file.ts';
import { valueText } from '#features/design/model/compare/value-text.ts';
import { LAB } from '#features/design/model/environment.ts';
import {
  compareEnvironments,
  isEqual,
  plannedEnvironment,
  skippedOf,
  type EnvironmentRow,
  type EnvironmentTable,
} from '../model/apply/environments.ts';

/** Matches `shop.yaml`, or `shop.yaml:staging` for one environment of that design. */
const IN_DESIGN = /^(.+\.(?:ya?ml|json))(?::(.+))?$/i;

export function addEnvironmentsCommand(design: Command, cli: () => Cli): void {
  design
    .command('environments <name...>')
    .description(
      'compare in one table: lab, names of connections, and designs as FILE or FILE:ENVIRONMENT; exit code 10 if they differ',
    )
    .option('--all', 'also show what is the same')
    .action(async (names: string[], options: { all?: boolean }) => {
      const show = ({ environments, rows }: EnvironmentTable): void => {
        const found = {
          environments: environments.map((environment, at) =>
            plans[at] ? { ...environment, label: names[at] ?? '' } : environment,
          ),
          rows,
        };
        cli().out.answer(found, (style) => environmentLines(found, options.all === true, style));
        if (rows.some((row) => !isEqual(row))) process.exitCode = EXIT.fail;
        if (environments.some(({ error }) => error !== null)) process.exitCode = EXIT.refused;
      };
      const plans = names.map((name) => {
        const [, file, environment = null] = IN_DESIGN.exec(name) ?? [];
        if (file === undefined) return null;
        const read = readDesignFile(file);
        return {
          side: { design: { text: assetsText(file, read) }, environment },
          found: plannedEnvironment(read.design, environment, 'complete'),
        };
      });
      if (plans.every((plan) => plan !== null)) {
        show({
          environments: names.map((label) => ({ label, error: null })),
          rows: compareEnvironments(plans.map((plan) => plan.found)),
        });
        return;
      }
      const registry = await openRegistry(cli());
      const targets = names.map(
        (name, at) => plans[at]?.side ?? (name === LAB ? null : chosenConnection(cli(), registry.list.value, name).id),
      );
      // Use the lab's host only if the lab is one of the compared targets. Otherwise this process connects to the
      // targets itself, so no lab is needed.
      const context = targets.includes(null) ? null : (targets.find((target) => typeof target === 'string') ?? null);
      await withLab({ ...cli(), context }, async ({ host }) =>
        show(await host.call('environment.compare', { sites: targets })),
      );
    });
}

function environmentLines({ environments, rows }: EnvironmentTable, hasAll: boolean, style: Style): string[] {
  const shown = rows.filter((row) => hasAll || !isEqual(row));
  const words: Record<EnvironmentRow['presence'][number], string> = {
    there: style.good('yes'),
    missing: style.bad('no'),
    unknown: style.faint('not known'),
  };
  const lines = shown.flatMap(({ kind, name, presence, fields }) => [
    [`${kind} ${name}`, ...presence.map((item) => words[item])],
    ...fields.map(({ field, values }) => [
      `  ${field}`,
      ...values.map((value, at) => (presence[at] === 'there' ? valueText(field, value) : '')),
    ]),
  ]);
  const same = rows.length - rows.filter((row) => !isEqual(row)).length;
  return [
    ...(lines.length === 0
      ? []
      : table([{ title: 'WHAT' }, ...environments.map(({ label }) => ({ title: label }))], lines)),
    ...environments.flatMap(({ label, error }) =>
      error === null ? [] : [`${style.bad('error')} ${label}: ${error.message}`],
    ),
    ...skippedOf(rows),
    `${formatCountOf(rows.length - same, 'difference')}, ${same} the same.`,
  ];
}
