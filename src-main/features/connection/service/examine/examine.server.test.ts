import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { nkeys } from '@nats-io/transport-node';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { Login } from '#broker/cluster/login/index.ts';
import { ConfiguredServer, oldServerProgram } from '#broker/testing/index.ts';
import { dial, TcpTarget } from '#broker/testing/tcp.ts';
import { dial as connect } from '#platform/nats/dial.ts';
import { makeCertificate, type Certificate } from '../testing/certificates.ts';
import { makeOperator } from '../testing/operator.ts';
import { examine } from './examine.ts';

let dir = '';
beforeAll(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab-doctor-'))));
afterAll(() => rmSync(dir, { recursive: true }));

/** Tests one address of this machine. The result has the text of the problem, or of the last step that succeeded. */
async function look(address: string | number, login: Login = {}) {
  const { works, servers } = await examine([typeof address === 'number' ? `127.0.0.1:${address}` : address], login, {
    withinMs: 5_000,
  });
  const [{ problem, steps, server } = unseen()] = servers;
  const failed = steps.find(({ result }) => result === 'failed')?.step ?? null;
  const texts = Object.fromEntries(steps.map(({ step, text }) => [step, text]));
  return {
    works,
    code: problem?.code ?? null,
    message: problem?.message,
    help: problem?.help,
    failed,
    texts,
    server,
  };
}

function unseen(): never {
  throw new Error('no server was examined');
}

/** Writes a certificate and its key to files, and returns the `cert_file` and `key_file` options that name them. */
function filesOf(name: string, { cert, key }: Certificate): string {
  writeFileSync(join(dir, `${name}.pem`), cert);
  writeFileSync(join(dir, `${name}.key`), key);
  return `cert_file: ${JSON.stringify(join(dir, `${name}.pem`))}, key_file: ${JSON.stringify(join(dir, `${name}.key`))}`;
}

/** The ports that a server reports. */
async function portsOf(server: ConfiguredServer) {
  const varz = await (await fetch(`http://127.0.0.1:${server.monitorPort}/varz`)).json();
  const { cluster, leaf, websocket, mqtt } = varz as Record<string, { port: number; cluster_port: number }>;
  return {
    cluster: cluster?.cluster_port ?? 0,
    leaf: leaf?.port ?? 0,
    web: websocket?.port ?? 0,
    mqtt: mqtt?.port ?? 0,
  };
}

describe('logins', () => {
  const user = nkeys.createUser();
  const seed = new TextDecoder().decode(user.getSeed());

  test('user, password and NKey', async () => {
    await using server = await ConfiguredServer.start(
      `authorization { users: [{ user: anna, password: right }, { nkey: ${user.getPublicKey()} }] }`,
    );
    const port = server.clientPort;

    expect(await look(port, { user: 'anna', password: 'right' })).toMatchObject({
      works: true,
      texts: { encryption: 'The connection is not encrypted.', jetstream: 'JetStream has 0 streams and 0 consumers.' },
    });
    expect(await look(port, { seed })).toMatchObject({ works: true });
    expect(await look(port, { user: 'anna', password: 'wrong' })).toMatchObject({
      code: 'login-refused',
      failed: 'login',
    });
    expect(await look(port)).toMatchObject({ code: 'login-needed' });
  });

  test('token, on a server that knows no keys', async () => {
    await using server = await ConfiguredServer.start('authorization { token: right }');

    expect(await look(server.clientPort, { token: 'right' })).toMatchObject({ works: true });
    expect(await look(server.clientPort, { token: 'wrong' })).toMatchObject({ code: 'login-refused' });
    expect(await look(server.clientPort, { seed })).toMatchObject({ code: 'login-kind-refused' });
  });

  test('credentials of an operator', async () => {
    const operator = makeOperator();
    await using server = await ConfiguredServer.start(operator.config);
    const port = server.clientPort;
    const now = Math.floor(Date.now() / 1_000);

    expect(await look(port, operator.user())).toMatchObject({ works: true });
    expect(await look(port, operator.user({ exp: now - 86_400 }))).toMatchObject({
      code: 'credentials-expired',
      message: `These credentials expired on ${new Date((now - 86_400) * 1_000).toISOString().slice(0, 10)}.`,
    });
    expect(await look(port, operator.user({ nbf: now + 86_400 }))).toMatchObject({ code: 'credentials-too-early' });
    expect(await look(port, { ...operator.user(), seed })).toMatchObject({ code: 'credentials-mixed' });
    const other = makeOperator();
    expect(await look(port, other.user())).toMatchObject({
      code: 'login-refused',
      help: expect.stringContaining(other.account),
    });
  });
});

describe('encryption', () => {
  const authority = makeCertificate('Jetlab test authority');
  const right = makeCertificate('n1', { issuer: authority, hosts: ['127.0.0.1', 'localhost'] });
  const ca = authority.cert;

  test('a certificate that is right, by address and by name', async () => {
    await using server = await ConfiguredServer.start(`tls { ${filesOf('right', right)} }`);

    expect(await look(server.clientPort, { tls: { ca } })).toMatchObject({
      works: true,
      texts: { encryption: 'The connection is encrypted (TLSv1.3).' },
    });
    expect(await look(`localhost:${server.clientPort}`, { tls: { ca } })).toMatchObject({ works: true });
    expect(await look(server.clientPort)).toMatchObject({ code: 'certificate-untrusted', failed: 'certificate' });
    expect(await look(server.clientPort, { tls: { ca, handshakeFirst: true } })).toMatchObject({
      code: 'tls-first-unwanted',
    });
  });

  test('a list of names and addresses, of which one answers', async () => {
    const byAddress = makeCertificate('n1', { issuer: authority, hosts: ['127.0.0.1'] });
    await using server = await ConfiguredServer.start(`tls { ${filesOf('address', byAddress)} }`);
    await using closing = await TcpTarget.listen(0, ({ socket }) => socket.end());
    const address = `localhost:${closing.port},127.0.0.1:${server.clientPort}`;

    const connection = await connect([{ node: 'n1', address }], { tls: { ca } }, { timeout: 5_000 });

    expect(connection.getServer()).toBe(`127.0.0.1:${server.clientPort}`);
    await connection.close();
  });

  test.each([
    [
      'expired',
      makeCertificate('n1', { issuer: authority, hosts: ['127.0.0.1'], from: -9, to: -2 }),
      'certificate-expired',
    ],
    [
      'early',
      makeCertificate('n1', { issuer: authority, hosts: ['127.0.0.1'], from: 2, to: 9 }),
      'certificate-too-early',
    ],
    ['other', makeCertificate('n1', { issuer: authority, hosts: ['nats.example.com'] }), 'certificate-other-name'],
  ])('a certificate that is wrong: %s', async (name, certificate, code) => {
    await using server = await ConfiguredServer.start(`tls { ${filesOf(name, certificate)} }`);

    const found = await look(server.clientPort, { tls: { ca } });

    expect(found).toMatchObject({ works: false, code, failed: 'certificate' });
    if (name === 'other') expect(found.help).toBe('Use nats.example.com in the address.');
  });

  test('a server that wants a certificate from the client', async () => {
    const mine = makeCertificate('anna', { issuer: authority });
    const old = makeCertificate('anna', { issuer: authority, from: -9, to: -2 });
    const foreign = makeCertificate('anna', { issuer: makeCertificate('Somebody else') });
    writeFileSync(join(dir, 'ca.pem'), ca);
    await using server = await ConfiguredServer.start(
      `tls { ${filesOf('mutual', right)}, ca_file: ${JSON.stringify(join(dir, 'ca.pem'))}, verify: true }`,
    );
    const withOwn = ({ cert, key }: Pick<Certificate, 'cert' | 'key'>) =>
      look(server.clientPort, { tls: { ca, cert, key } });

    expect(await withOwn(mine)).toMatchObject({ works: true });
    expect(await look(server.clientPort, { tls: { ca } })).toMatchObject({ code: 'own-certificate-needed' });
    expect(await withOwn(old)).toMatchObject({
      code: 'own-certificate-refused',
      message: expect.stringContaining('expired'),
    });
    expect(await withOwn(foreign)).toMatchObject({ code: 'own-certificate-refused' });
    expect(await withOwn({ cert: mine.cert, key: old.key })).toMatchObject({ code: 'own-certificate-mismatch' });
  });

  test('a server that wants TLS first', async () => {
    await using server = await ConfiguredServer.start(`tls { ${filesOf('first', right)}, handshake_first: true }`);

    expect(await look(server.clientPort, { tls: { ca, handshakeFirst: true } })).toMatchObject({ works: true });
    expect(await look(server.clientPort, { tls: { ca } })).toMatchObject({
      code: 'tls-first-needed',
      failed: 'protocol',
    });
  });

  test('WebSocket, clear and encrypted', async () => {
    await using clear = await ConfiguredServer.start('websocket { listen: "127.0.0.1:-1", no_tls: true }');
    await using secure = await ConfiguredServer.start(
      `websocket { listen: "127.0.0.1:-1", tls { ${filesOf('web', right)} } }`,
    );
    const [{ web }, { web: webSecure }] = [await portsOf(clear), await portsOf(secure)];

    expect(await look(`ws://127.0.0.1:${web}`)).toMatchObject({ works: true });
    expect(await look(`wss://127.0.0.1:${webSecure}`, { tls: { ca } })).toMatchObject({ works: true });
    expect(await look(web)).toMatchObject({
      code: 'port-websocket',
      help: `Write the address as ws://127.0.0.1:${web}.`,
    });
    expect(await look(`ws://127.0.0.1:${webSecure}`)).toMatchObject({
      code: 'port-websocket',
      help: expect.stringContaining('wss://'),
    });
    expect(await look(`wss://127.0.0.1:${web}`)).toMatchObject({ code: 'tls-not-offered' });
    expect(await look(`ws://127.0.0.1:${clear.clientPort}`)).toMatchObject({ code: 'port-not-websocket' });
  });

  test('never shows the login to a server whose certificate could not be checked', async () => {
    let observed = '';
    const server = createServer({ cert: right.cert, key: right.key }, (socket) => {
      socket.on('data', (data) => (observed += data.toString())).on('error', () => undefined);
      socket.write('INFO {"version":"2.15.1","auth_required":true}\r\n');
    });
    await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
    const { port } = server.address() as { port: number };

    const found = await look(port, { user: 'anna', password: 's3cret', tls: { handshakeFirst: true } });
    await new Promise((done) => server.close(done));

    expect(found).toMatchObject({ code: 'certificate-untrusted' });
    expect(observed).toBe('');
  });

  test('never shows the login in clear text if the person asked for TLS', async () => {
    await using server = await TcpTarget.listen(0, ({ socket }) => {
      socket.write('INFO {"version":"2.15.1","auth_required":true}\r\n');
    });

    const found = await look(server.port, { user: 'anna', password: 's3cret', tls: {} });

    expect(found).toMatchObject({ code: 'tls-not-offered', failed: 'encryption' });
    for (const peer of server.peers) expect([await peer.waitForEnding(), peer.text()]).toEqual(['end of stream', '']);
  });
});

describe('another port than the one for clients', () => {
  test('ports of the same server', async () => {
    await using server = await ConfiguredServer.start(`
      server_name: n1
      cluster { name: C, listen: "127.0.0.1:-1" }
      leafnodes { listen: "127.0.0.1:-1" }
      jetstream: disabled`);
    const { cluster, leaf } = await portsOf(server);
    const way = { help: `Connect to the client port, which is ${server.clientPort}.` };

    expect(await look(server.monitorPort)).toMatchObject({ code: 'port-monitoring', ...way });
    expect(await look(cluster)).toMatchObject({ code: 'port-for-servers', ...way });
    expect(await look(leaf)).toMatchObject({ code: 'port-for-servers' });
  });

  test('MQTT', async () => {
    await using server = await ConfiguredServer.start('server_name: n1\nmqtt { listen: "127.0.0.1:-1" }');

    expect(await look((await portsOf(server)).mqtt)).toMatchObject({ code: 'port-mqtt' });
  });

  test('another program, one that is silent, one that hangs up, and none', async () => {
    await using ssh = await TcpTarget.listen(0, ({ socket }) => socket.write('SSH-2.0-OpenSSH_9.9\r\n'));
    await using silent = await TcpTarget.listen();
    await using closing = await TcpTarget.listen(0, ({ socket }) => socket.end());
    // The test needs a port on which nothing listens. The local port of a client socket is one, and no other program
    // can take it while the socket is open.
    using client = await dial(silent.port);

    expect(await look(ssh.port)).toMatchObject({ code: 'port-not-nats', message: expect.stringContaining('“SSH-2.0') });
    expect(await look(silent.port)).toMatchObject({ code: 'port-not-nats', failed: 'protocol' });
    expect(await look(closing.port)).toMatchObject({ code: 'host-hung-up' });
    expect(await look(client.socket.localPort ?? 0)).toMatchObject({ code: 'port-refused', failed: 'port' });
  });
});

describe('names', () => {
  test.each([
    ['ENOTFOUND', 'host-unknown'],
    ['EAI_AGAIN', 'name-lookup-failed'],
  ])('%s', async (code, expected) => {
    const lookUp = () => Promise.reject(Object.assign(new Error(code), { code }));

    const { servers } = await examine(['nats.example:4222'], {}, { withinMs: 1_000, lookUp });

    expect(servers[0]).toMatchObject({
      problem: { code: expected },
      steps: [{ step: 'name', result: 'failed' }, { result: 'skipped' }, {}, {}, {}, {}, {}, {}],
    });
  });

  test('a name server that says nothing', async () => {
    const lookUp = () => new Promise<never>(() => undefined);

    const { servers } = await examine(['nats.example:4222'], {}, { withinMs: 100, lookUp });

    expect(servers[0]?.problem?.code).toBe('name-lookup-failed');
  });
});

describe('JetStream', () => {
  test('missing on the server, and behind a leaf node', async () => {
    await using hub = await ConfiguredServer.start(
      'server_name: hub\nleafnodes { listen: "127.0.0.1:-1" }\njetstream { domain: hub }',
    );
    const { leaf } = await portsOf(hub);
    await using edge = await ConfiguredServer.start(
      `server_name: edge\njetstream: disabled\nleafnodes { remotes: [{ url: "nats-leaf://127.0.0.1:${leaf}" }] }`,
    );

    const wrong = await look(edge.clientPort, { apiPrefix: '$JS.elsewhere.API' });
    const domain = await vi.waitUntil(async () => {
      const found = await look(edge.clientPort, { apiPrefix: '$JS.hub.API' });
      return found.works && found;
    }, 20_000);

    expect(wrong).toMatchObject({ code: 'jetstream-missing', failed: 'jetstream' });
    expect(domain).toMatchObject({ server: { name: 'edge' } });
  });

  test('not for this account, and permissions that are missing', async () => {
    await using server = await ConfiguredServer.start(`
      accounts {
        WITHOUT { users: [{ user: without, password: p }] }
        WITH { jetstream: enabled, users: [
          { user: reader, password: p, permissions: { publish: { deny: "$JS.API.STREAM.CREATE.>" } } }
          { user: narrow, password: p, permissions: { publish: { allow: "$JS.API.INFO" } } }
          { user: inbox, password: p, permissions: { subscribe: { allow: "_INBOX_anna.>" } } }
        ] }
      }`);
    const as = (user: string, more: Login = {}) => look(server.clientPort, { user, password: 'p', ...more });

    expect(await as('without')).toMatchObject({ code: 'jetstream-not-for-account' });
    expect(await as('reader')).toMatchObject({
      works: true,
      texts: { permissions: 'The login may list streams, but not create them.' },
    });
    expect(await as('narrow')).toMatchObject({
      code: 'not-permitted',
      failed: 'permissions',
      message: 'The login may not publish to $JS.API.STREAM.NAMES.',
    });
    expect(await as('inbox')).toMatchObject({ code: 'inbox-denied', failed: 'permissions' });
    expect(await as('inbox', { inboxPrefix: '_INBOX_anna' })).toMatchObject({ works: true });
  });
});

test('each address is tested by itself, and all connections end', async () => {
  await using server = await ConfiguredServer.start('');
  await using ssh = await TcpTarget.listen(0, ({ socket }) => socket.write('SSH-2.0-OpenSSH_9.9\r\n'));

  const { works, servers } = await examine(
    [`127.0.0.1:${ssh.port}`, `127.0.0.1:${server.clientPort}`],
    {},
    { withinMs: 5_000 },
  );

  expect(works).toBe(true);
  expect(servers.map(({ problem }) => problem?.code)).toEqual(['port-not-nats', undefined]);
  await vi.waitFor(async () => {
    const connz = await (await fetch(`http://127.0.0.1:${server.monitorPort}/connz`)).json();
    expect(connz).toMatchObject({ num_connections: 0 });
  }, 10_000);
});

test('a server of release 2.10', async (t) => {
  const old = await oldServerProgram();
  if ('absent' in old) return t.skip(old.absent);
  vi.stubEnv('JETLAB_NATS_SERVER', old.path);
  await using server = await ConfiguredServer.start(
    'cluster { name: C, listen: "127.0.0.1:-1" }\nserver_name: n1\njetstream: disabled',
  );
  await using alone = await ConfiguredServer.start('authorization { user: anna, password: right }');
  vi.unstubAllEnvs();

  expect(await look(alone.clientPort, { user: 'anna', password: 'right' })).toMatchObject({
    works: true,
    server: { version: expect.stringMatching(/^2\.10\./) },
  });
  expect(await look(alone.clientPort, { user: 'anna', password: 'wrong' })).toMatchObject({ code: 'login-refused' });
  expect(await look(server.clientPort)).toMatchObject({ code: 'jetstream-missing' });
  expect(await look((await portsOf(server)).cluster)).toMatchObject({ code: 'port-for-servers' });
});
