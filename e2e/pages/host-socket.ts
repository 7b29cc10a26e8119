import { once } from 'node:events';
import type { CommandName, InputOf, PlainTopic, ValueOf } from '#features/contracts.ts';
import { HostFrame, type ClientFrame } from '#platform/protocol/wire.ts';

/** A direct socket to the web host, so that a test can send commands without using the page. */
export class HostSocket {
  readonly #socket: WebSocket;
  readonly #takers = new Map<number, (frame: HostFrame) => void>();

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.addEventListener('message', ({ data }) => {
      const frame = HostFrame.parse(JSON.parse(String(data)));
      if ('id' in frame) this.#takers.get(frame.id)?.(frame);
    });
  }

  /** @param url the address that the host printed */
  static async open(url: string): Promise<HostSocket> {
    const { host, hash } = new URL(url);
    const socket = new WebSocket(`ws://${host}/control`);
    await once(socket, 'open');
    const hostSocket = new HostSocket(socket);
    hostSocket.#send({ t: 'hello', token: new URLSearchParams(hash.slice(1)).get('token') ?? '' });
    await once(socket, 'message');
    return hostSocket;
  }

  call<K extends CommandName>(name: K, input: InputOf<K>): Promise<void> {
    return new Promise((resolve, reject) => {
      const id = this.#take((frame) => (frame.t === 'refusal' ? reject(new Error(frame.error.message)) : resolve()));
      this.#send({ t: 'call', id, name, input });
    });
  }

  watch<K extends PlainTopic>(name: K, onValue: (value: ValueOf<K>) => void): void {
    const id = this.#take((frame) => frame.t === 'value' && onValue(frame.value as ValueOf<K>));
    this.#send({ t: 'watch', id, name, params: null });
  }

  close(): void {
    this.#socket.close();
  }

  #take(taker: (frame: HostFrame) => void): number {
    return this.#takers.set(this.#takers.size, taker).size - 1;
  }

  #send(frame: ClientFrame): void {
    this.#socket.send(JSON.stringify(frame));
  }
}
