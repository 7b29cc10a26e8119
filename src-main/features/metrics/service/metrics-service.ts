import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { metrics as metricsPart } from '../contract.ts';
import { METRICS_PORT, type MetricsAddress } from '../model/address.ts';
import { ENDPOINTS, metricsText, type NodeReports } from '../model/metrics-text.ts';
import { writeSamples, type Sample } from '../model/sample.ts';
import type { MetricsServer, ServeMetrics } from './metrics-server.ts';
import { METRICS_KEY } from './store-keys.ts';

/**
 * The timeout for polling one node. It is short because a scrape waits for all nodes, and Prometheus gives up after its
 * scrape interval at the latest.
 */
const TIMEOUT_MS = 2_000;
/** The time between attempts to open the metrics port while another program is using it. */
const RETRY_MS = 15_000;

/** Serves the lab's metrics for Prometheus. It polls the nodes on each request, never in the background. */
export class MetricsService implements AsyncDisposable {
  readonly served: Served<typeof metricsPart>;
  readonly #lab: LabService;
  readonly #serve: ServeMetrics;
  readonly #address: Cell<MetricsAddress>;
  readonly #others: (() => Promise<Sample[]>)[] = [];
  #wanted: Pick<MetricsAddress, 'isOn' | 'port'>;
  #server: MetricsServer | null = null;
  #retry: NodeJS.Timeout | undefined;
  #last: Promise<unknown> = Promise.resolve();
  #answer: Promise<string> | null = null;

  constructor(options: { lab: LabService; store: TargetStore; serve: ServeMetrics }) {
    this.#lab = options.lab;
    this.#serve = options.serve;
    this.#wanted = options.store.read(METRICS_KEY) ?? { isOn: false, port: METRICS_PORT };
    this.#address = new Cell<MetricsAddress>({ ...this.#wanted, problem: null });
    this.served = serve(metricsPart, {
      'metrics.address': () => this.#address,
      'metrics.read': async () => ({ text: await this.#read() }),
      'metrics.serve': ({ isOn, port = this.#wanted.port }) => {
        options.store.write(METRICS_KEY, { isOn, port });
        this.#wanted = { isOn, port };
        return this.#open();
      },
    });
    if (this.#wanted.isOn) void this.#open();
  }

  /** Registers a function whose samples are added to the nodes' metrics. If it rejects, its samples are left out. */
  alsoRead(read: () => Promise<Sample[]>): void {
    this.#others.push(read);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#wanted = { ...this.#wanted, isOn: false };
    await this.#open();
  }

  /**
   * Opens or closes the endpoint. Calls run one after the other, and each applies the settings that are current when it
   * runs.
   */
  #open(): Promise<MetricsAddress> {
    const opened = this.#last.then(async () => {
      clearTimeout(this.#retry);
      await this.#server?.close();
      this.#server = null;
      const { isOn, port } = this.#wanted;
      let problem: MetricsAddress['problem'] = null;
      try {
        if (isOn) this.#server = await this.#serve(port, () => this.#read());
      } catch (error) {
        problem = toErrorData(error, 'metrics.serve');
        this.#retry = setTimeout(() => void this.#open(), RETRY_MS).unref();
      }
      this.#notify(problem);
      this.#address.set({ isOn, port, problem });
      return this.#address.value;
    });
    this.#last = opened;
    return opened;
  }

  /** Shows a notice only if the problem has changed, so that a dismissed notice does not come back with each retry. */
  #notify(problem: MetricsAddress['problem']): void {
    const { notices } = this.#lab.status;
    if (problem?.message === this.#address.value.problem?.message) return;
    if (problem === null) notices.dismiss('metrics');
    else notices.post('metrics', `${problem.message} ${problem.help}`);
    this.#lab.status.publish();
  }

  /** Concurrent callers share one poll of the nodes. */
  #read(): Promise<string> {
    this.#answer ??= this.#ask().finally(() => (this.#answer = null));
    return this.#answer;
  }

  async #ask(): Promise<string> {
    const others = Promise.all(this.#others.map((read) => read().catch(() => [])));
    return (await this.#askNodes()) + writeSamples((await others).flat());
  }

  async #askNodes(): Promise<string> {
    const { status, runOrNull } = this.#lab;
    return metricsText(
      await Promise.all(
        status.allNodes.map(async (node) => {
          const monitor = runOrNull?.monitorOf(node);
          const asked = Object.entries(ENDPOINTS).map(async ([name, path]) => [
            name,
            (await monitor?.report(path, TIMEOUT_MS).catch(() => null)) ?? null,
          ]);
          return { node, ...Object.fromEntries(await Promise.all(asked)) } as NodeReports;
        }),
      ),
    );
  }
}
