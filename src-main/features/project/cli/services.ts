import { Option, type Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import { formatMean, formatSum, lacksEndpoints, unreportedOf } from '#basics/text/unreported.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { withLab } from '#cli/lab.ts';
import { writeSamples } from '#features/metrics/model/sample.ts';
import { serviceSamples } from '../model/micro/service-samples.ts';
import { totalsOf, versionsOf, type FoundServices, type ServiceView } from '../model/micro/service.ts';

export function servicesCommand(services: Command, cli: () => Cli): void {
  services
    .addOption(new Option('--changes', 'say what has changed since the first look of this lab').conflicts('metrics'))
    .option('--metrics', 'print the figures in the format of Prometheus')
    .action((options: { changes?: boolean; metrics?: boolean }) =>
      withLab(cli(), async ({ host }) => {
        const { out } = cli();
        const { services: found, problem, firstAt, changes } = await host.call('service.look', null);
        if (problem !== null)
          throw commandError('not-allowed', {
            reason: `Jetlab cannot ask the services: ${problem.replace(/\.$/, '')}`,
            wayOut:
              'Check that the servers answer, and that the login may publish to $SRV.> and subscribe to its inbox.',
          });
        if (options.changes) out.answer({ firstAt, changes }, (style) => changeLines({ firstAt, changes }, style));
        else if (options.metrics) out.document(serviceSamples(found), writeSamples(serviceSamples(found)));
        else out.answer(found, (style) => serviceLines(found, style));
      }),
    );
}

function changeLines({ firstAt, changes }: Pick<FoundServices, 'firstAt' | 'changes'>, style: Style): string[] {
  if (changes.length === 0) return [`No look since ${formatClock(firstAt ?? Date.now())} has found a change.`];
  return changes
    .toReversed()
    .map(
      ({ since, at, service, text }) =>
        `${style.faint(`${formatClock(since)} to ${formatClock(at)}`)}  ${style.strong(service)} ${text}.`,
    );
}

function serviceLines(services: readonly ServiceView[], style: Style): string[] {
  if (services.length === 0) return ['No service answers.'];
  return table(
    [
      { title: 'SERVICE' },
      { title: 'VERSION' },
      { title: 'INSTANCES', align: 'right' as const },
      { title: 'ENDPOINT' },
      { title: 'SUBJECT' },
      { title: 'REQUESTS', align: 'right' as const },
      { title: 'ERRORS', align: 'right' as const },
      { title: 'MEAN TIME', align: 'right' as const },
      { title: '' },
    ],
    services.flatMap((service) => {
      const [versions, running] = [versionsOf(service), service.instances.filter(({ isGone }) => !isGone).length];
      const remark =
        running === 0
          ? style.bad(
              `no answer now, last seen ${formatClock(Math.max(...service.instances.map(({ seenAt }) => seenAt)))}`,
            )
          : versions.length > 1
            ? style.late(`${versions.length} versions at once`)
            : '';
      const unreported = unreportedOf(service);
      const remarks = [remark, unreported && style.late(unreported)].filter(Boolean).join(', ');
      const endpoints = totalsOf(service);
      return (endpoints.length > 0 ? endpoints : [null]).map((item, i) => [
        ...(i === 0 ? [style.strong(service.name), versions.join(' '), formatCount(running)] : ['', '', '']),
        ...(item === null
          ? [lacksEndpoints(service) ? 'unknown' : '', '', '', '', '']
          : [
              item.name,
              item.subject,
              formatSum(item.requests, item.hasUnknownFigures),
              formatSum(item.errors, item.hasUnknownFigures),
              formatMean(item.averageMs, item.hasUnknownFigures),
            ]),
        i === 0 ? remarks : '',
      ]);
    }),
  );
}
