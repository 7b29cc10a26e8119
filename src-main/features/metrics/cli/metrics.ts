import { Option, type Command } from 'commander';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { metricsUrl } from '../model/address.ts';
import { alertRules } from '../model/alert-rules.ts';
import { metricsError } from '../model/errors.ts';

interface MetricsOptions {
  url?: true;
  rules?: true;
  /** The port to serve the metrics on, `true` for the previously used port, or `false` to stop serving. */
  serve?: number | boolean;
}

export function metricsCommand(command: Command, cli: () => Cli): void {
  command
    .option(
      '--serve [port]',
      'let Prometheus read them on this port of 127.0.0.1 (default: the last one, at first 7777)',
      integer(1_024, 65_535),
    )
    .option('--no-serve', 'close that port')
    .addOption(new Option('--url', 'print the address for Prometheus').conflicts('serve'))
    .addOption(new Option('--rules', 'print alert rules for Prometheus').conflicts(['serve', 'url']))
    .action(async ({ url, rules, serve }: MetricsOptions) => {
      const { out } = cli();
      if (rules) return out.document({ rules: alertRules() }, alertRules());
      await withLab(cli(), async (lab) => {
        if (serve === undefined && !url) {
          const metrics = await lab.host.call('metrics.read', null);
          return out.document(metrics, metrics.text);
        }
        const { isOn, port, problem } =
          serve === undefined
            ? await valueOf(lab, 'metrics.address', null)
            : await lab.host.call('metrics.serve', {
                isOn: serve !== false,
                ...(typeof serve === 'number' ? { port: serve } : {}),
              });
        if (problem) throw JetlabError.fromData(problem as ErrorData);
        if (!isOn && serve !== false) throw metricsError('metrics-off', {});
        out.answer({ url: isOn ? metricsUrl(port) : null }, () =>
          isOn ? metricsUrl(port) : 'Prometheus can no longer read the metrics.',
        );
      });
    });
}
