import { createInterface } from 'node:readline';
import { wsconnect, type ConnectionOptions } from '@nats-io/nats-core';
import { connect } from '@nats-io/transport-node';
import mqtt from 'mqtt';
import { until } from '#broker/testing/index.ts';

/*
 * This script acts as a client in a container. lab-in-namespace.ts runs it in a separate network namespace. It reads
 * one `Request` per input line, and answers each with one output line.
 */
export interface Request extends Pick<ConnectionOptions, 'user' | 'pass'> {
  url: string;
  /** Keeps the connection open, and prints a line at each disconnect and reconnect. */
  stays?: boolean;
}

async function tryToConnect({ url, stays, ...login }: Request): Promise<void> {
  if (url.includes('mqtt')) {
    const options = {
      protocolVersion: 4,
      ...(login.user && { username: login.user, password: login.pass ?? '' }),
    } as const;
    // Retry until the server accepts or refuses the login. Until its MQTT streams have leaders, it drops clients
    // without an answer.
    const client = await until('an answer of the server', () =>
      mqtt
        .connectAsync(url, options, false)
        .catch((error: Error) => (error.message.includes('Not authorized') ? error : null)),
    );
    if (client instanceof Error) throw client;
    return client.endAsync();
  }
  const options = { servers: url, name: 'in-container', reconnectTimeWait: 100, maxReconnectAttempts: -1, ...login };
  const connection = await (url.startsWith('ws:') ? wsconnect : connect)(options);
  if (!stays) {
    // Echo a large message and a small one, because WebSocket frames them differently.
    const subscription = connection.subscribe('echo', { max: 2 });
    for (const size of [900_000, 200]) connection.publish('echo', 'x'.repeat(size));
    const sizes: number[] = [];
    for await (const { data } of subscription) sizes.push(data.length);
    if (sizes.join() !== '900000,200') throw new Error(`received ${sizes.join()}`);
    return connection.close();
  }
  void (async () => {
    for await (const status of connection.status()) {
      if (status.type === 'disconnect') console.log('disconnected');
      if (status.type === 'reconnect') console.log(status.server);
    }
  })();
}

console.log('started');
for await (const line of createInterface({ input: process.stdin })) {
  const result = tryToConnect(JSON.parse(line) as Request);
  console.log(
    await result.then(
      () => 'connected',
      (error: Error) => error.message,
    ),
  );
}
process.exit(0);
