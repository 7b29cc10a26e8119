import { Option, type Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import { formatDateAndClock, formatUptime } from '#basics/text/elapsed.ts';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import { explainArguments, millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { groupId } from '#features/target/cli/group-id.ts';
import { nodeAsset, parseAssetId } from '../model/asset.ts';
import type { ChangeReport } from '../model/change.ts';
import { FIGURES, formatFigure } from '../model/figures.ts';

type Since = number | 'start';

const HOUR = 3_600_000;
/** The width of a sparkline in characters. */
const STEPS = 40;
const BARS = '▁▂▃▄▅▆▇█';

const since = (text: string): Since => (text === 'start' ? text : millis(text));
const sinceOption = (): Option =>
  new Option('--since <time>', 'how far back: 30m, 2d, at most 7d, or start for the start of the lab')
    .argParser(since)
    .default(HOUR, '1h');

export function changesCommand(command: Command, cli: () => Cli): void {
  command
    .addOption(sinceOption())
    .option('--until <time>', 'how long ago the time ended (default: now)', millis)
    .action(async (options: { since: Since; until?: number }) => {
      const report = await withLab(cli(), async (lab) => {
        const range = { from: await beginning(lab, options.since), to: Date.now() - (options.until ?? 0) };
        return lab.host.call('history.changes', range);
      });
      cli().out.answer(report, (style) => changeLines(report, style));
    });
}

export function historyCommand(command: Command, cli: () => Cli): void {
  explainArguments(command, 'a node, a stream, or a consumer as STREAM/CONSUMER')
    .addOption(sinceOption())
    .action(async (typed: string, options: { since: Since }) => {
      const assetId = isNodeName(typed) ? nodeAsset(typed) : groupId(typed);
      const series = await withLab(cli(), async (lab) =>
        lab.host.call('history.series', {
          thing: assetId,
          from: await beginning(lab, options.since),
          to: Date.now(),
          steps: STEPS,
        }),
      );
      const { from, stepMs, figures } = series;
      const known = FIGURES[parseAssetId(assetId)?.kind ?? 'node'].map((figure, i) => ({
        figure,
        values: figures[i] ?? [],
      }));
      const named = Object.fromEntries(known.map(({ figure, values }) => [figure.id, values]));
      cli().out.answer({ thing: assetId, from, stepMs, figures: named }, () =>
        table(
          [
            { title: 'FIGURE' },
            { title: `LAST ${formatUptime(Date.now() - from)}` },
            ...['LOWEST', 'HIGHEST', 'LAST'].map((title) => ({ title, align: 'right' as const })),
          ],
          known.map(({ figure, values }) => {
            const reported = values.filter((value) => value !== null);
            const [lowest, highest] = [Math.min(...reported), Math.max(...reported)];
            const ends = reported.length === 0 ? [null, null, null] : [lowest, highest, reported.at(-1) ?? null];
            return [figure.label, sparkline(values, highest), ...ends.map((value) => formatFigure(figure, value))];
          }),
        ),
      );
    });
}

async function beginning(lab: Lab, from: Since): Promise<number> {
  if (from !== 'start') return Date.now() - from;
  return (await valueOf(lab, 'lab.snapshot', null)).startedAt ?? Date.now();
}

/** Draws values as a row of bar characters, one for each value, with a space where the value is unknown. */
function sparkline(values: readonly (number | null)[], highest: number): string {
  return values
    .map((value) => (value === null ? ' ' : BARS.charAt(Math.round((value / (highest || 1)) * (BARS.length - 1)))))
    .join('');
}

function changeLines({ changes, total, looked }: ChangeReport, style: Style): string[] {
  if (looked.length === 0 && total === 0) return ['Jetlab has no data of this time.'];
  if (total === 0) return ['Nothing that Jetlab watches has changed.'];
  const more = total > changes.length ? [`The newest of ${formatCountOf(total, 'change')}.`] : [];
  return [...changes.map(({ at, text }) => `${style.faint(formatDateAndClock(at))}  ${text}`), ...more];
}
