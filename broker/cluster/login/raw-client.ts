import { connect, type Socket } from 'node:net';
import { connect as encrypt } from 'node:tls';
import { loginAnswer, type Login } from './login.ts';

/** The result of an attempt to reach a server through a port. */
export type DialOutcome =
  | { at: 'answers'; client: RawClient }
  /** The connection was refused or reset. */
  | { at: 'refused'; afterMs: number }
  /** Connected, but no response came within the time limit. `hasReceived` is whether the server's greeting arrived. */
  | { at: 'silent'; hasReceived: boolean };

const LINE_END = Buffer.from('\r\n');

/**
 * A minimal NATS client for measurements. It supports only the greeting, pings, publishing and subscribing. It does not
 * reconnect or buffer, so measurements show the behaviour of the link and not that of a client library.
 */
export class RawClient {
  #socket: Socket;
  readonly #listeners = new Map<string, (bytes: number) => void>();
  readonly #pongs: (() => void)[] = [];
  #rest: Buffer = Buffer.alloc(0);
  /** The subscription id and the size of the message whose payload is arriving. */
  #payload: { sid: string; size: number } | null = null;
  #nextSid = 1;
  #onInfo: ((info: { nonce?: string }) => void) | null = null;
  #refusals: string[] = [];

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.#listen();
  }

  /** Connects to the port on 127.0.0.1 and waits for the first pong. */
  static async dial(port: number, login: Login, withinMs: number): Promise<DialOutcome> {
    const startedAt = performance.now();
    const socket = connect({ host: '127.0.0.1', port, noDelay: true });
    const client = new RawClient(socket);
    let observed = false;
    const closed = new Promise<'refused'>((resolve) => socket.once('close', () => resolve('refused')));
    const answered = new Promise<'answers'>((resolve) => {
      client.#onInfo = ({ nonce }) => {
        observed = true;
        if (login.tls) client.#encrypt(login.tls);
        const connectOptions = { verbose: false, pedantic: false, name: 'jetlab-probe', ...loginAnswer(login, nonce) };
        client.#write(`CONNECT ${JSON.stringify(connectOptions)}\r\n`);
        void client.ping().then(() => resolve('answers'));
      };
    });
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<'silent'>((resolve) => (timer = setTimeout(() => resolve('silent'), withinMs)));
    const at = await Promise.race([closed, answered, timeout]);
    clearTimeout(timer);
    if (at === 'answers') return { at, client };
    client.close();
    return at === 'silent' ? { at, hasReceived: observed } : { at, afterMs: performance.now() - startedAt };
  }

  /** Resolves when the pong arrives. Never resolves if it does not. */
  ping(): Promise<void> {
    return new Promise((resolve) => {
      this.#pongs.push(resolve);
      this.#write('PING\r\n');
    });
  }

  /** Calls `onMessage` with the size of each payload as soon as it arrives. */
  subscribe(subject: string, onMessage: (bytes: number) => void): void {
    const sid = String(this.#nextSid++);
    this.#listeners.set(sid, onMessage);
    this.#write(`SUB ${subject} ${sid}\r\n`);
  }

  publish(subject: string, payload: Buffer): void {
    if (this.#socket.destroyed) return;
    this.#socket.write(Buffer.concat([Buffer.from(`PUB ${subject} ${payload.length}\r\n`), payload, LINE_END]));
  }

  /** Sends protocol lines, and returns the server's errors for them. */
  async refusalsOf(text: string): Promise<string[]> {
    this.#refusals = [];
    this.#write(text);
    await this.ping();
    return this.#refusals;
  }

  close(): void {
    this.#socket.destroy();
  }

  /** Upgrades the connection to TLS, after the server has sent its greeting in plain text. */
  #encrypt({ ca, cert, key }: NonNullable<Login['tls']>): void {
    this.#socket.removeAllListeners('data');
    const files = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
    this.#socket = encrypt({ ...files, socket: this.#socket, host: '127.0.0.1' });
    this.#listen();
  }

  #listen(): void {
    this.#socket.on('error', () => undefined);
    this.#socket.on('data', (chunk: Buffer) => this.#take(chunk));
  }

  #write(text: string): void {
    if (!this.#socket.destroyed) this.#socket.write(text);
  }

  #take(chunk: Buffer): void {
    this.#rest = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    for (;;) {
      if (this.#payload !== null) {
        const { sid, size } = this.#payload;
        if (this.#rest.length < size + 2) return;
        this.#rest = this.#rest.subarray(size + 2);
        this.#payload = null;
        this.#listeners.get(sid)?.(size);
        continue;
      }
      const end = this.#rest.indexOf(LINE_END);
      if (end < 0) return;
      const text = this.#rest.subarray(0, end).toString('latin1');
      this.#rest = this.#rest.subarray(end + 2);
      this.#onData(text);
    }
  }

  #onData(text: string): void {
    if (text.startsWith('INFO ')) {
      const describe = this.#onInfo;
      this.#onInfo = null;
      describe?.(JSON.parse(text.slice(5)) as { nonce?: string });
    } else if (text === 'PING') {
      this.#write('PONG\r\n');
    } else if (text === 'PONG') {
      this.#pongs.shift()?.();
    } else if (text.startsWith('-ERR ')) {
      this.#refusals.push(text.slice(5).replace(/^'|'$/g, ''));
    } else if (text.startsWith('MSG ')) {
      const words = text.split(' ');
      this.#payload = { sid: words[2] ?? '', size: Number(words.at(-1)) };
    }
  }
}
