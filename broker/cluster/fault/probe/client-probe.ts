import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { RawClient, type DialOutcome, type Login } from '../../login/index.ts';
import { Mailbox } from './mailbox.ts';

/** A test connection through the client link of one node, like the one that an application would open. */
export interface ProbeConnection {
  /** Measures a round trip in milliseconds; `null` if it took longer than `withinMs`. */
  roundTrip(withinMs: number): Promise<number | null>;
  /**
   * Sends a message of this size through the link, and the server sends it back. `arrived` counts the messages that
   * came back.
   */
  send(bytes: number): void;
  arrived(): number;
  hasArrived(messages: number, withinMs: number): Promise<boolean>;
  close(): void;
}

/** Measures a client link by connecting through it as an application would. */
export class ClientProbe {
  readonly #port: number;
  readonly #login: Login;

  /** `port` is the port of the link on 127.0.0.1. */
  constructor(port: number, login: Login) {
    this.#port = port;
    this.#login = login;
  }

  /** Opens a connection, reports how the server reacts, and closes it. */
  async tryConnect(withinMs: number): Promise<Exclude<DialOutcome, { at: 'answers' }> | { at: 'answers' }> {
    const outcome = await RawClient.dial(this.#port, this.#login, withinMs);
    if (outcome.at !== 'answers') return outcome;
    outcome.client.close();
    return { at: 'answers' };
  }

  /** Opens a connection through the link; `null` if that does not succeed within the time limit. */
  async open(withinMs: number): Promise<ProbeConnection | null> {
    const outcome = await RawClient.dial(this.#port, this.#login, withinMs);
    if (outcome.at !== 'answers') return null;
    const { client } = outcome;
    const subject = `_jetlab.probe.${randomBytes(6).toString('hex')}`;
    const box = new Mailbox();
    client.subscribe(subject, (bytes) => box.put(bytes));
    return {
      roundTrip: async (ms) => {
        const sentAt = performance.now();
        const isHere = await within(client.ping(), ms);
        return isHere ? performance.now() - sentAt : null;
      },
      send: (bytes) => client.publish(subject, Buffer.alloc(bytes, 0x2e)),
      arrived: () => box.messages,
      hasArrived: (messages, ms) => box.reaches(messages, ms),
      close: () => client.close(),
    };
  }

  /**
   * Measures how long a close takes to cross the link in both directions. Connects, waits for the server's greeting,
   * and closes. Returns the milliseconds until the server has closed its side too, or `null` after `withinMs`.
   */
  async closing(withinMs: number): Promise<number | null> {
    return closing(this.#port, withinMs);
  }
}

/** Like `ClientProbe.closing`, for any port whose server speaks first, such as the route port. */
export async function closing(port: number, withinMs: number): Promise<number | null> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true, allowHalfOpen: true });
  socket.on('error', () => undefined);
  try {
    if (!(await within(once(socket, 'data'), withinMs))) return null;
    const endedAt = performance.now();
    const ended = once(socket, 'end');
    socket.resume();
    socket.end();
    return (await within(ended, withinMs)) ? performance.now() - endedAt : null;
  } finally {
    socket.destroy();
  }
}

async function within(event: Promise<unknown>, ms: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<false>((resolve) => (timer = setTimeout(() => resolve(false), ms)));
  const isHere = event.then(
    () => true,
    () => false,
  );
  return Promise.race([isHere, timeout]).finally(() => clearTimeout(timer));
}
