import { jetstream, jetstreamManager, type ConsumerConfig, type JsMsg, type StreamConfig } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import type { Cluster, Trace, TracedMessage } from '#broker/embed/api.d.ts';
import { until } from '#broker/testing/index.ts';

/** The programs of one test, on a cluster that other tests use too. */
export class TracedPrograms implements AsyncDisposable {
  readonly #cluster: Cluster;
  readonly #connections: NatsConnection[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async connect(name: string) {
    const nc = await connect({ servers: this.#cluster.urls, name });
    this.#connections.push(nc);
    const [js, manager] = [jetstream(nc), await jetstreamManager(nc, { checkAPI: false })];
    const addConsumer = (stream: string, durable_name: string, config: Partial<ConsumerConfig> = {}) =>
      manager.consumers.add(stream, { durable_name, ack_policy: 'explicit', ...config });
    return {
      nc,
      js,
      manager,
      addConsumer,
      /** Adds a stream that takes the subjects below its name in lower case, unless it is a copy. */
      addStream: (stream: string, config: Partial<StreamConfig> = {}) =>
        manager.streams.add({
          name: stream,
          ...(!config.mirror && { subjects: [`${stream.toLowerCase()}.>`] }),
          ...config,
        }),
      /** Reads a stream with a consumer that has the program's name. */
      async read(stream: string, handle: (message: JsMsg) => unknown, config: Partial<ConsumerConfig> = {}) {
        await addConsumer(stream, name, config);
        await (await js.consumers.get(stream, name)).consume({ callback: (message) => void handle(message) });
      },
      async listen(subject: string, answer?: string) {
        nc.subscribe(subject, {
          callback: (_, message) => {
            if (answer !== undefined) message.respond(answer);
          },
        });
        await nc.flush();
      },
    };
  }

  /** The trace of a message, as soon as its tree has all these texts. */
  async trace(message: TracedMessage, ...texts: string[]): Promise<Trace & { rows: string[] }> {
    let text = '';
    return until(
      `a trace with ${texts.join(', ')}`,
      async () => {
        const trace = await this.#cluster.trace(message);
        ({ text } = trace);
        return texts.every((each) => text.includes(each)) && { ...trace, rows: rowsOf(trace) };
      },
      { lastSeen: () => text },
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#connections.map((connection) => connection.close()));
  }
}

/** The spans without their times: "  payments delivery 1: acked (sequence)". */
function rowsOf({ spans }: Trace): string[] {
  const depths: number[] = [];
  return spans.map(({ id, parent, program, name, outcome, tie }) => {
    depths[id] = parent === null ? 0 : (depths[parent] ?? 0) + 1;
    const evidence = tie === null ? '' : ` (${tie.by}${tie.certainty === 'known' ? '' : '?'})`;
    return `${'  '.repeat(depths[id])}${[program, name].filter(Boolean).join(' ')}: ${outcome}${evidence}`;
  });
}
