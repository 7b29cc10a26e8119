import { parse } from 'node:path';
import type { Command } from 'commander';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { DESIGN_FILE } from '#basics/text/file-limit.ts';
import { millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { waitFor, withLab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { readTextFile } from '#cli/text-file.ts';
import { DESIGN_KIND } from '#features/design/cli/file-kinds.ts';
import { fieldLines } from '../model/traffic/payload-shape.ts';
import type { TrafficReport, TrafficWatch } from '../model/traffic/traffic.ts';

interface DiscoverOptions {
  for: number;
  subject: string;
  plan?: string;
  out?: string;
  fields?: boolean;
}

/** Time added to the timeout of the call, because the host reads the streams once more after listening. */
const SPARE_MS = 60_000;

export function addDiscoverCommand(design: Command, cli: () => Cli): void {
  design
    .command('discover')
    .description('listen to the traffic: which subjects are used, how often, by whom, with which payloads')
    .option('--for <duration>', 'how long, such as 1m or 1d; Ctrl C ends it earlier', millis, 60_000)
    .option('--subject <pattern>', 'only subjects of this pattern', '>')
    .option('--plan <file>', 'say what this design does not know')
    .option('--fields', 'show the fields of the payloads')
    .option(
      '--out <file>',
      'write a design of what was heard; on the lab also of what each program reads, puts and handles',
    )
    .action(async (options: DiscoverOptions) => {
      const { subject, plan, out } = options;
      const file = OutputFile.optional(out, DESIGN_KIND);
      const text = plan === undefined ? null : readTextFile(plan, DESIGN_FILE);
      await withLab(cli(), async (lab) => {
        await lab.host.call('traffic.start', { seconds: Math.ceil(options.for / 1_000), subject });
        void cli()
          .interrupt.requested()
          .then(() => lab.host.call('traffic.stop', null));
        const isOver = ({ at }: TrafficWatch): boolean => at === 'ended';
        const timeout = { what: 'The end of the watch', withinMs: options.for + SPARE_MS };
        const watch = await waitFor(lab, 'traffic.watch', null, isOver, timeout);
        if (watch.at === 'ended' && watch.error !== null) throw JetlabError.fromData(watch.error as ErrorData);
        const name = out === undefined ? 'discovered' : parse(out).name;
        const report = await lab.host.call('traffic.report', { plan: text === null ? null : { text }, name });
        cli().out.answer({ watch, ...report }, (style) => trafficLines(watch, report, options.fields === true, style));
        if (watch.at === 'ended' && watch.unsaved !== undefined) cli().out.remark(watch.unsaved);
        file?.write(report.text);
        const unused = /^ {2}- name: (?:KV|OBJ)_/m.test(report.text) ? ' that no program uses' : '';
        if (out !== undefined)
          cli().out.remark(`Wrote ${out}. It leaves out key-value buckets and object stores${unused}.`);
      });
    });
}

function trafficLines(watch: TrafficWatch, report: TrafficReport, hasFields: boolean, style: Style): string[] {
  const observed = report.rows.filter(({ messages }) => messages > 0);
  const columns = ['SUBJECT', 'PER SECOND', 'SIZE', 'PAYLOAD', 'PUBLISHERS', 'SUBSCRIBERS'];
  const right = ['PER SECOND', 'SIZE'];
  const rows = table(
    columns.map((title) => ({ title, align: right.includes(title) ? 'right' : 'left' })),
    observed.map((row) => [
      row.isPlanned === false ? style.late(row.subject) : row.subject,
      row.perSecond < 10 ? row.perSecond.toFixed(2) : formatCount(Math.round(row.perSecond)),
      formatBytes(row.size),
      row.form ?? '',
      row.publishers.join(', ') || 'not known',
      report.knowsSubscribers ? row.subscribers.join(', ') || 'none with a name' : 'not known',
    ]),
  );
  const [head = '', ...body] = rows;
  const withFields = body.flatMap((line, i) => [
    line,
    ...(observed[i]?.news ?? []).map((text) => `    ${style.late('new')} ${text}`),
    ...(hasFields ? fieldLines(observed[i]?.schema ?? {}).map((field) => `    ${field}`) : []),
  ]);
  const unplanned = observed.filter(({ isPlanned }) => isPlanned === false).length;
  const share = watch.at === 'idle' ? 1 : watch.share;
  return [
    ...(observed.length === 0 ? ['Jetlab heard no message.'] : [head, ...withFields]),
    ...(watch.at === 'idle' || share > 0.99
      ? []
      : [`Jetlab listened for ${Math.round(share * 100)} % of the time. Rare subjects can be missing.`]),
    ...(report.left > 0 ? [`${formatCountOf(report.left, 'message')} had more subjects than Jetlab keeps.`] : []),
    ...(unplanned > 0 ? [`The plan does not know ${formatCountOf(unplanned, 'subject')}.`] : []),
    ...(report.silent.length > 0 ? [`Planned, but not heard: ${report.silent.join(', ')}.`] : []),
  ];
}
