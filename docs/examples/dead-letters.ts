import { jetstream, type JsMsg } from '@nats-io/jetstream';
import { headers, type NatsConnection } from '@nats-io/transport-node';
import { Publisher } from './publisher.ts';

const ATTEMPTS = 3;
const PAUSE_MS = 500;

/**
 * Handles the messages of a consumer until `signal` is aborted. A message that fails three times moves to the stream of
 * dead letters, so that it does not hold up the others and nobody loses it.
 *
 * The consumer keeps `max_deliver` at its default, no limit. With a limit, a message that crashes the worker each time
 * would stay in the stream unnoticed once the server stops delivering it. Without a limit, the next worker gets the
 * message and sees how often it was delivered.
 */
export async function workOrBury(
  connection: NatsConnection,
  o: { stream: string; consumer: string; signal: AbortSignal },
  handle: (message: JsMsg) => Promise<void>,
): Promise<void> {
  const publisher = new Publisher(connection);
  const source = await jetstream(connection).consumers.get(o.stream, o.consumer);
  const messages = await source.consume({ max_messages: 100, expires: 5_000 });
  o.signal.addEventListener('abort', () => void messages.close(), { once: true });
  for await (const message of messages) {
    const { deliveryCount } = message.info;
    try {
      if (deliveryCount > ATTEMPTS) throw new Error('no worker has answered it');
      await handle(message);
      message.ack();
    } catch (error) {
      if (deliveryCount < ATTEMPTS) message.nak(PAUSE_MS * 2 ** deliveryCount);
      else await bury(publisher, message, String(error));
    }
  }
}

/**
 * Copies the message to the stream of dead letters, then terminates the original. In this order a crash between the two
 * steps loses nothing: the next worker does both again.
 */
async function bury(publisher: Publisher, message: JsMsg, reason: string): Promise<void> {
  const { stream, streamSequence, deliveryCount } = message.info;
  const deadHeaders = headers();
  for (const name of message.headers?.keys() ?? []) {
    // Leaves out the `Nats-` headers, because they are instructions for the original stream.
    if (!name.startsWith('Nats-')) deadHeaders.set(name, message.headers?.get(name) ?? '');
  }
  deadHeaders.set('Dead-Letter-Reason', reason.replaceAll(/\s+/g, ' '));
  deadHeaders.set('Dead-Letter-Attempts', String(deliveryCount));
  try {
    await publisher.publish(`dead.${message.subject}`, message.data, `${stream}-${streamSequence}`, deadHeaders);
    message.term(reason);
  } catch (error) {
    console.error(`${message.subject} ${streamSequence} is not among the dead letters yet and comes again:`, error);
  }
}
