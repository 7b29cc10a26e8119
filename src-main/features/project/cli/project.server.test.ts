import { once } from 'node:events';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { ServiceView } from '../model/micro/service.ts';
import type { RequestOutcome } from '../model/request/outcome.ts';
import { RequestHistory } from '../service/request/request-history.ts';
import { cloneShop, ENTRY, EXAMPLE } from './testing/shop.ts';

const cloned = await cloneShop();
const { home, shop, start, jetlab, jetlabIn } = cloned;
afterAll(() => cloned[Symbol.asyncDispose]());

/** The URLs of the shop's lab, separated by commas. */
let urls = '';

const LEADER_DIES = `name: The leader dies
hypothesis: The cluster is whole again afterwards.
stream: { name: EXP_SHOP, subjects: [exp.shop], num_replicas: 3 }
publishers: [{ name: probe, subjects: [exp.shop], rate: 20, window: 1 }]
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: kill, fault: { kind: node.kill, aim: { by: leader, group: stream/EXP_SHOP } } }
  - { do: pause, for: { from: 2s, to: 2s } }
  - { do: heal, id: kill }
  - { do: wait, for: whole, within: 60s }
`;

/** Occupies a port in the range that a project can ask for. */
async function takenPort(): Promise<Server> {
  for (let port = 2_100; ; port += 10) {
    const server = createServer().listen(port, '127.0.0.1');
    const isOurs = await once(server, 'listening').then(Boolean, () => false);
    if (isOurs) return server;
  }
}

test('somebody who gets the folder of a project has its lab, its requests and its mocks', async () => {
  const up = await jetlab('up', '--detach');
  expect(up).toMatchObject({ code: 0 });
  expect(up.out).toContain(
    'Made the stream ORDERS, the consumer ORDERS/worker, the bucket settings, 1 key of settings, the first message.',
  );
  // Poll `jetlab streams`, because its message counts can be slightly out of date.
  const hasOne = async () => /ORDERS +orders\.\*\.created +1 /.test((await jetlab('streams')).out);
  await until('the first message is in the list', hasOne, { everyMs: 500 });

  urls = [...new Set(up.out.match(/nats:\/\/[\d.:]+/g))].join();
  const mock = start([ENTRY, 'mock']);
  await until('the mock answers', () => mock.output.out.includes('Payments answers'), {
    lastSeen: () => mock.output.err,
  });
  // Run the example's programs from this repository, not from the test's clone of the example, so that they find the
  // installed npm packages.
  const programs = ['orders.mjs', 'worker.mjs'].map((name) => start([join(EXAMPLE, name)], { NATS_URL: urls }));
  await until('the order service listens', async () => (await jetlab('request', 'run')).code === 0, { everyMs: 500 });

  const sent = await jetlab('request', 'run', '--env', 'local', '--junit', 'report.xml', '--json');
  expect(sent).toMatchObject({ code: 0 });
  const { outcome } = JSON.parse(sent.out) as { outcome: RequestOutcome };
  expect(outcome.steps[0]?.checks.map(({ text }) => text)).toHaveLength(6);
  expect(await readFile(join(shop, 'report.xml'), 'utf8')).toContain('tests="1" failures="0"');

  const services = await jetlab('services', '--json');
  expect(JSON.parse(services.out) as ServiceView[]).toMatchObject([
    { name: 'payments', instances: [{ version: '1.0.0' }] },
  ]);

  await writeFile(join(shop, 'leader-dies.yaml'), LEADER_DIES);
  const ofWorker = 'expect: { consumers: [{ stream: ORDERS, consumer: worker, gets: 0 }], eventually: 1ms }';
  await writeFile(join(shop, 'worker.yaml'), `jetlab: request\nsubject: notes\nhow: core\n${ofWorker}\n`);
  const during = await jetlab('request', 'run', 'requests', 'worker.yaml', '--during', 'leader-dies.yaml', '--json');
  const { verdict, streams, consumers, requests } = JSON.parse(during.out) as {
    verdict: object | null;
    streams: object[];
    consumers: object[];
    requests: { file: string; outcome: RequestOutcome }[];
  };
  // No order can be stored during the election, and the run reports that.
  expect(during.code).toBe(1);
  expect(verdict).not.toBeNull();
  expect(streams).toContainEqual(expect.objectContaining({ name: 'ORDERS', isHit: true }));
  expect(consumers).toMatchObject([{ name: 'ORDERS/worker', isHit: true }]);
  expect(
    new Set(requests.filter(({ file }) => file !== 'worker.yaml').map((request) => request.outcome.isMet)),
  ).toEqual(new Set([true, false]));
  await until('the shop works again', async () => (await jetlab('request', 'run')).code === 0, { everyMs: 500 });

  for (const { child } of programs) child.kill();
  mock.child.kill('SIGINT');
  expect(await mock.ended).toMatchObject({ code: 130 });
  expect(mock.output.out).toContain('payments.charge  answered');
  expect(JSON.parse((await jetlab('services', '--json')).out)).toMatchObject([{ instances: [{ isGone: true }] }]);
});

test('a body that does not fit the schema of the design is named', async () => {
  await writeFile(
    join(shop, 'schema.yaml'),
    'jetlab: request\nsubject: orders.create\nhow: core\nbody: { total: x }\n',
  );

  expect((await jetlab('request', 'run', 'schema.yaml')).out).toContain(
    'The body does not fit its schema in the design shop: customer is missing; total must be a number. Jetlab sent the message anyway',
  );
  expect((await jetlab('kv', 'put', 'settings', 'paid.1', '"yes"')).err).toBe(
    'The payload does not fit its schema in schemas/paid.json: it must be a boolean.\n',
  );
});

test('check-traffic counts what does not fit, by subject and field', async () => {
  const check = start([ENTRY, 'design', 'check-traffic', '--for', '5m']);
  await until('it listens', () => check.output.err.includes('Listening'), { lastSeen: () => check.output.err });

  const wrong = await jetlab('pub', 'payments.charge', '{"id":"{{uuid}}","total":"{{n}}"}', '--core', '--count', '3');
  await jetlab('pub', 'payments.charge', '{"id":"{{uuid}}","total":{{n}}}', '--core');
  check.child.kill('SIGINT');
  const { code, out } = await check.ended;

  expect(wrong.err).toContain('The payload does not fit its schema in the design shop: total must be a number.');
  expect(code).toBe(10);
  expect(out).toMatch(/payments\.charge +4 +3 +0 +the design shop/);
  expect(out).toContain('3 × total must be a number');
});

test('a killed run has saved the results of the files that it has finished', async () => {
  await mkdir(join(shop, 'requests/killed'));
  await writeFile(join(shop, 'requests/killed/1.yaml'), 'jetlab: request\nsubject: first\nhow: core\n');
  const endless = 'expect: { keys: [{ bucket: settings, key: never, exists: false }], eventually: 1m }';
  await writeFile(join(shop, 'requests/killed/2.yaml'), `jetlab: request\nsubject: second\nhow: core\n${endless}\n`);
  const run = start([ENTRY, 'request', 'run', 'requests/killed']);

  await until('the first has run', () => run.output.out.includes('1.yaml'), { lastSeen: () => run.output.err });
  run.child.kill('SIGKILL');
  await run.ended;
  await rm(join(shop, 'requests/killed'), { recursive: true });

  const [workspace = ''] = /(?<=^workspace +)\S.*/m.exec((await jetlab('status')).out) ?? [];
  expect(new RequestHistory(workspace).of('killed/1.yaml')).toHaveLength(1);
});

test('a --var without a value is a usage error', async () => {
  expect(await jetlab('request', 'run', '--var', 'customer')).toMatchObject({
    code: 2,
    err: expect.stringContaining('Write a name and a value'),
  });
});

test('a request of 5 MB is refused with the way out, and so is such a body', async () => {
  const large = 'x'.repeat(5_000_000);
  await writeFile(join(shop, 'large.yaml'), `jetlab: request\nsubject: a\nbody: ${large}\n`);
  await writeFile(join(shop, 'large.txt'), large);
  await writeFile(join(shop, 'beside.yaml'), 'jetlab: request\nsubject: a\nhow: core\nbodyFile: large.txt\n');

  expect((await jetlab('request', 'run', 'large.yaml')).err).toMatch(
    /large\.yaml has 5.* MB, and a request can have 200 kB[^]*bodyFile/,
  );
  expect((await jetlab('request', 'run', 'beside.yaml')).out).toMatch(/Jetlab cannot send the message: .*max_payload/);
  await writeFile(join(shop, 'large.txt'), large.slice(0, 900_000));
  expect(await jetlab('request', 'run', 'beside.yaml')).toMatchObject({ code: 0 });
});

test('a request that is not as expected ends with 1 and says why', async () => {
  await writeFile(
    join(shop, 'wrong.yaml'),
    'jetlab: request\nsubject: orders.x.created\nbody: { total: 1 }\nexpect:\n  stored: [{ stream: ORDERS, subject: orders.x.created, body: { total: 2 } }]\n  eventually: 10ms\n',
  );

  const { code, out } = await jetlab('request', 'run', 'wrong.yaml');

  expect(code).toBe(1);
  expect(out).toContain('total: expected 2, got 1');
});

test('a variable of --var that no request uses is named', async () => {
  await writeFile(join(shop, 'var.yaml'), 'jetlab: request\nsubject: notes\nhow: core\nbody: "{{note}}"\n');

  const { err } = await jetlab('request', 'run', 'var.yaml', '--var', 'note=a', '--var', 'nte=b');

  expect(err.match(/No request uses the variable \w+/g)).toEqual(['No request uses the variable nte']);
});

test('a file with a mistake replaces an earlier JUnit report by an error', async () => {
  await writeFile(join(shop, 'typo.yaml'), 'jetlab: request\nsubject: a\nexpct: { stream: A }\n');
  await writeFile(join(shop, 'earlier.xml'), '<testsuites tests="1" failures="0"/>');

  expect(await jetlab('request', 'run', 'typo.yaml', '--junit', 'earlier.xml')).toMatchObject({ code: 1 });
  expect(await readFile(join(shop, 'earlier.xml'), 'utf8')).toMatch(/errors="1"[^]*<error message="typo\.yaml.*expct/);
});

test('a forgotten name of the report does not make a request file the report', async () => {
  const text = 'jetlab: request\nsubject: notes\nhow: core\n';
  await writeFile(join(shop, 'first.yaml'), text);

  const { code, err } = await jetlab('request', 'run', '--junit', 'first.yaml');

  expect([code, err]).toEqual([1, expect.stringContaining('first.yaml exists, and is not a report')]);
  expect(await readFile(join(shop, 'first.yaml'), 'utf8')).toBe(text);
});

test('a JUnit report skips a step that is not checked, and has the warnings', async () => {
  await mkdir(join(shop, 'open'));
  await writeFile(join(shop, 'open/a.yaml'), 'jetlab: request\nsubject: notes\nhow: core\nowner: me\n');
  await writeFile(join(shop, 'open/b.yaml'), 'subject: notes\n');

  const { code, out } = await jetlab('request', 'run', 'open', '--junit', 'open.xml');

  const report = await readFile(join(shop, 'open.xml'), 'utf8');
  expect([code, out]).toEqual([0, expect.stringContaining('1 of 1 request not fully checked.')]);
  expect(report).toMatch(/skipped="1"[^]*<skipped message="Not checked: Whether anybody got/);
  expect(report).toMatch(/<system-err>.*b\.yaml is not sent.*\n.*a\.yaml:4:8 .*owner/);
});

test('a run that is killed leaves its results so far in place of an earlier JUnit report', async () => {
  const expected = 'expect: { keys: [{ bucket: settings, key: never }], eventually: 1m }';
  await writeFile(join(shop, 'quick.yaml'), 'jetlab: request\nsubject: notes\nhow: core\n');
  await writeFile(join(shop, 'slow.yaml'), `jetlab: request\nsubject: notes\nhow: core\n${expected}\n`);
  await writeFile(join(shop, 'killed.xml'), '<testsuites tests="1" failures="0"/>');

  const run = start([ENTRY, 'request', 'run', 'quick.yaml', 'slow.yaml', '--junit', 'killed.xml']);
  await until('the first request is sent', () => run.output.out !== '', { lastSeen: () => run.output.err });
  run.child.kill('SIGKILL');
  await run.ended;

  expect(await readFile(join(shop, 'killed.xml'), 'utf8')).toMatch(
    /errors="1"[^]*quick\.yaml[^]*The run did not finish/,
  );
});

test('a run names every faulty file, and sends the others', async () => {
  const head = 'jetlab: request\nsubject: notes\nhow: core\n';
  await writeFile(join(shop, 'good.yaml'), head);
  await writeFile(join(shop, 'off.yaml'), `${head}skip: true`);
  await writeFile(join(shop, 'ids.yaml'), `${head}options: { messageId: a }\nheaders: { Nats-Msg-Id: b }`);

  const { code, out, err } = await start([ENTRY, 'request', 'run', 'good.yaml', 'off.yaml', 'ids.yaml']).ended;

  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toMatch(/off\.yaml.*line 4.*skip.*ids\.yaml.*line 5.*sent twice.*good\.yaml/s);
});

test('the mocks of a project with an empty folder of requests are checked', async () => {
  const folder = join(home, 'mocks-only');
  for (const name of ['requests', 'mocks']) await mkdir(join(folder, name), { recursive: true });
  await writeFile(join(folder, 'jetlab.yaml'), 'jetlab: project\n');
  await writeFile(join(folder, 'mocks/a.yaml'), 'jetlab: mock\nsubject: a\nanswers: [{ wen: { body: 1 } }]\n');

  expect(await jetlabIn(folder)('request', 'check')).toMatchObject({ code: 1, out: expect.stringContaining('wen') });
});

test('a project whose ports are taken says so, and runs on others; a design that its lab refuses is not called made', async () => {
  const other = join(home, 'one');
  await cp(EXAMPLE, other, { recursive: true });
  const file = join(other, 'jetlab.yaml');
  await using taken = await takenPort();
  const { port } = taken.address() as AddressInfo;
  await writeFile(file, (await readFile(file, 'utf8')).replace(/^lab: .*/m, `lab: { nodes: 1, ports: ${port} }`));
  const design = await readFile(join(other, 'design.yaml'), 'utf8');
  await writeFile(join(other, 'design.yaml'), design.replace('durable_name: worker', 'name: worker'));
  const inOther = jetlabIn(other);

  const refused = await inOther('up', '--detach');
  const { code, out, err } = await inOther('up', '--detach', '--port-base', 'auto');
  await inOther('down');

  expect(refused).toMatchObject({ code: 1, err: expect.stringMatching(`Port ${port} is in use[^]*--port-base auto`) });
  expect(code).toBe(1);
  expect(err).toMatch(/design\.yaml, line \d+: Jetlab cannot create the stream ORDERS: /);
  expect(out).not.toContain('the stream ORDERS');
  expect(out).toMatch(/design\.yaml, line \d+: Consumer worker has no durable_name/);
  expect(out).toContain('Made the bucket settings, 1 key of settings.');
});

test('outside of a project, requests need a path, and an unknown environment is named', async () => {
  const outside = start([ENTRY, 'request', 'run'], { JETLAB_WORKSPACE: join(home, 'other') });
  expect((await outside.ended).err).toContain('There is no jetlab.yaml');

  expect((await jetlab('request', 'run', '--env', 'staging')).err).toContain('It has local.');
});

test('an environment whose context is missing says how to get it, and then works without a lab', async () => {
  const build = join(home, 'build');
  await cp(EXAMPLE, build, { recursive: true });
  const inBuild = jetlabIn(build);
  const file = join(build, 'jetlab.yaml');
  await writeFile(file, `${await readFile(file, 'utf8')}  staging: { context: shop-staging }\n`);

  expect((await inBuild('request', 'run', '--env', 'staging', '--context', 'dev')).err).toContain(
    'but --context names dev',
  );
  expect(await inBuild('request', 'run', '--env', 'staging')).toMatchObject({
    code: 1,
    out: '',
    err: expect.stringMatching(/staging works on the connection shop-staging[^]*nats context add/),
  });

  await mkdir(join(home, 'config/nats/context'), { recursive: true });
  await writeFile(join(home, 'config/nats/context/shop-staging.json'), JSON.stringify({ url: urls }));
  expect((await inBuild('request', 'run', join(shop, 'schema.yaml'), '--env', 'staging')).out).toContain(
    'customer is missing',
  );
});
