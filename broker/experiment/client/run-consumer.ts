import type { Msg, NatsConnection } from '@nats-io/nats-core';
import type { DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { Pull } from '#broker/cluster/client/index.ts';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { connectWithRetry } from '#broker/cluster/load/index.ts';
import { ACK_CONFIRMED, NAKED, type DeliveryLog } from '../history/deliveries.ts';
import { behaves, type Behaviour } from './behaviour.ts';
import type { ConsumerJob } from './protocol.ts';
import type { RunClock } from './run-clock.ts';

export interface RunConsumerOptions {
  job: ConsumerJob;
  stream: string;
  urls: readonly string[];
  runId: string;
  log: DeliveryLog;
  clock: RunClock;
  onNode(node: NodeName | null): void;
}

const BATCH = 50;
/** How long after a simulated crash the client reconnects. */
const COMES_BACK_MS = 1_000;

/**
 * The client of one durable pull consumer in an experiment. It sends raw pull requests, records each delivery, and asks
 * the server to confirm each ack. Its current `Behaviour` decides whether it acks a message or misbehaves.
 */
export class RunConsumer {
  readonly #options: RunConsumerOptions;
  #behaviour: Behaviour = behaves();
  #connection: NatsConnection | null = null;
  #life = 0;
  #pull: Pull | null = null;
  #isStopped = false;
  #figures = { deliveries: 0, redeliveries: 0, lastDeliveryAt: null as number | null };

  constructor(options: RunConsumerOptions) {
    this.#options = options;
  }

  get figures(): { deliveries: number; redeliveries: number; lastDeliveryAt: number | null } {
    return { ...this.#figures };
  }

  async start(): Promise<void> {
    const { job, runId, stream, urls } = this.#options;
    this.#life += 1;
    const inbox = `_INBOX.jetlab.${runId}.c${job.index}-${this.#life}`;
    const connection = await connectWithRetry(`jetlab-experiment-${job.name}`, urls, job.login);
    if (this.#isStopped) return connection.close();
    this.#connection = connection;
    connection.subscribe(`${inbox}.a.*`, {
      callback: (error, message) => {
        if (!error && this.#connection === connection) this.#confirmed(message);
      },
    });
    void this.#watch(connection);
    this.#pull = new Pull(connection, {
      inbox: `${inbox}.p`,
      onDelivery: (message, delivery) => {
        if (this.#connection === connection) this.#take(message, delivery, inbox);
      },
    });
    this.#pull.loop({ stream, consumer: job.name }, () => BATCH);
  }

  /** Switches to another behaviour, which applies only to messages that arrive from now on. */
  turn(behaviour: Behaviour): void {
    this.#behaviour = behaviour;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#leave();
  }

  #take(message: Msg, delivery: DeliveryInfo, inbox: string): void {
    const now = this.#options.clock();
    const row = this.#options.log.add(
      { consumer: this.#options.job.index, sequence: delivery.streamSeq, delivery: delivery.attempt },
      now,
    );
    this.#figures.deliveries += 1;
    this.#figures.lastDeliveryAt = now;
    if (delivery.attempt > 1) this.#figures.redeliveries += 1;
    this.#behaviour.take(delivery, {
      ack: () => this.#answer(message, '+ACK', `${inbox}.a.${row}`),
      nak: () => {
        this.#answer(message, '-NAK');
        this.#options.log.answered(row, NAKED, this.#options.clock());
      },
      crash: () => void this.#crash(),
      now,
    });
  }

  #confirmed(message: Msg): void {
    const row = Number(message.subject.slice(message.subject.lastIndexOf('.') + 1));
    // Only an empty response confirms the ack. A status code means that no server took it.
    if (!message.headers?.code) this.#options.log.answered(row, ACK_CONFIRMED, this.#options.clock());
  }

  #answer(message: Msg, word: string, reply?: string): void {
    this.#connection?.publish(message.reply ?? '', word, reply === undefined ? {} : { reply });
  }

  async #crash(): Promise<void> {
    await this.#leave();
    setTimeout(() => {
      if (!this.#isStopped) void this.start();
    }, COMES_BACK_MS);
  }

  async #leave(): Promise<void> {
    this.#pull?.stopLoop();
    const connection = this.#connection;
    this.#connection = null;
    await connection?.close();
  }

  async #watch(connection: NatsConnection): Promise<void> {
    this.#notify(connection, true);
    for await (const status of connection.status()) {
      if (status.type === 'disconnect') this.#notify(connection, false);
      if (status.type === 'reconnect') this.#notify(connection, true);
    }
    this.#notify(connection, false);
  }

  #notify(connection: NatsConnection, isUp: boolean): void {
    if (connection !== this.#connection) return;
    const name = connection.info?.server_name ?? '';
    this.#options.onNode(isUp && isNodeName(name) ? name : null);
  }
}
