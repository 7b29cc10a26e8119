import { execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Access } from '#broker/cluster/access/model/access.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Request } from './container.ts';

/*
 * This script runs a lab in its own network namespace, and a client (container.ts) in a second one. A veth pair joins
 * the namespaces, as it joins a container to its host. The script prints its results as JSON for
 * network.server.test.ts, which runs it.
 */
const HOST = '10.77.0.1';

const container = spawn('unshare', ['-n', process.execPath, join(import.meta.dirname, 'container.ts')], {
  stdio: ['pipe', 'pipe', 'inherit'],
});
const lines = createInterface({ input: container.stdout })[Symbol.asyncIterator]();
const nextLine = async (): Promise<unknown> => (await lines.next()).value;
await nextLine();
const shell = (script: string) => execFileSync('sh', ['-ec', script]);
shell(`ip link set lo up
  ip link add host type veth peer name guest netns ${container.pid}
  ip addr add ${HOST}/24 dev host; ip link set host up
  nsenter --target ${container.pid} --net sh -ec 'ip link set lo up; ip addr add 10.77.0.2/24 dev guest; ip link set guest up'`);

function fromContainer(request: Request): Promise<unknown> {
  container.stdin.write(`${JSON.stringify(request)}\n`);
  return nextLine();
}

/** The ports of this namespace that listen on an address other than 127.0.0.1. */
function exposedPorts(): number[] {
  const sockets = readFileSync('/proc/net/tcp', 'utf8').matchAll(/^ *\d+: (\w+):(\w+) \S+ 0A /gm);
  return [...sockets]
    .flatMap(([, host, port = '']) => (host === '0100007F' ? [] : parseInt(port, 16)))
    .toSorted((a, b) => a - b);
}

const lab = await TestCore.ready({ firstPort: 4222, elections: 'quick' });
const [snapshot, state, programs] = [
  lab.topic('lab.snapshot', null),
  lab.topic('listener.state', null),
  lab.topic('program.list', null),
];
const url = `nats://${HOST}:4222`;
const seen: Record<string, unknown> = { beforeOpening: await fromContainer({ url }) };

const users = [{ name: 'ann', password: 's3cret' }, { name: 'bob' }];
await lab.call('listener.write', {
  websocket: { origins: ['localhost'] },
  mqtt: true,
  network: { address: '0.0.0.0' },
});
await lab.call('access.write', Access.parse({ mode: 'open', encryption: 'none', accounts: [{ name: 'LAB', users }] }));
const { user, password } = await lab.call('listener.login', { name: 'network', user: null });
const right = { user: user ?? '', pass: password ?? '' };
seen['notice'] = snapshot.value.notices.find(({ id }) => id === 'network')?.text;
const { findings } = await lab.call('health.audit', null);
seen['audit'] = findings.find(({ code }) => code === 'JETLAB_LAB_LISTENERS')?.cause;
const withTls = Access.parse({ mode: 'open', encryption: 'tls', accounts: [{ name: 'LAB', users }] });
seen['tls'] = await lab.call('access.write', withTls).catch((error: Error) => error.message);
seen['exposedPorts'] = exposedPorts();
seen['logins'] = {
  none: await fromContainer({ url }),
  lab: await fromContainer({ url, user: 'lab', pass: 'lab' }),
  defaultPassword: await fromContainer({ url, user: 'bob', pass: 'bob' }),
  wrongPassword: await fromContainer({ url, user: right.user, pass: 'wrong' }),
  ownPassword: await fromContainer({ url, user: 'ann', pass: 's3cret' }),
};
seen['loopbackWithoutLogin'] = (await lab.connect()).info?.server_name;

await fromContainer({ url, ...right, stays: true });
const { name, nodes, notWatched } = await until('the program', () =>
  programs.value?.find((program) => program.nodes.length > 0 && program.name === 'in-container'),
);
seen['listed'] = { name, nodes, notWatched };
await lab.call('node.kill', { node: 'n1' });
await nextLine();
seen['afterKill'] = await nextLine();
await lab.call('node.start', { node: 'n1' });
await lab.waitForLab('all nodes', ({ phase }) => phase === 'ready');

// Try MQTT and WebSocket last, because after `wsconnect` the NATS client makes every new connection by WebSocket.
for (const [protocol, other] of Object.entries({
  mqtt: `mqtt://${HOST}:16223`,
  mqttInBrowser: `ws://${HOST}:14223/mqtt`,
  websocket: `ws://${HOST}:14223`,
}))
  seen[protocol] = { none: await fromContainer({ url: other }), right: await fromContainer({ url: other, ...right }) };

await lab.call('listener.write', { network: null });
seen['afterClosing'] = {
  connection: await nextLine(),
  exposedPorts: exposedPorts(),
  notices: snapshot.value.notices,
  again: await fromContainer({ url, ...right }),
};

await lab.call('listener.write', { network: { address: HOST } });
await lab.call('lab.stop', null);
shell('ip link delete host');
await lab.call('lab.start', null);
const { phase } = await lab.waitForLab('the start', (now) => now.phase === 'ready');
seen['withoutTheAddress'] = { phase, openOn: state.value.openOn, problems: state.value.problems };

console.log(`SEEN ${JSON.stringify(seen)}`);
container.stdin.end();
await lab[Symbol.asyncDispose]();
