import { ConnectionError, type NatsConnection, type Subscription } from '@nats-io/transport-node';
import { asBuffer } from '#basics/node/as-buffer.ts';
import { FrameReader } from '#broker/cluster/link/frame-reader.ts';
import type { Frame } from '#broker/cluster/link/frame.ts';

/** The client library's private parser. It gets all bytes that a connection reads, and is replaced at a reconnect. */
interface Parser {
  state: number;
  parse(bytes: Uint8Array): void;
}

interface Receiver {
  onFrame(frame: Frame): void;
  /** Called if the server refuses the subscription, or if the connection was lost in between. */
  onError(error: Error): void;
}

/** The parser's `State.OP_START`. */
const BETWEEN_FRAMES = 0;
const LINE_FEED = 10;

const receiversByParser = new WeakMap<Parser, Map<string, Receiver>>();

/**
 * Subscribes for a bulk read. The messages come as frames, and bypass the client library, whose parser takes longer for
 * a message than the server takes to send it. All else on the connection goes to the library, in order.
 */
export function subscribeFrames(
  connection: NatsConnection,
  subject: string,
  receiver: Receiver,
): Disposable & { subscription: Subscription } {
  const subscription = connection.subscribe(subject, {
    callback: (error) => receiver.onError(error ?? new ConnectionError('the connection was lost')),
  });
  const { parser } = (connection as unknown as { protocol: { parser: Parser } }).protocol;
  const receivers = receiversByParser.get(parser) ?? divert(parser);
  const sid = String(subscription.getID());
  receivers.set(sid, receiver);
  return {
    subscription,
    [Symbol.dispose]() {
      receivers.delete(sid);
      subscription.unsubscribe();
    },
  };
}

/** Puts a frame reader before the parser. Returns the receivers by the id of their subscription. */
function divert(parser: Parser): Map<string, Receiver> {
  const receivers = new Map<string, Receiver>();
  const reader = new FrameReader();
  const parse = parser.parse.bind(parser);
  const route = (frame: Frame): void => {
    const receiver = frame.isMessage ? receivers.get(frame.sid) : undefined;
    if (receiver === undefined) parse(frame.bytes.subarray(frame.start, frame.end));
    else receiver.onFrame(frame);
  };
  parser.parse = (chunk) => {
    if (receivers.size === 0 && reader.waiting === 0) return parse(chunk);
    let rest = asBuffer(chunk);
    // The parser first gets the rest of a frame that it has begun. Every frame ends with a line feed.
    while (parser.state !== BETWEEN_FRAMES && reader.waiting === 0 && rest.length > 0) {
      const end = rest.indexOf(LINE_FEED) + 1 || rest.length;
      parse(rest.subarray(0, end));
      rest = rest.subarray(end);
    }
    reader.read(rest, route);
  };
  receiversByParser.set(parser, receivers);
  return receivers;
}
