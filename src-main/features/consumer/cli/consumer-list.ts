import type { Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { refreshLists, valueOf, waitFor, withLab, type Lab } from '#cli/lab.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';

/**
 * With more streams than this, listing their consumers is slow, because the streams cannot all be queried in parallel.
 */
const MANY = 40;
const PER_STREAM_MS = 700;

/** Defines the command `jetlab consumers`. */
export function consumersCommand(command: Command, cli: () => Cli): void {
  command.action((stream: string | undefined) =>
    withLab(cli(), async (lab) => {
      await refreshLists(lab, cli());
      const [consumers, streams] = await Promise.all([
        stream === undefined && cli().context !== null
          ? allElsewhere(lab, cli())
          : valueOf(lab, 'consumer.list', { stream: stream ?? null }),
        valueOf(lab, 'stream.list', null),
      ]);
      if (stream !== undefined && consumers.length === 0) await requireStream(lab, stream);
      const silent = streams.filter(({ name, untold }) => untold && (stream ?? name) === name).map(({ name }) => name);
      const unlisted = `The consumers of ${silent.join(', ')} cannot be listed, because no server answers for ${silent.length === 1 ? 'that stream' : 'those streams'}.`;
      cli().out.answer(consumers.map(withoutUntold), (style) =>
        consumers.length === 0 && silent.length > 0 ? [] : consumerLines(consumers, style),
      );
      if (silent.length > 0) cli().out.remark(unlisted);
    }),
  );
}

/** Lists all consumers of remote servers. With many streams this is slow, because the requests are throttled. */
async function allElsewhere(lab: Lab, { out }: Cli): Promise<ConsumerSummary[]> {
  const streams = await valueOf(lab, 'stream.list', null);
  const asked = streams.filter(({ consumers }) => consumers > 0).length;
  const withinMs = 10_000 + asked * PER_STREAM_MS;
  if (asked > MANY) {
    out.remark(
      `Asks ${asked} streams for their consumers, which takes up to ${formatUptime(withinMs)}. Name one to be faster.`,
    );
  }
  return waitFor(lab, 'consumer.list', { stream: null }, () => true, { what: 'The list of consumers', withinMs });
}

/**
 * Returns a consumer as `--json` prints it. If no server reports the consumer, its placeholder values become `null`.
 */
function withoutUntold(consumer: ConsumerSummary): object {
  if (!consumer.untold) return consumer;
  const nulls = (fields: object) => Object.fromEntries(Object.keys(fields).map((field) => [field, null]));
  const { stream, name, replicas, trouble, stale, untold, figures } = consumer;
  return { ...nulls(consumer), stream, name, replicas, trouble, stale, untold, figures: nulls(figures) };
}

function consumerLines(consumers: readonly ConsumerSummary[], style: Style): string[] {
  if (consumers.length === 0) return ['No consumers.'];
  return table(
    [
      { title: 'STREAM' },
      { title: 'CONSUMER' },
      { title: 'KIND' },
      { title: 'PENDING', align: 'right' },
      { title: 'IN FLIGHT', align: 'right' },
      { title: 'REDELIVERED', align: 'right' },
      { title: 'LEADER' },
      { title: 'TROUBLE' },
    ],
    consumers.map(({ stream, name, kind, figures, leader, trouble, untold }) => [
      stream,
      style.strong(name),
      untold ? '' : kind,
      ...[figures.num_pending, figures.num_ack_pending, figures.num_redelivered].map((figure) =>
        formatCount(untold ? null : figure),
      ),
      leader ?? style.late('none'),
      trouble.severity === 'info' ? (trouble.text ?? '') : trouble.text === null ? '' : style.late(trouble.text),
    ]),
  );
}

/** @throws JetlabError `stream-not-found` */
async function requireStream(lab: Lab, name: string): Promise<void> {
  await lab.host.call('stream.get', { name }).catch((error: unknown) => {
    // Ignore other errors, because a stream that does not respond still exists.
    if (isJetlabError(error, 'stream-not-found')) throw error;
  });
}
