import { streamFactsIn } from '#broker/observe/trace/model/facts.ts';
import { growthOf, Recent, type BacklogSample } from '#features/design/model/flow/backlog.ts';
import type { Target } from '#features/target/service/target.ts';
import { discover } from '../../model/discover.ts';
import { rolloutError } from '../../model/errors.ts';
import type { DesignNames, Running } from '../../model/programs/running.ts';
import { SeenTree } from '../../model/traffic/seen-tree.ts';
import type { Applier } from '../apply/applier.ts';

/** Reads what runs on the lab. It remembers the backlogs, to say how they grow from one reading to the next. */
export class RunningReader {
  readonly #target: Target;
  readonly #applier: Applier;
  readonly #samples = new Map<string, Recent<BacklogSample>>();
  #assets: { key: string; found: Pick<Running, 'streams' | 'consumers' | 'mappings'> } | null = null;

  constructor(target: Target, applier: Applier) {
    this.#target = target;
    this.#applier = applier;
  }

  /** @throws JetlabError `programs-unseen` */
  async read(names: DesignNames, since = 0): Promise<Running> {
    const { run, watch } = this.#target;
    const accounts = watch.answers.flatMap(({ jsz }) => jsz?.account_details ?? []);
    const facts = { streams: streamFactsIn(accounts), mappings: {} };
    const flows = await (await run.callLog?.())?.flows({ ...names, account: run.accountId, since, facts });
    if (!flows) throw rolloutError('programs-unseen', { isLab: run.callLog !== undefined });

    const at = Date.now();
    const reports = accounts
      .filter(({ id, name }) => (id ?? name) === run.accountId)
      .flatMap((account) => account.stream_detail);
    const stored: Running['stored'] = {};
    for (const { name, state } of reports) stored[name] = Math.max(stored[name] ?? 0, state.messages);
    const consumers = Map.groupBy(
      reports.flatMap((stream) => stream.consumer_detail),
      ({ stream_name: stream, name }) => `${stream}/${name}`,
    );
    const backlogs = [...consumers].map(([path, all]) => {
      // Only the leader of a consumer counts its pending messages.
      const highest = (figure: (report: (typeof all)[number]) => number): number => Math.max(...all.map(figure));
      const backlog = highest((report) => report.num_pending + report.num_ack_pending);
      const sample = {
        at,
        backlog,
        arrived: highest((report) => (report.delivered?.consumer_seq ?? 0) + report.num_pending),
      };
      const recent = this.#samples.get(path) ?? new Recent<BacklogSample>();
      this.#samples.set(path, recent);
      return [path, { backlog, growthPerSecond: growthOf(recent.add(sample), sample) }] as const;
    });
    for (const path of this.#samples.keys()) if (!consumers.has(path)) this.#samples.delete(path);

    // The configurations are asked for only when the servers report other ones.
    const key = JSON.stringify([
      [...new Set(reports.map(({ config }) => JSON.stringify(config)))].toSorted(),
      [...consumers]
        .map(([path, [first]]) => (first?.config?.durable_name ? [path, first.config] : null))
        .filter(Boolean)
        .toSorted(),
    ]);
    if (this.#assets?.key !== key) {
      const {
        streams,
        consumers: durable,
        mappings,
      } = discover(await this.#applier.live(), { tree: new SeenTree(), seconds: 1 }, '', { withBuckets: true }).design;
      this.#assets = { key, found: { streams, consumers: durable, mappings } };
    }
    return { ...flows, ...this.#assets.found, at, stored, backlogs: Object.fromEntries(backlogs) };
  }
}
