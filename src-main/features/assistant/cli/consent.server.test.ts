import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { assistantOf } from './testing/assistant.ts';

let lab: CliLab;
beforeAll(async () => {
  lab = await CliLab.up('--ephemeral');
  for (const [name, ...options] of [
    ['SCANS'],
    ['FULL', '--max-msgs', '3'],
    ['LAST', '--max-msgs-per-subject', '3'],
    ['JOBS', '--retention', 'workqueue'],
    ['CACHE', '--storage', 'memory', '--replicas', '1'],
  ] as const) {
    await lab.json('stream', 'add', name, '--subjects', `${name}.>`, ...options);
    await lab.json('pub', `${name}.a`, 'mine', '--count', '3');
  }
  await lab.json('consumer', 'add', 'SCANS', 'pushed', '--deliver-subject', 'worker');
});
afterAll(() => lab[Symbol.asyncDispose]());

const info = (name: string) => lab.json<StreamDetail>('stream', 'info', name);

test('what cannot be undone asks the user, and a no changes nothing', async () => {
  await using assistant = await assistantOf(lab, { user: { action: 'decline' } });
  const before = await info('SCANS');
  const changes = [
    { sealed: true },
    { deny_delete: true },
    { deny_purge: true },
    { allow_msg_ttl: true },
    { allow_msg_schedules: true },
    { subject_delete_marker_ttl: '1m' },
    { max_msgs: 1 },
    { max_age: '1s' },
    { retention: 'interest' },
  ];
  const calls: [string, object][] = [
    ...changes.map((change): [string, object] => ['configure', { stream: { name: 'SCANS', ...change } }]),
    ['configure', { stream: { name: 'COPY', sources: [{ name: 'JOBS' }] } }],
    ['configure', { consumer: { stream: 'JOBS', name: 'drain', deliver_subject: 'sink' } }],
    ['configure', { consumer: { stream: 'SCANS', name: 'pushed', deliver_subject: 'sink' } }],
    ['publish', { subject: 'FULL.b' }],
    ['publish', { subject: 'LAST.a' }],
    ['publish', { subject: 'SCANS.a', headers: { 'Nats-Schedule': '@every 1h' } }],
    ['fault', { kind: 'node.kill', target: ['leader:CACHE'] }],
    ['fault', { kind: 'cluster.kill-all' }],
    ['change_members', { kind: 'remove', node: 'leader:CACHE' }],
    ['run_experiment', { name: 'leader-kill' }],
  ];

  for (const [tool, input] of calls)
    expect(await assistant.call(tool, input), JSON.stringify(input)).toMatchObject({
      message: expect.stringContaining('the user did not agree'),
    });

  expect((await info('SCANS')).config).toEqual(before.config);
  expect(await assistant.call('publish', { subject: 'LAST.b' })).toMatchObject({ result: 'acked' });
  expect(await assistant.call('configure', { stream: { name: 'SCANS', max_msgs: 100 } })).toMatchObject({
    changed: 'SCANS',
  });
  expect(assistant.asked).toHaveLength(calls.length);
});

test('no fix deletes keys or objects, and discard old for a bucket asks the user', async () => {
  await lab.json('kv', 'add', 'locks');
  await lab.json('obj', 'add', 'images');
  await using assistant = await assistantOf(lab, { user: { action: 'decline' } });

  for (const name of ['KV_locks', 'OBJ_images']) {
    for (const limit of [{}, { max_bytes: 8_000 }]) {
      const review = await assistant.call('check_config', { stream: { name, ...limit } });
      expect(JSON.stringify(review)).not.toMatch(/"discard":"old"|"max_age":|"subjects":/);
    }
    expect(await assistant.call('configure', { stream: { name, discard: 'old' } })).toMatchObject({
      message: expect.stringContaining('the user did not agree'),
    });
  }

  const { out, err } = await lab.run('stream', 'edit', 'KV_locks', 'discard=old');
  expect(out + err).toContain('deletes its oldest keys');
});

test('the server takes every fix of an answer', async () => {
  await using assistant = await assistantOf(lab, { args: ['--allow', 'delete'] });
  type Answer = { advice: { fixes?: object[] }[] };
  const wishes = [
    { storage: 'memory' },
    { deny_delete: true, deny_purge: true },
    { allow_msg_schedules: true },
    { retention: 'workqueue' },
  ];
  const tried: object[] = [];

  for (const [i, wish] of wishes.entries()) {
    const stream = { name: `OWN${i}`, subjects: [`own${i}`], num_replicas: 1, ...wish };
    const { advice } = await assistant.call<Answer>('configure', { stream });
    for (const fix of advice
      .flatMap(({ fixes }) => fixes?.slice(0, 1) ?? [])
      .filter((item) => !('num_replicas' in item))) {
      tried.push(fix);
      expect(await assistant.call('configure', { stream: { ...stream, ...fix } }), JSON.stringify(fix)).toHaveProperty(
        'changed',
      );
    }
  }

  expect(tried.length).toBeGreaterThan(0);
  const seal = { stream: { name: 'OWN0', sealed: true } };
  expect(JSON.stringify(await assistant.call('check_config', seal))).toMatch(/"sealed":false.*cannotBeUndone/);
  expect(JSON.stringify(await assistant.call('configure', seal))).toMatch(/^(?!.*"sealed":false).*"changed"/);
  await assistant.call('clean_up');
});

test('no tool that acts says that it only adds, and a picture is a link only where the protocol has links', async () => {
  await lab.json('stepdown', 'SCANS');
  for (const [options, types] of [
    [{ version: '2025-03-26' }, ['text']],
    [{}, ['text', 'resource_link']],
    [{ isModern: true }, ['text', 'resource_link']],
  ] as const) {
    await using assistant = await assistantOf(lab, options);
    const { tools } = await assistant.client.listTools();
    expect(tools.filter(({ annotations }) => !annotations?.readOnlyHint && !annotations?.destructiveHint)).toEqual([]);

    const answer = await until(
      'an election',
      async () => {
        const result = await assistant.client.callTool({ name: 'election', arguments: { picture: true } });
        return !result.isError && result;
      },
      ASKED,
    );

    expect(answer.content.map(({ type }) => type)).toEqual(types);
  }
});

test('the command line locks a stream only with its name', async () => {
  const file = join(lab.workspace, 'scans.json');
  writeFileSync(file, JSON.stringify({ ...(await info('SCANS')).config, sealed: true }));
  const refusal = { code: 1, err: expect.stringContaining('--confirm SCANS') };

  expect(await lab.run('stream', 'apply', file)).toMatchObject(refusal);
  for (const change of ['sealed=true', 'deny_purge=true'])
    expect(await lab.run('stream', 'edit', 'SCANS', change, '--confirm', 'other')).toMatchObject(refusal);
  expect(await info('SCANS')).toMatchObject({ config: { sealed: false }, state: { messages: 3 } });

  expect(await lab.run('stream', 'edit', 'SCANS', 'max_age=30d')).toMatchObject({ code: 0 });
  expect(await lab.run('stream', 'apply', file, '--confirm', 'SCANS')).toMatchObject({ code: 0 });
  expect((await info('SCANS')).config.sealed).toBe(true);
});

test('a lower limit on the command line needs no name, and can be undone', async () => {
  await lab.json('stream', 'add', 'LOGS', '--subjects', 'logs');
  await lab.json('pub', 'logs', 'mine', '--count', '3');

  const edited = await lab.run('stream', 'edit', 'LOGS', 'max_msgs=1');
  expect([edited.code, (await info('LOGS')).state.messages]).toEqual([0, 1]);

  expect(await lab.shell(/Undo with: (.+)/.exec(edited.err)?.[1] ?? 'false')).toMatchObject({ code: 0 });
  expect(await info('LOGS')).toMatchObject({ config: { max_msgs: -1 }, state: { messages: 3 } });
});

test('every way into a full stream of the user asks', async () => {
  await lab.json('kv', 'add', 'small');
  await lab.json('kv', 'put', 'small', 'mine', 'x'.repeat(600));
  await lab.json('stream', 'edit', 'KV_small', 'max_bytes=1500', 'discard=old', '--confirm', 'KV_small');
  await lab.json('stream', 'add', 'RELAY', '--subjects', 'relay.>');
  const republish = { src: 'relay.>', dest: 'FULL.>' };
  await using allowed = await assistantOf(lab, { args: ['--allow', 'delete'] });
  expect(await allowed.call('configure', { stream: { name: 'RELAY', republish } })).toHaveProperty('changed');
  await using assistant = await assistantOf(lab, { user: { action: 'decline' }, args: ['--allow', 'flood'] });
  const calls: [string, object][] = [
    ['put_key', { bucket: 'small', key: 'big', value: 'x'.repeat(1_200) }],
    ['configure', { stream: { name: 'FULL', sources: [{ name: 'LAST' }] } }],
    ['configure', { stream: { name: 'FULL', subjects: ['FULL.>', 'more'] } }],
    ['configure', { stream: { name: 'RP', subjects: ['rp.>'], republish: { src: 'rp.>', dest: 'FULL.>' } } }],
    ['configure', { consumer: { stream: 'LAST', name: 'push', deliver_subject: 'FULL.pushed' } }],
    ['publish', { subject: 'relay.1' }],
    ['fault', { kind: 'leader.step-down', target: ['meta'], measure: 'RELAY' }],
  ];

  for (const [tool, input] of calls) {
    expect(await assistant.call(tool, input), JSON.stringify(input)).toHaveProperty('error');
    expect(assistant.asked.pop(), JSON.stringify(input)).toMatch(/(FULL|KV_small) can reach its max_/);
  }

  expect((await info('FULL')).state).toMatchObject({ first_seq: 1, messages: 3 });
  expect(await assistant.call('put_key', { bucket: 'small', key: 'its', value: 'y' })).toHaveProperty('revision');
});

test.each([1, 2])('put_key asks before a revision of the user leaves a history of %i', async (history) => {
  const bucket = `history${history}`;
  await lab.json('kv', 'add', bucket, '--history', String(history));
  await lab.json('kv', 'put', bucket, 'mine', 'first');
  await using assistant = await assistantOf(lab, { user: { action: 'decline' } });
  const put = (key: string) => assistant.call('put_key', { bucket, key, value: 'new' });

  for (let n = 0; n <= history; n += 1) expect(await put('its')).toHaveProperty('revision');
  for (let n = 1; n < history; n += 1) expect(await put('mine')).toHaveProperty('revision');
  expect(await put('mine')).toHaveProperty('error');

  expect(assistant.asked).toEqual([expect.stringContaining('is lost')]);
  expect((await info(`KV_${bucket}`)).state.first_seq).toBe(1);
});

test('clean_up leaves and names what the user has added to a stream or bucket of the assistant', async () => {
  await using assistant = await assistantOf(lab, { user: { action: 'decline' } });
  for (const name of ['ALONE', 'SHARED']) {
    await assistant.call('configure', { stream: { name, subjects: [name] } });
    await assistant.call('publish', { subject: name, count: 3 });
  }
  await assistant.call('publish', { subject: 'ALONE', how: 'core' });
  await assistant.call('configure', { bucket: { name: 'shared' } });
  await assistant.call('put_key', { bucket: 'shared', key: 'its', value: '1' });
  await lab.json('consumer', 'add', 'SHARED', 'billing');
  await lab.json('kv', 'put', 'shared', 'mine', '1');

  expect(await assistant.call('clean_up')).toMatchObject({
    deleted: [{ name: 'ALONE' }],
    notDeleted: [
      { name: 'SHARED', left: expect.stringContaining('added the consumer billing.') },
      { name: 'kv/shared', left: expect.stringContaining('1 key') },
    ],
  });
  expect(await assistant.call('delete', { name: 'SHARED' })).toHaveProperty('error');
  expect(await assistant.call('configure', { stream: { name: 'SHARED', max_msgs: 1 } })).toHaveProperty('error');
  expect(assistant.asked).toEqual([expect.stringContaining('billing'), expect.stringContaining('change SHARED')]);
});

test('a lower maxBytes deletes no key of a bucket, and the answer says so', async () => {
  await lab.json('kv', 'add', 'tight');
  await lab.json('kv', 'put', 'tight', 'mine', 'x'.repeat(600));
  await using assistant = await assistantOf(lab, { user: { action: 'decline' } });

  const answer = await assistant.call('configure', { bucket: { name: 'tight', maxBytes: 200 } });

  expect(JSON.stringify(answer)).toContain('keeps its keys');
  expect(assistant.asked).toEqual([]);
  expect(await info('KV_tight')).toMatchObject({ config: { max_bytes: 200 }, state: { messages: 1 } });
});

// Last, because its fault is still being cleared when it ends.
test('a fault is listed with the time that the assistant gave it', async () => {
  await using assistant = await assistantOf(lab);

  const fault = assistant.call('fault', {
    kind: 'link.latency',
    target: ['n1', 'n2'],
    options: { ms: 20 },
    for: '50s',
  });
  // The call rejects when the session ends, which is expected.
  fault.catch(() => undefined);

  const listed = await until(
    'the fault',
    async () => /ends in .*/.exec((await lab.run('fault', 'list')).out)?.[0],
    ASKED,
  );
  expect(listed).not.toContain('min');
});
