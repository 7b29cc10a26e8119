import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { TestCore } from '#core/testing/test-core.ts';

const VERSIONS = 25;
const STREAMS = ['A', 'B', 'C'];
const BRANCHES = ['a', 'b', 'c', 'd', 'e'];

const some = <T extends Record<string, readonly unknown[]>>(values: T) =>
  fc.record(Object.fromEntries(Object.entries(values).map(([field, all]) => [field, fc.constantFrom(...all)])), {
    requiredKeys: [],
  });

/**
 * Generates random contents for a project's files. Uses only fields that an update can change, and no limit so low that
 * it deletes a message.
 */
const files = fc.record({
  /** For each branch of subjects, the stream that stores it. */
  owners: fc.array(fc.constantFrom(...STREAMS), { minLength: BRANCHES.length, maxLength: BRANCHES.length }),
  streams: fc.array(
    some({
      max_age: ['1000s', '1h', '7d'],
      max_msgs: [1_000, 5_000],
      discard: ['new'],
      description: ['x', 'y'],
      duplicate_window: ['30s'],
      compression: ['s2'],
      allow_direct: [true],
      metadata: [{ a: '1' }, { b: '2' }],
    }),
    { minLength: STREAMS.length, maxLength: STREAMS.length },
  ),
  consumers: fc.dictionary(
    fc.constantFrom('KEEP/one', 'KEEP/two', 'A/one'),
    some({ ack_wait: ['5s', '1m'], max_deliver: [3, 9], max_ack_pending: [10], description: ['z'] }),
  ),
  buckets: fc.dictionary(
    fc.constantFrom('flags', 'prices'),
    some({
      history: [2, 10],
      ttl: ['90s', '1d'],
      maxBytes: ['1MB'],
      maxValueSize: [512],
      compression: [true],
      description: ['b'],
    }),
  ),
  objectStores: fc.dictionary(fc.constant('images'), some({ ttl: ['1d'], maxBytes: ['5MiB'], description: ['o'] })),
});
type Files = typeof files extends fc.Arbitrary<infer T> ? T : never;

function write(folder: string, { owners, streams, consumers, buckets, objectStores }: Files): void {
  const planned = STREAMS.map((name, at) => ({
    name,
    subjects: BRANCHES.filter((_, branch) => owners[branch] === name).map((branch) => `${branch}.>`),
    ...streams[at],
  })).filter(({ subjects }) => subjects.length > 0);
  const all = [{ name: 'KEEP', subjects: ['keep'], ...streams[0] }, ...planned];
  const readers = Object.entries(consumers)
    .map(([path, config]) => ({ stream: path.split('/')[0], durable_name: path.split('/')[1], ...config }))
    .filter(({ stream }) => all.some(({ name }) => name === stream));
  const listed = (own: Files['buckets']) => Object.entries(own).map(([bucket, options]) => ({ bucket, ...options }));
  const text = (value: object): string => stringify(value, { aliasDuplicateObjects: false });
  writeFileSync(
    join(folder, 'design.yaml'),
    text({ version: 1, name: 'a', subjects: [], streams: all, consumers: readers }),
  );
  const project = { jetlab: 'project', lab: { nodes: 1 }, design: 'design.yaml' };
  writeFileSync(
    join(folder, 'jetlab.yaml'),
    text({ ...project, buckets: listed(buckets), objectStores: listed(objectStores) }),
  );
}

/** Reads the configuration of every stream and consumer in the lab with the official NATS client. */
async function configsOf(lab: TestCore): Promise<object> {
  await using client = await lab.connect();
  const manager = await jetstreamManager(client);
  const own = (config: { metadata?: object | undefined; subjects?: string[] }): object => ({
    ...config,
    subjects: config.subjects?.toSorted(),
    metadata: Object.entries(config.metadata ?? {}).filter(([key]) => !key.startsWith('_nats.')),
  });
  const configs: Record<string, object> = {};
  for (const { config } of await manager.streams.list().next()) {
    configs[config.name] = own(config);
    for await (const consumer of manager.consumers.list(config.name))
      configs[`${config.name}/${consumer.name}`] = own(consumer.config);
  }
  return configs;
}

test('any series of changes to the files ends in the lab that a first set-up gives, and keeps the messages', async () => {
  using folder = tempFolder();
  const [first, ...later] = (await fc.sample(files, { numRuns: VERSIONS })) as [Files, ...Files[]];
  write(folder.path, first);
  const options = { project: join(folder.path, 'jetlab.yaml'), startsLab: false };
  await using lab = await TestCore.ready(options);
  await using fresh = await TestCore.ready(options);
  await lab.call('project.setUp', null);
  await jetstream(await lab.connect()).publish('keep', 'kept');
  const manager = await jetstreamManager(await fresh.connect());

  for (const [at, version] of later.entries()) {
    write(folder.path, version);
    // Every third version is never set up with `apply`, like a git branch that is checked out only for a moment.
    await lab.call('project.setUp', null);
    if (at % 3 === 0) continue;
    const result = await lab.call('project.setUp', { apply: true, confirm: [] });
    expect(result, JSON.stringify(version)).toMatchObject({ changes: [], failures: [] });
    expect(await lab.call('project.plan', null)).toEqual({ changes: [], failures: [], remarks: [] });

    for (const name of await manager.streams.names().next()) await manager.streams.delete(name);
    expect(await fresh.call('project.setUp', null)).toMatchObject({ changes: [], failures: [] });
    expect(await configsOf(lab), JSON.stringify(version)).toEqual(await configsOf(fresh));
  }
  expect((await lab.call('stream.get', { name: 'KEEP' })).state.messages).toBe(1);
});

test('the logins of a project reach the lab, and their restart keeps a stream in memory', async () => {
  using folder = tempFolder();
  const file = join(folder.path, 'jetlab.yaml');
  const writeLogins = (logins: string) =>
    writeFileSync(file, `jetlab: project\nlab: { nodes: 1 }\nlogins: ${logins}\n`);
  writeLogins('{ mode: users, users: [{ name: web, publish: { allow: [a.>] } }, { name: old }] }');
  await using lab = await TestCore.ready({ project: file, startsLab: false });
  const as = (user: string) => lab.connect(['n1'], { user, pass: user, reconnect: false });

  expect((await lab.call('project.setUp', null)).made).toEqual(['the login mode', 'the user web', 'the user old']);
  await expect(lab.connect()).rejects.toThrow(/Authorization/i);
  const client = await as('old');
  await (await jetstreamManager(client)).streams.add({ name: 'FAST', subjects: ['fast'], storage: 'memory' });
  await jetstream(client).publish('fast');
  expect((await lab.call('project.plan', null)).changes).toEqual([]);

  writeLogins('{ users: [{ name: web }] }');
  expect(await lab.call('project.setUp', { apply: true, confirm: [] })).toMatchObject({
    applied: [
      { name: 'logins', does: 'update' },
      { name: 'web', does: 'update' },
      { name: 'old', does: 'delete' },
    ],
    changes: [],
    failures: [],
  });
  await expect(as('old')).rejects.toThrow(/Authorization/i);
  expect((await (await jetstreamManager(await lab.connect())).streams.info('FAST')).state.messages).toBe(1);

  writeLogins('{ users: [{ name: web, password: s3cret }] }');
  await expect(lab.call('project.setUp', null)).rejects.toThrow(/password/);
});
