import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { promisify } from 'node:util';
import { jetstreamManager } from '@nats-io/jetstream';
import mqtt from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { Access } from '#broker/cluster/access/model/access.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { listenerHelp } from '../model/help.ts';
import { urlsOf } from '../model/state.ts';

const lab = forAllTests(async () =>
  TestCore.ready({ firstPort: await findFirstPortForListeners(), elections: 'quick' }),
);
const state = () => lab.topic('listener.state', null).value;

/** Runs the MQTT sample code exactly as Jetlab shows it to users, and returns its output. */
async function runMqttSample(): Promise<string> {
  const login = await lab.call('listener.login', { name: 'mqtt', user: null });
  const { code } = listenerHelp(state(), 'mqtt', login).sample;
  const options = { env: { ...process.env, NATS_PASSWORD: login.password ?? '' }, timeout: 120_000 };
  return (await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', code], options)).stdout;
}

/**
 * Opens a WebSocket as a page of this origin would. Returns the first response: the server's INFO, or the error with
 * the HTTP status of the refusal.
 */
function greeting(url: string, origin: string): Promise<string> {
  const socket = new WebSocket(url, { origin });
  return new Promise<string>((resolve) => {
    socket.once('message', (data: Buffer) => resolve(data.toString()));
    socket.on('error', (error) => resolve(error.message));
  }).finally(() => socket.terminate());
}

test('a listener whose port is in use is refused before any node restarts', async () => {
  const holder = createServer().listen(lab.firstPort + 13_001, '127.0.0.1');
  await once(holder, 'listening');
  onTestFinished(() => void holder.close());

  await expect(lab.call('listener.write', { mqtt: true })).rejects.toMatchObject({ code: 'listener-port-in-use' });

  expect(state().mqtt).toBe(false);
});

test('only pages of the allowed origins connect, also at the servers’ own ports', async () => {
  const { how } = await lab.call('listener.write', { websocket: { origins: ['localhost'] }, mqtt: true });
  const [url = ''] = urlsOf(state(), 'websocket');

  expect(how).toBe('restarted');
  expect(await greeting(url, 'http://localhost:5173')).toMatch(/^INFO /);
  expect(await greeting(url, 'https://example.com')).toContain('403');
  expect(await greeting(`ws://127.0.0.1:${lab.firstPort + 11_000}`, 'https://example.com')).toContain('403');
  await until('the refusal', () => state().refusals[0]?.reason.includes('https://example.com is not allowed'));

  expect((await lab.call('listener.write', { websocket: { origins: ['https://example.com'] } })).how).toBe('reloaded');
  expect(await greeting(url, 'https://example.com')).toMatch(/^INFO /);
  expect(await greeting(url, 'http://localhost:5173')).toContain('403');
  await expect(lab.call('lab.writeOwnConfig', { text: '\nmqtt { port: 188{node} }' })).rejects.toThrow(
    /Line 2.*sets mqtt itself/,
  );
});

test('limits that break MQTT are named when they are set, and beside the listener', async () => {
  const cases = [
    [{ max_streams: 4 }, 'Raise max_streams to 5'],
    [{ max_consumers: 2 }, 'Raise max_consumers to 3'],
    [{ max_ack_pending: 1_023 }, 'Raise max_ack_pending to 1024'],
    [{ max_storage: 0 }, 'max_storage leaves no room'],
    [{ max_bytes_required: true }, 'under max_bytes_required'],
  ] as const;
  for (const [values, text] of cases) {
    const { remarks } = await lab.call('limits.write', { values, origin: { from: 'hand' } });

    expect(remarks).toEqual([expect.stringContaining(text)]);
    expect((await lab.call('listener.problems', null)).mqtt).toEqual(remarks);
  }
});

test('MQTT works on each node under the lowest limits that get no warning', async () => {
  const values = { max_streams: 5, max_consumers: 3, max_ack_pending: 1_024 };
  expect((await lab.call('limits.write', { values, origin: { from: 'hand' } })).remarks).toEqual([]);

  for (const url of urlsOf(state(), 'mqtt')) {
    const device = await until(url, () => mqtt.connectAsync(url, { reconnectPeriod: 0 }, false).catch(() => null));
    expect(await device.subscribeAsync('a', { qos: 1 })).toMatchObject([{ qos: 1 }]);
    await device.endAsync();
  }
  await lab.call('limits.write', { values: {}, origin: { from: 'hand' } });
});

test('the MQTT sample runs, and its streams have three replicas', async () => {
  expect(await runMqttSample()).toBe('received orders/created: {"id":1}\n');

  const streams = await (await jetstreamManager(await lab.connect())).streams.list().next();
  expect(streams.map(({ config }) => [config.name.slice(0, 6), config.num_replicas])).toEqual(
    Array.from({ length: 5 }, () => ['$MQTT_', 3]),
  );
});

test('an MQTT client is listed, is cut with its link, and keeps its session over a killed node', async () => {
  const programs = lab.topic('program.list', null);
  const servers = state().ports.mqtt.map((port) => ({ host: '127.0.0.1', port }));
  const options = { servers, protocolVersion: 4, reconnectPeriod: 200, reconnectOnConnackError: true } as const;
  const device = mqtt.connect({ ...options, clientId: 'thermometer', clean: false, resubscribe: false });
  onTestFinished(() => device.endAsync(true));
  const topics: string[] = [];
  device.on('message', (topic) => topics.push(topic)).on('error', () => undefined);
  await until('the connection', () => device.connected);
  await device.subscribeAsync('rooms/+', { qos: 1 });
  const isOn = (node: string) =>
    programs.value?.some(({ name, nodes }) => name === 'thermometer' && nodes.join() === node);

  await until('the client on n1', () => isOn('n1'));
  expect(programs.value.find(({ name }) => name === 'thermometer')?.notWatched).toContain('MQTT');

  const link = { client: { by: 'node', node: 'n1' } } as const;
  await lab.call('fault.inject', { recipe: { kind: 'link.cut', link } });
  await until('the client on n2', () => isOn('n2') && device.connected);

  await lab.call('node.kill', { node: 'n2' });
  await until('the client on n3', () => isOn('n3') && device.connected);
  await device.publishAsync('rooms/kitchen', '21', { qos: 1 });
  await until('its own message, by the subscription of its session', () => topics.includes('rooms/kitchen'));
});

test('the listeners are open again after a restart in operator mode, with a bearer JWT', async () => {
  await lab.call('lab.reset', { confirm: 'reset' });
  await lab.call('access.write', Access.parse({ mode: 'operator', encryption: 'tls', accounts: [{ name: 'LAB' }] }));

  expect(await runMqttSample()).toContain('received orders/created');
  await expect(lab.call('listener.write', { network: { address: '0.0.0.0' } })).rejects.toMatchObject({
    code: 'network-with-tls',
  });
});
