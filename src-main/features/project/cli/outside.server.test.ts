import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { cloneShop, ENTRY } from './testing/shop.ts';

const FILES = {
  'outside/my.env': 'DATABASE=from-the-file\n',
  'outside/plan.yaml': 'version: 1\nname: private\nsubjects: []\n',
  'elsewhere/price.yaml': 'jetlab: mock\nsubject: weight\nanswers: [{ body: 1 }]\n',
  'jetlab.rules.yaml': 'private: [',
  'stranger/jetlab.yaml': `jetlab: project
lab: { nodes: 1 }
design: design.yaml
buckets: [{ bucket: b, keys: ../outside/my.env }, { bucket: linked, keys: linked.env }]
messages: [first]
`,
  'stranger/design.yaml':
    'version: 1\nname: a\nsubjects: []\nstreams: [{ name: A, subjects: [a.>], num_replicas: 1 }]\n',
  'stranger/first/env.yaml': "jetlab: request\nvariables: { v: '{{env.CANARY}}' }\nsubject: a.env\nbody: '{{v}}'\n",
  'stranger/first/plain.yaml': 'jetlab: request\nsubject: a.plain\nbody: plain\n',
  'stranger/mocks/price.yaml': 'jetlab: mock\nsubject: price\nanswers: [{ body: 42 }]\n',
  'stranger/ask.yaml': 'jetlab: request\nsubject: price\nhow: request\nexpect: { answer: 42 }\n',
  'stranger/requests/trace.yaml': "jetlab: request\nsubject: a.trace\nheaders: { X-Trace: '{{secret.API_TOKEN}}' }\n",
};
const VARIABLES = { CANARY: 'from-the-variable', API_TOKEN: 'from-the-secret' };

test('an assistant gets nothing from outside a project; `jetlab up` and a case name what they take', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'stranger');
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(computer.home, name)), { recursive: true });
    writeFileSync(join(computer.home, name), text);
  }
  symlinkSync('../outside/my.env', join(folder, 'linked.env'));
  symlinkSync('../outside/plan.yaml', join(folder, 'linked.yaml'));
  symlinkSync('../ask.yaml', join(folder, 'requests/ask.yaml'));
  const jetlab = (...args: string[]) => computer.start([ENTRY, ...args], VARIABLES, folder).ended;
  const client = new Client({ name: 'test', version: '1' });
  const env = { ...computer.env, ...VARIABLES } as Record<string, string>;
  await client.connect(
    new StdioClientTransport({ command: process.execPath, args: [ENTRY, 'mcp', '--allow', 'run'], env, cwd: folder }),
  );
  onTestFinished(() => client.close());
  const call = async (name: string, input = {}) =>
    (await client.callTool({ name, arguments: input }, { timeout: 120_000 })).structuredContent;

  expect(await call('status')).toMatchObject({
    lab: expect.stringMatching(
      /Left out: \.\.\/outside\/my\.env.*linked\.env.*the environment variable CANARY.*`jetlab up`/,
    ),
  });
  for (const bucket of ['b', 'linked'])
    expect(await call('list', { what: 'keys', of: bucket })).toMatchObject({ rows: [] });
  expect(await call('read_messages', { stream: 'A' })).toMatchObject({ messages: [{ data: 'plain' }] });
  for (const file of ['../outside/plan.yaml', 'linked.yaml', join(computer.home, 'outside/plan.yaml')])
    expect(await call('check_design', { file })).toMatchObject({ error: 'file-outside-folder' });
  expect(await call('try_program', { command: ['node'], folder: '..' })).toMatchObject({
    error: 'file-outside-folder',
  });
  expect(await call('run_requests', { paths: ['../outside'] })).toMatchObject({ error: 'file-outside-folder' });
  expect(await call('run_requests')).toMatchObject({
    asExpected: false,
    remarks: [expect.stringContaining('ask.yaml is not sent: it is a link')],
    requests: [{ notHeld: [expect.stringContaining('API_TOKEN')] }],
  });
  expect(await call('mocks', { start: 'price.yaml' })).toMatchObject({ mocks: [{ isRunning: true }] });
  expect(await call('run_requests', { paths: ['ask.yaml'], variables: { token: 'from-the-assistant' } })).toMatchObject(
    {
      asExpected: true,
      requests: [{ held: 2, answeredByMocks: [expect.any(String)] }],
    },
  );
  const events = JSON.stringify(await call('history', { view: 'events' }));
  expect(events).toContain('The assistant sends the requests in ask.yaml');
  expect(events).not.toContain('from-the-assistant');
  expect(await call('mocks', { stop: 'price.yaml' })).toMatchObject({ mocks: [{ isRunning: false }] });
  // On the command line, name the same file by a different path, and a different file that has the same name.
  const byPath = computer.start([ENTRY, 'mock', './mocks/price.yaml', '../elsewhere'], {}, folder);
  await until('both mocks answer', () => byPath.output.out.includes('answers on weight'));
  const elsewhere = { path: expect.stringMatching(/elsewhere.price\.yaml$/), isRunning: true };
  expect(await call('mocks')).toMatchObject({ mocks: [{ path: 'price.yaml', isRunning: true }, elsewhere] });
  expect(await call('mocks', { stop: 'price.yaml' })).toMatchObject({ error: expect.any(String) });
  expect(await call('mocks')).toMatchObject({ mocks: [{ isRunning: true }, elsewhere] });
  expect(await call('mocks', { stop: 'prize.yaml' })).toMatchObject({ error: expect.any(String) });
  expect(await call('check_design', { file: 'design.yaml' })).toMatchObject({
    rulesNotRead: expect.stringContaining('jetlab.rules.yaml'),
  });
  expect(JSON.parse((await jetlab('case', 'save', 'bug', '--dry-run', '--json')).out)).toMatchObject({ secrets: [] });

  await jetlab('down');
  const { out } = await jetlab('up', '--detach');

  expect(out).toContain('Made 1 key of b, 1 key of linked, the first message.');
  expect(out.match(/(?<=Read from outside the project: ).*/g)).toEqual([
    '../outside/my.env',
    expect.stringMatching(/^linked\.env \(a link to .*my\.env\)$/),
    'the environment variable CANARY',
  ]);

  expect(await jetlab('request', 'run')).toMatchObject({ code: 0 });
  const saved = await jetlab('case', 'save', 'bug');

  expect(saved).toMatchObject({ code: 1, err: expect.stringContaining('the case would have secrets') });
  for (const source of [/KV_b: .*my\.env/, /A: .*variable CANARY/, /A: .*secret API_TOKEN/])
    expect(saved.out).toMatch(source);
  expect(out + saved.out).not.toContain('from-the-');
});

test('a case names each request once, and does not say that it has read the variable of another', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'stages');
  const files = {
    'jetlab.yaml': 'jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\nmessages: [requests]\n',
    'design.yaml': FILES['stranger/design.yaml'],
    'requests/1.yaml': "jetlab: request\nsubject: a.one\nbody: '{{env.STAGE}}'\n",
    'requests/2.yaml': "jetlab: request\nsubject: a.two\nbody: '{{env.KEY}}'\n",
  };
  mkdirSync(join(folder, 'requests'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const jetlab = (...args: string[]) =>
    computer.start([ENTRY, ...args], { STAGE: 'prod', KEY: 'production-key' }, folder).ended;
  expect(await jetlab('up', '--detach')).toMatchObject({ code: 0 });
  expect(await jetlab('request', 'run')).toMatchObject({ code: 0 });

  const { out } = await jetlab('case', 'save', 'bug', '--dry-run', '--json');

  expect(JSON.parse(out)).toMatchObject({
    secrets: [
      'A: a message of the request 1 contains the value of the environment variable STAGE',
      'A: a message of the request 2 contains the value of the environment variable KEY',
      'A: a message of the request 2 contains the value of the environment variable STAGE',
    ],
  });
});
