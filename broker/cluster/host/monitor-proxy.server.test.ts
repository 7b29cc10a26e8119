import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { readRunFile } from './run-file.ts';

let lab: TestCluster;
beforeAll(async () => void (lab = await startTestCluster({ servers: 1 })));
afterAll(() => lab[Symbol.asyncDispose]());

async function ask(path: string, headers: Record<string, string> = {}, port = lab.ports('n1').monitor) {
  const call = get({ host: '127.0.0.1', port, path, headers, agent: false });
  const [answer] = (await once(call, 'response')) as [IncomingMessage];
  return { status: answer.statusCode, headers: answer.headers, body: await text(answer) };
}

test.each<[string, string, Record<string, string>]>([
  ['a fetch', '/jsz?streams=1&config=1', { origin: 'https://page.example' }],
  ['a fetch from another port of this computer', '/connz', { origin: 'http://localhost:3000' }],
  ['a sandboxed frame', '/varz', { origin: 'null' }],
  ['DNS rebinding', '/varz', { host: 'page.example:8222' }],
  ['a host that only begins like a local one', '/varz', { host: '127.0.0.1.page.example' }],
  ['a script tag', '/varz', { 'sec-fetch-site': 'cross-site' }],
  ['a script tag in an old browser', '/varz', { referer: 'https://page.example/' }],
  ['JSONP', '/varz?callback=steal', {}],
  ['JSONP with an escaped name', '/connz?subs=1&%63allback=steal', {}],
])('the monitor port refuses %s', async (_, path, headers) => {
  const { status, body } = await ask(path, headers);

  expect(status).toBe(403);
  expect(body).not.toContain('server_id');
});

test.each<[string, Record<string, string>]>([
  ['curl', {}],
  ['a tunnel', { host: 'localhost:9999' }],
  ['an exporter in a container', { host: 'host.docker.internal:8222' }],
  ['an address typed into a browser', { 'sec-fetch-site': 'none' }],
])('the monitor port answers %s as a bare server does, but allows no origin', async (_, headers) => {
  const answer = await ask('/varz', headers);

  const varz = { server_name: 'n1', http_port: lab.ports('n1').monitor, http_base_path: '' };
  expect(JSON.parse(answer.body)).toMatchObject(varz);
  expect(answer.headers['access-control-allow-origin']).toBeUndefined();
});

test('the links of the first page and redirects lead to the same port', async () => {
  expect((await ask('/')).body).toMatch(/href=["']?\.?\/varz/);
  expect((await ask('//varz')).headers.location).toBe('/varz');
});

test("the server's own monitor port has nothing at the known paths", async () => {
  const port = await until('the run file has the port', () => {
    const read = readRunFile(lab.runFile);
    return read.at === 'found' && read.run.servers[0]?.serverId && read.run.servers[0].monitorPort;
  });

  expect(port).not.toBe(lab.ports('n1').monitor);
  for (const path of ['/', '/varz', '/jsz', '/../varz'])
    expect((await ask(path, {}, Number(port))).body).not.toMatch(/server_id|[\da-f]{32}/);
});

test('a killed node refuses connections, and answers again after a start, also if it logs to syslog', async () => {
  await lab.cluster.killNode('n1', null);
  await expect(ask('/varz')).rejects.toMatchObject({ code: 'ECONNREFUSED' });

  await using syslog = createSocket('udp4').bind(0, '127.0.0.1');
  await once(syslog, 'listening');
  await lab.cluster.rewrite({ additions: `remote_syslog: "udp://127.0.0.1:${syslog.address().port}"` });
  await lab.cluster.startNode('n1', null);

  expect((await ask('/varz')).status).toBe(200);
});
