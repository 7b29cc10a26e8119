import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Svcm } from '@nats-io/services';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { between } from '#broker/cluster/fault/testing/fault-cluster.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { totalsOf } from '../../model/micro/service.ts';

const lab = forAllTests(() => TestCore.ready());
const mock = (answer: string) => `jetlab: MOCK\nsubject: depot\nanswers:\n  - ${answer}\n`;

test('services with equal endpoint names keep their own figures, beside a client that answers everything', async () => {
  const connection = await lab.connect(['n1']);
  const service = await new Svcm(connection).add({ name: 'shop', version: '1.0.0' });
  for (const group of ['users', 'orders']) service.addGroup(group).addEndpoint('get', (_, asked) => asked.respond());
  for (let i = 0; i < 3; i += 1) await connection.request('users.get');
  connection.subscribe('$SRV.>', { callback: (_, message) => void message.respond('ok') });
  await connection.flush();

  const { services, problem } = await lab.call('service.look', null);

  await connection.close();
  expect(problem).toBeNull();
  expect(services.flatMap(totalsOf)).toMatchObject([
    { subject: 'users.get', requests: 3 },
    { subject: 'orders.get', requests: 0 },
  ]);
});

test('a mock answers through every node as soon as it has started, even over slow routes', async () => {
  await using slow = await TestCore.ready();
  const connections = await Promise.all(['n1', 'n2', 'n3'].map((node) => slow.connect([node])));
  for (const other of ['n1', 'n2'])
    await slow.call('fault.inject', { recipe: { kind: 'link.latency', link: between(other, 'n3'), ms: 100 } });

  await slow.call('mock.start', { name: 'near.yaml', text: mock('body: here') });
  const replies = await Promise.all(connections.map((one) => one.request('depot', '', { timeout: 20_000 })));

  expect(replies.map((reply) => reply.string())).toEqual(['here', 'here', 'here']);
});

test('a misspelt condition stops a mock from starting', async () => {
  const text = mock('{ wen: { body: 1 }, body: x }');

  await expect(lab.call('mock.start', { name: 'a.yaml', text })).rejects.toThrow('The nearest known name is when');
});

test('a mock fills variables into the names of headers, and refuses them in its subject', async () => {
  const answer = "{ when: { headers: { 'In-{{k}}': x } }, headers: { 'Out-{{k}}': y } }";
  const text = (subject: string) => `jetlab: mock\nsubject: ${subject}\nvariables: { k: A }\nanswers: [${answer}]`;
  const connection = await lab.connect(['n1']);
  const asked = headers();
  asked.set('In-A', 'x');

  await expect(lab.call('mock.start', { name: 'b.yaml', text: text('b.{{k}}') })).rejects.toThrow('in the subject');
  const { id } = await lab.call('mock.start', { name: 'b.yaml', text: text('b') });
  const reply = await connection.request('b', '', { headers: asked, timeout: 5_000 });

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(reply.headers?.get('Out-A')).toBe('y');
});

test('a condition sees every value of a repeated header and an answer the first, in any letter case', async () => {
  const text = mock("{ when: { headers: { trace: b } }, body: { seen: '{{headers.trace}}' } }");
  const { id } = await lab.call('mock.start', { name: 'd.yaml', text });
  const connection = await lab.connect(['n1']);
  const asked = headers();
  for (const value of ['a', 'b']) asked.append('Trace', value);

  const reply = await connection.request('depot', '', { headers: asked, timeout: 5_000 });

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(reply.string()).toBe('{"seen":"a"}');
});

test('a mock fills in its variables, and says why fields do not fit a body that is no JSON', async () => {
  const text = `${mock("{ when: { body: { id: 1 } }, body: '{{name}}' }")}variables: { n0: 7, name: 'depot {{n0}}' }`;
  const { id } = await lab.call('mock.start', { name: 'e.yaml', text });
  const connection = await lab.connect(['n1']);
  const ask = (body: string) => connection.request('depot', body, { timeout: 5_000 });

  const [json, bytes] = [await ask('{"id":1}'), await ask('\u0008\u0001')];

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(json.string()).toBe('depot 7');
  expect(bytes.headers?.get('Nats-Service-Error')).toContain('not those of Protobuf');
});

test('a list gives a header of an answer several values', async () => {
  const { id } = await lab.call('mock.start', {
    name: 'f.yaml',
    text: mock("headers: { Via: [1.10, '{{subject}}'] }"),
  });
  const connection = await lab.connect(['n1']);

  const reply = await connection.request('depot', '', { timeout: 5_000 });

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(reply.headers?.values('Via')).toEqual(['1.10', 'depot']);
});

test('a mock sends its error code as it is written', async () => {
  const text = mock('error: { code: 007, description: secret }');
  const { id } = await lab.call('mock.start', { name: 'c.yaml', text });
  const connection = await lab.connect(['n1']);

  const reply = await connection.request('depot', '', { timeout: 5_000 });

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(reply.headers?.get('Nats-Service-Error-Code')).toBe('007');
});

test('a mock follows its file, and answers again after a restart of the lab', async () => {
  mkdirSync(join(lab.workspace, 'mocks'), { recursive: true });
  const write = (answer: string) => writeFileSync(join(lab.workspace, 'mocks/depot.yaml'), mock(answer));
  const ask = async (body: string) => {
    const connection = await lab.connect(['n1']);
    try {
      return await connection.request('depot', body);
    } finally {
      await connection.close();
    }
  };
  const running = lab.topic('mock.running', null);
  write('body: { id: {{request.id}}, zip: 01234 }');
  await lab.call('mock.start', { name: 'depot.yaml' });

  expect((await ask('{"id":1234567890123456789}')).string()).toBe('{"id":1234567890123456789,"zip":"01234"}');
  expect((await ask('{}')).headers?.get('Nats-Service-Error')).toContain('There is no field request.id');

  write('body: second');
  await until('it has the new text', async () => (await ask('')).string() === 'second');
  write('bdoy: third');
  await until('it names the mistake', () => running.value?.[0]?.problem?.includes('line 4'));
  expect((await ask('')).string()).toBe('second');

  rmSync(join(lab.workspace, 'mocks/depot.yaml'));
  await until('it misses its file', () => running.value?.[0]?.problem?.includes('Its file is gone'));
  write('body: second');
  await until('it has its file again', () => running.value?.[0]?.problem === null);

  for (const node of ['n1', 'n2', 'n3']) await lab.call('node.kill', { node });
  await until('it misses its server', () => running.value?.[0]?.problem?.includes('lost its server'));
  await lab.call('lab.stop', null);
  await lab.call('lab.start', null);
  expect(await until('it answers again', async () => (await ask('')).string())).toBe('second');
});

test('a message without a reply subject uses up no answer', async () => {
  const text = mock('{ times: 1, body: first }\n  - { body: later }').replace('depot', 'once');
  const { id } = await lab.call('mock.start', { name: 'once.yaml', text });
  const connection = await lab.connect(['n1']);

  connection.publish('once');
  const reply = await connection.request('once', '', { timeout: 5_000 });

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(reply.string()).toBe('first');
});

test('a mock echoes a binary request unchanged, and puts none into a text', async () => {
  const text = `jetlab: mock
subject: echo.*
answers:
  - { when: { subject: echo.whole }, body: '{{request}}' }
  - { when: { subject: echo.field }, body: '{{request.n}}' }
  - { body: 'got {{request}}' }`;
  await lab.call('mock.start', { name: 'echo.yaml', text });
  const connection = await lab.connect(['n1']);
  const bytes = Uint8Array.of(0, 255, 128);
  const ask = (subject: string) => connection.request(subject, bytes).catch(() => null);

  await until('the mock answers', async () => (await ask('echo.whole')) !== null);

  expect([...((await ask('echo.whole'))?.data ?? [])]).toEqual([...bytes]);
  expect((await ask('echo.part'))?.headers?.get('Nats-Service-Error')).toContain('is no text');
  const latin = await connection.request('echo.field', Buffer.from('{"n":"ä"}', 'latin1'));
  expect(latin.headers?.get('Nats-Service-Error')).toContain('is no text');
  await connection.close();
});

test('a reload does not drop a delayed answer', async () => {
  const text = (body: string) =>
    `jetlab: mock\nsubject: slow\nanswers: [{ when: { body: late }, delay: 2s, body: ${body} }, { body: now }]`;
  const { id } = await lab.call('mock.start', { name: 'slow.yaml', text: text('old') });
  const connection = await lab.connect(['n1']);
  await until('the mock answers', () => connection.request('slow'));
  const late = connection.request('slow', 'late', { timeout: 20_000 });
  // Requests arrive in order, so the mock has the first one once it has answered this one.
  await connection.request('slow', '', { timeout: 20_000 });

  await lab.call('mock.reload', { id, text: text('new') });

  expect((await late).string()).toBe('old');
  await connection.close();
});

test.each([
  ['its answers', () => ''],
  ['its service', (round: number) => `service: { name: busy, version: 1.0.${round} }`],
])('a mock answers every request while a reload changes %s', async (_, more) => {
  const text = (round: number) => `jetlab: mock\nsubject: busy\nanswers: [{ body: ${round} }]\n${more(round)}`;
  const { id } = await lab.call('mock.start', { name: 'busy.yaml', text: text(0) });
  const connection = await lab.connect(['n1']);
  const ask = async () => (await connection.request('busy', '', { timeout: 5_000 })).string();
  await until('the mock answers', ask);
  const askUntil = async (wanted: string): Promise<void> => ((await ask()) === wanted ? undefined : askUntil(wanted));

  for (let round = 1; round <= 10; round += 1)
    await Promise.all([askUntil(String(round)), lab.call('mock.reload', { id, text: text(round) })]);

  expect(await ask()).toBe('10');
  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
});

test('a request that is refused with 400 uses up no answer, even during its delay', async () => {
  const text = mock("{ times: 1, delay: 50ms, body: '{{request.id}}' }\n  - { body: later }").replace('depot', 'ids');
  const { id } = await lab.call('mock.start', { name: 'ids.yaml', text });
  const connection = await lab.connect(['n1']);
  const ask = (body: string) => connection.request('ids', body, { timeout: 5_000 });
  await until('the mock answers', () => ask('{}'));

  const replies = await Promise.all(['{}', '{"id":7}', '{"id":8}'].map(ask));

  await Promise.all([connection.close(), lab.call('mock.stop', { id })]);
  expect(replies.map((one) => one.headers?.get('Nats-Service-Error-Code') || one.string())).toEqual([
    '400',
    '7',
    'later',
  ]);
});
