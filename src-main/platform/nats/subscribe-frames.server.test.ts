import { connect, createServer, type AddressInfo } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { dial } from './dial.ts';
import { subscribeFrames } from './subscribe-frames.ts';

/** Payloads that look like the protocol, so that a reader which begins in the middle of one goes wrong. */
const PAYLOADS = ['', 'text', '\r\n', '\r\nMSG bulk 2 900000\r\n'.repeat(20), '\nPING\r\n-ERR', 'ü'.repeat(2_000)];

const server = forAllTests(() => ConfiguredServer.start(''));

/** A proxy that passes on what the server sends in small pieces. */
async function splittingProxy(random: () => number) {
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = connect(server.clientPort, '127.0.0.1');
    client.on('error', () => undefined).pipe(upstream);
    const pass = async () => {
      for await (const chunk of upstream as AsyncIterable<Buffer>)
        for (let at = 0; at < chunk.length; await setImmediate())
          client.write(chunk.subarray(at, (at += Math.ceil(random() ** 3 * 600))));
    };
    pass().catch(() => undefined);
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  return { port: (proxy.address() as AddressInfo).port, [Symbol.dispose]: () => void proxy.close() };
}

test.for([1, 2, 3])(
  'frames and other messages arrive whole and in order, however they are cut (seed %i)',
  async (seed) => {
    const random = seededRandom(seed);
    using proxy = await splittingProxy(seededRandom(seed));
    const servers = [{ node: 'n1', address: `127.0.0.1:${proxy.port}` }];
    await using connection = await dial(servers, NO_LOGIN, { reconnectTimeWait: 10 });
    const [sent, received]: [string[], string[]] = [[], []];
    connection.subscribe('other', { callback: (_error, message) => void received.push(`other ${message.string()}`) });
    const publish = (subjects: string[]): void => {
      for (let n = 0; n < 12; n += 1) {
        const subject = subjects[Math.floor(random() * subjects.length)] ?? '';
        const payload = PAYLOADS[Math.floor(random() * PAYLOADS.length)];
        connection.publish(subject, payload, random() < 0.5 ? {} : { headers: headers(200, 'OK') });
        sent.push(`${subject} ${payload}`);
      }
    };

    for (let round = 1; round <= 20; round += 1) {
      publish(['other']);
      await until('some have arrived', () => received.length > sent.length - 10, { everyMs: 0 });
      using _frames = subscribeFrames(connection, 'bulk', {
        onFrame: (frame) => received.push(`${frame.subject} ${frame.text(Infinity)}`),
        onError: (error) => received.push(error.message),
      });
      publish(['other', 'bulk']);
      const count = sent.length;
      publish(['other']);
      await until('the frames have arrived', () => received.length >= count, { everyMs: 0 });
      if (round !== 10) continue;
      await connection.flush();
      const statuses = connection.status();
      await connection.reconnect();
      for await (const { type } of statuses) if (type === 'reconnect') break;
    }
    await connection.flush();

    expect(received).toEqual(sent);
  },
);
