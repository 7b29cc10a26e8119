import { ForkedProcess } from '#basics/node/forked/forked-process.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { FromClients, type ClientStatus, type ToClients } from '../client/protocol.ts';
import type { Deliveries } from '../history/deliveries.ts';
import type { Replica } from '../history/history.ts';
import type { Operations } from '../history/operations.ts';
import type { ClientFault } from '../model/experiment-file.ts';

export interface ClientsProcessOptions {
  /** The file of the forked process: broker/experiment/client/main.ts, or its built version. */
  entry: string;
  start: Extract<ToClients, { t: 'start' }>;
  onStatus(status: ClientStatus): void;
  onNode(client: string, node: NodeName | null, at: number): void;
  onProof(id: string, evidence: string, at: number): void;
  onStall(at: number, lengthMs: number): void;
}

/** The clients of a run, in their own process. Every call rejects when the process has ended. */
export class ClientsProcess {
  readonly #child: ForkedProcess<ToClients>;
  readonly #options: ClientsProcessOptions;
  readonly #failed = Promise.withResolvers<never>();
  #published = Promise.withResolvers<void>();
  #read = Promise.withResolvers<Replica[]>();
  #records = Promise.withResolvers<{ operations: Operations; deliveries: Deliveries }>();
  #isOver = false;

  constructor(options: ClientsProcessOptions) {
    this.#options = options;
    this.#failed.promise.catch(() => undefined);
    this.#child = new ForkedProcess({
      entry: options.entry,
      serialization: 'advanced',
      onMessage: (message) => this.#take(FromClients.parse(message)),
      onEnd: (how) => this.#lost(how),
    });
    this.#child.send(options.start);
  }

  /** Rejects when the clients cannot continue. */
  get failed(): Promise<never> {
    return this.#failed.promise;
  }

  misbehave(id: string, client: ClientFault): void {
    this.#child.send({ t: 'misbehave', id, client });
  }

  behave(id: string): void {
    this.#child.send({ t: 'behave', id });
  }

  /** Stops the publishers. Resolves when every publish that was in flight has been acked or has failed. */
  stopPublishing(): Promise<void> {
    this.#child.send({ t: 'stop-publishing' });
    return Promise.race([this.#published.promise, this.failed]);
  }

  stopConsuming(): void {
    this.#child.send({ t: 'stop-consuming' });
  }

  readBack(nodes: NodeName[], subjects: string[]): Promise<Replica[]> {
    this.#read = Promise.withResolvers();
    this.#child.send({ t: 'read-back', nodes, subjects });
    return Promise.race([this.#read.promise, this.failed]);
  }

  /** Stops the process and returns its records. */
  async handOver(): Promise<{ operations: Operations; deliveries: Deliveries }> {
    this.#child.send({ t: 'hand-over' });
    const records = await Promise.race([this.#records.promise, this.failed]);
    this.kill();
    return records;
  }

  /** Kills the process. All pending calls reject with the reason. */
  abandon(reason: string): void {
    this.#failed.reject(new Error(reason));
    this.kill();
  }

  kill(): void {
    this.#isOver = true;
    void this.#child.kill();
  }

  #take(message: FromClients): void {
    switch (message.t) {
      case 'status':
        return this.#options.onStatus(message.status);
      case 'node':
        return this.#options.onNode(message.client, message.node, message.at);
      case 'proof':
        return this.#options.onProof(message.id, message.evidence, message.at);
      case 'stall':
        return this.#options.onStall(message.at, message.lengthMs);
      case 'published':
        return this.#published.resolve();
      case 'read':
        return this.#read.resolve(message.replicas);
      case 'records':
        return this.#records.resolve(message);
      case 'failed':
        return this.#failed.reject(new Error(message.text));
    }
  }

  #lost(how: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#failed.reject(new Error(`The process of the clients ended by itself (${how})`));
  }
}
