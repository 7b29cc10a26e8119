import { jetstream } from '@nats-io/jetstream';

/**
 * Handles the messages of a consumer until `signal` is aborted. `handle` must be idempotent, because it can get a
 * message twice: when an ack is lost, or when this process ends before it has acked.
 *
 * @param {import('@nats-io/transport-node').NatsConnection} connection
 * @param {{ stream: string, consumer: string, signal: AbortSignal }} options
 * @param {(message: import('@nats-io/jetstream').JsMsg) => Promise<void>} handle
 */
export async function work(connection, { stream, consumer, signal }, handle) {
  const source = await jetstream(connection).consumers.get(stream, consumer);
  // The client sends a new pull request after `expires` without a response. With the default of 30 s, the worker would
  // pause for longer than a leader election takes.
  const messages = await source.consume({ max_messages: 100, expires: 5_000 });
  signal.addEventListener('abort', () => void messages.close(), { once: true });
  for await (const message of messages) {
    try {
      await handle(message);
      message.ack();
    } catch (error) {
      console.error(`${message.subject} ${message.seq} failed and comes again:`, error);
      message.nak(1_000);
    }
  }
}
