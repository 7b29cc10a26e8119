import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { connectAsync } from 'mqtt';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

const design = (stream: string, rest: string): string =>
  `version: 1\nname: a\nstreams:\n  - { name: A, subjects: [a.>], ${stream} }\n${rest}\n`;
const consumers = (fields = '', key = 'consumers'): string => `${key}:\n  - { stream: A, durable_name: c, ${fields} }`;

test('`up` starts nothing from a broken file, and deletes no data without a question', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  write('design.yaml', design('', consumers()));
  write('jetlab.yaml', 'jetlab: project\nlab: { nodes: 1, server: two }\ndesign: design.yaml\n');

  expect(await jetlab('up', '--detach')).toMatchObject({ code: 1, err: expect.stringContaining('write a version') });
  expect((await jetlab('status')).code).not.toBe(0);

  write('jetlab.yaml', 'jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\n');
  const { out } = await jetlab('up', '--detach');
  expect(out).not.toContain('differs');
  await using client = await connect({ servers: /nats:\/\/[\d.:]+/.exec(out)?.[0] ?? '' });
  const manager = await jetstreamManager(client);
  const stored = async () => (await manager.streams.info('A')).state.messages;
  for (let n = 0; n < 5; n += 1) await jetstream(client).publish('a.x', 'kept');
  expect(await jetlab('design', 'undo')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/Delete stream A\. The stream has 5 messages.*--confirm A/s),
  });

  write('design.yaml', design('', consumers('', 'consumer')));
  expect(await jetlab('up', '--apply')).toMatchObject({
    code: 1,
    out: expect.stringContaining('design.yaml, line 5: Jetlab does not know the field consumer.'),
  });
  await jetlab('consumer', 'next', 'A', 'c', '--ack');
  write('design.yaml', design('max_ages: 1d', ''));
  expect((await jetlab('up')).out).toContain('line 4: Jetlab does not know the field max_ages.');
  write('design.yaml', design('', ''));
  expect(await jetlab('up', '--apply')).toMatchObject({
    code: 1,
    err: expect.stringContaining('--confirm A/c'),
  });

  const wrong = '  - { name: W, subjects: [w.>], max_bytes: plenty }\n';
  write(
    'design.yaml',
    design('max_msgs: 1', `${wrong}${consumers('ack_wait: 5s')}\n  - { stream: W, durable_name: w }`),
  );
  const asked = await jetlab('up', '--apply');
  expect(asked).toMatchObject({ code: 1, out: expect.stringContaining('deletes its oldest 4 messages') });
  expect(asked.err).toMatch(/line 5: Jetlab cannot create the stream W: W, max_bytes/);
  expect((await jetlab('design', 'history')).out).not.toMatch(/rolled-back|half/);
  expect((await manager.consumers.info('A', 'c')).config.ack_wait).toBe(5e9);
  expect(await stored()).toBe(5);

  const confirmed = await jetlab('up', '--apply', '--confirm', 'A');
  expect(await stored()).toBe(1);
  const restore = /`jetlab (undo .*?)`/.exec(confirmed.out)?.[1] ?? '';
  expect(await jetlab(...restore.split(' '))).toMatchObject({ code: 0 });
  expect(await stored()).toBe(5);
});

test('`up --apply` keeps a stream in memory over a restart, and deletes only the one that it names', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const write = (lab: string, names: string[]): void => {
    const streams = names.map((name) => `{ name: ${name}, subjects: [${name}], storage: memory }`);
    writeFileSync(join(folder, 'design.yaml'), `version: 1\nname: a\nstreams: [${streams.join(', ')}]\n`);
    writeFileSync(join(folder, 'jetlab.yaml'), `jetlab: project\nlab: { nodes: 1, ${lab} }\ndesign: design.yaml\n`);
  };
  write('', ['FIRST', 'SECOND']);
  await jetlab('up', '--detach');
  for (const name of ['FIRST', 'SECOND']) await jetlab('pub', name, 'x');

  write('websocket: true', ['SECOND']);
  expect(await jetlab('up', '--apply', '--confirm', 'FIRST')).toMatchObject({ code: 0 });
  expect(JSON.parse((await jetlab('streams', '--json')).out)).toMatchObject([{ name: 'SECOND', messages: 1 }]);

  write('websocket: true', []);
  expect(await jetlab('up', '--apply', '--confirm', 'SECOND')).toMatchObject({ code: 0 });
  expect((await jetlab('listeners')).out).toContain('WebSocket: open');
});

test('a misspelt section of jetlab.yaml deletes nothing without a question, not even what is empty', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const sections = { design: 'design.yaml', buckets: '[{ bucket: cache }]', objectStores: '[{ bucket: files }]' };
  const write = (misspelt?: string): void => {
    const lines = Object.entries(sections).map(
      ([key, value]) => `${key === misspelt ? key.slice(0, -1) : key}: ${value}`,
    );
    writeFileSync(join(folder, 'jetlab.yaml'), ['jetlab: project', 'lab: { nodes: 1 }', ...lines].join('\n'));
  };
  writeFileSync(join(folder, 'design.yaml'), design('', ''));
  write();
  const { out } = await jetlab('up', '--detach');
  await using client = await connect({ servers: /nats:\/\/[\d.:]+/.exec(out)?.[0] ?? '' });
  const manager = await jetstreamManager(client);
  const streams = async () => (await manager.streams.names().next()).toSorted();

  for (const [section, name] of Object.entries({ design: 'A', buckets: 'cache', objectStores: 'files' })) {
    write(section);
    const asked = await jetlab('up', '--apply');
    expect(asked).toMatchObject({ code: 1, err: expect.stringContaining(`--confirm ${name}`) });
    expect(asked.out).toContain(`may still have it, under ${section.slice(0, -1)}.`);
    expect(await streams()).toEqual(['A', 'KV_cache', 'OBJ_files']);
  }

  expect(await jetlab('up', '--apply', '--confirm', 'files')).toMatchObject({ code: 0 });
  expect(await streams()).toEqual(['A', 'KV_cache']);
});

test('`up --apply` asks before it lets the server delete a consumer that has a position', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const write = (fields: string): void => writeFileSync(join(folder, 'design.yaml'), design('', consumers(fields)));
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\n');
  write('');
  await jetlab('up', '--detach');
  write('inactive_threshold: 3h');
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0 });
  await jetlab('pub', 'a.x', 'read');
  await jetlab('consumer', 'next', 'A', 'c', '--ack');

  write('inactive_threshold: 1h');
  expect(await jetlab('up', '--apply')).toMatchObject({
    code: 1,
    out: expect.stringContaining('loses: the position of c, when no client uses it for 1 h'),
    err: expect.stringContaining('--confirm A/c'),
  });
  expect(await jetlab('up', '--apply', '--confirm', 'A/c')).toMatchObject({ code: 0 });
  write('inactive_threshold: 2h');
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0 });
});

test('the streams of the MQTT listener are not discovered, and stay when a design drops them', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const file = join(folder, 'design.yaml');
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1, mqtt: true }\ndesign: design.yaml\n');
  writeFileSync(file, design('', ''));
  await jetlab('up', '--detach');
  const url = /mqtt:\/\/[\d.:]+/.exec((await jetlab('listeners')).out)?.[0] ?? '';
  const visit = async () => (await connectAsync(url, { protocolVersion: 4, reconnectPeriod: 0 }, false)).endAsync();
  await visit();

  writeFileSync(file, design('', '  - { name: $MQTT_sess, subjects: [$MQTT.sess.>] }'));
  expect(await jetlab('up')).toMatchObject({ code: 0 });
  writeFileSync(file, design('', ''));
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0, out: expect.not.stringContaining('$MQTT') });
  await visit();

  const found = join(folder, 'found.yaml');
  await jetlab('design', 'discover', '--for', '1s', '--out', found);
  expect(readFileSync(found, 'utf8')).not.toContain('$MQTT');
});

test('a stream that gives up subjects and loses messages names its snapshot once', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\n');
  writeFileSync(join(folder, 'design.yaml'), design('', ''));
  await jetlab('up', '--detach');
  await jetlab('pub', 'a.x', 'old', '--count', '3');

  const streams = '[{ name: A, subjects: [a.x], max_msgs: 1 }, { name: B, subjects: [a.y] }]';
  writeFileSync(join(folder, 'design.yaml'), `version: 1\nname: a\nstreams: ${streams}\n`);
  const { out } = await jetlab('up', '--apply', '--confirm', 'A');
  expect(out.match(/A snapshot has the deleted messages/g)).toHaveLength(1);
});
