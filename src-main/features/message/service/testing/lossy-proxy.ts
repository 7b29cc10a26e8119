import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A message on its way from the server to a client. `head` is its first line, and its headers if it has some. */
export interface Answer {
  head: string;
  bytes: number;
}

/** `delay` holds an answer back until the next one for the same client has passed. */
export type Fate = 'pass' | 'drop' | 'delay';

/** A TCP proxy in front of a nats-server, which drops and delays the messages that `fateOf` chooses. */
export async function openLossyProxy(serverPort: number) {
  const sockets = new Set<Socket>();
  const proxy = {
    port: 0,
    fateOf: (_: Answer): Fate => 'pass',
    /** How many answers were dropped or delayed. */
    harmed: 0,
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: serverPort, host: '127.0.0.1', noDelay: true });
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on('error', () => undefined).on('close', () => [client, upstream].forEach((own) => own.destroy()));
    }
    client.pipe(upstream);
    let unread = Buffer.alloc(0);
    const delayed: Buffer[] = [];
    upstream.on('data', (data: Buffer) => {
      unread = Buffer.concat([unread, data]);
      const passing: Buffer[] = [];
      for (let frame = nextFrame(unread); frame !== null; frame = nextFrame(unread)) {
        const bytes = unread.subarray(0, frame.length);
        unread = unread.subarray(frame.length);
        const fate = frame.answer === null ? 'pass' : proxy.fateOf(frame.answer);
        if (fate === 'pass') passing.push(bytes, ...delayed.splice(0));
        else proxy.harmed += 1;
        if (fate === 'delay') delayed.push(bytes);
      }
      client.write(Buffer.concat(passing));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  proxy.port = (server.address() as AddressInfo).port;
  return proxy;
}

function nextFrame(bytes: Buffer): { length: number; answer: Answer | null } | null {
  const body = bytes.indexOf('\r\n') + 2;
  if (body === 1) return null;
  const words = bytes.toString('latin1', 0, body - 2).split(' ');
  if (words[0] !== 'MSG' && words[0] !== 'HMSG') return { length: body, answer: null };
  const [total, headers] = [Number(words.at(-1)), words[0] === 'HMSG' ? Number(words.at(-2)) : 0];
  const length = body + total + 2;
  if (length > bytes.length) return null;
  return { length, answer: { head: bytes.toString('latin1', 0, body + headers), bytes: total - headers } };
}
