import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

test('lint counts the buckets, object stores and MQTT streams of a project against its limits', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'team');
  mkdirSync(folder);
  const stream = '{ name: A, subjects: [a.>], max_bytes: 1048576 }';
  writeFileSync(join(folder, 'design.yaml'), `version: 1\nname: a\nsubjects: []\nstreams: [${stream}]\n`);
  const lint = (lab: string) => {
    const stores = 'buckets: [{ bucket: b, maxBytes: 1MiB }]\nobjectStores: [{ bucket: o, replicas: 1 }]';
    writeFileSync(join(folder, 'jetlab.yaml'), `jetlab: project\nlab: { ${lab} }\n${stores}\n`);
    return computer.jetlabIn(folder)('design', 'lint', 'design.yaml');
  };

  expect((await lint('limits: { max_streams: 2 }')).out).toContain('this is number 3. This counts KV_b');
  expect((await lint('limits: { max_streams: 7 }, mqtt: true')).out).toContain('this is number 8');
  expect((await lint('limits: { max_storage: 3.5 MiB }')).code).toBe(10);
  expect((await lint('limits: { max_streams: 3, max_storage: 4 MiB }')).code).toBe(0);
});

test('`jetlab up` follows the limits and the callout of a project, in the order that its streams need', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'team');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const pull = (lab: string, ...streams: string[]): void => {
    writeFileSync(join(folder, 'jetlab.yaml'), `jetlab: project\ndesign: design.yaml\nlab: { nodes: 1, ${lab} }\n`);
    const listed = streams.map((stream) => `  - { ${stream} }\n`).join('');
    writeFileSync(join(folder, 'design.yaml'), `version: 1\nname: a\nsubjects: []\nstreams:\n${listed}`);
  };
  const [A, B] = ['name: A, subjects: [a.>]', 'name: B, subjects: [b.>], max_bytes: 1048576'];

  pull('limits: { max_streams: 1 }, callout: true', A);
  expect((await jetlab('up', '--detach')).out).toContain('Made the limits, the auth callout, the stream A.');
  expect((await jetlab('status')).out).toMatch(/limits +max_streams 1\nlogins +auth callout/);
  expect((await jetlab('access', 'callout')).out).toContain('No service is connected');
  expect((await jetlab('access', 'callout', 'sample', 'auth.mjs')).code).toBe(0);
  expect(readFileSync(join(folder, 'auth.mjs'), 'utf8')).toContain('$SYS.REQ.USER.AUTH');
  const refused = await jetlab('stream', 'add', 'X', '--subjects', 'x');
  expect(refused.err).toContain('The lab has the limit max_streams 1, set in jetlab.yaml.');

  // The linter checks the design against the limits in jetlab.yaml, even before they are applied to the lab.
  pull('limits: { max_streams: 2, max_bytes_required: true }', A, B);
  const lint = await jetlab('design', 'lint', 'design.yaml');
  expect(lint).toMatchObject({ code: 10, out: expect.stringContaining('A: The account requires max_bytes') });
  expect((await jetlab('design', 'lint', 'design.yaml', '--no-limits')).code).toBe(0);
  const conflict = await jetlab('up', '--apply');
  expect(conflict.code).not.toBe(0);
  expect(conflict.out + conflict.err).toContain('jetlab.yaml, line 3: The lab does not fit max_bytes_required.');
  expect(conflict.out).toMatch(/Changed:[^]*~ setting limits.*\n +max_streams: 1 -> 2\n(?! +max_bytes)/);

  // The order matters: C can be created only after max_streams is raised, and max_bytes_required can be set only after
  // A has max_bytes.
  const C = 'name: C, subjects: [c.>], max_bytes: 1048576';
  pull('limits: { max_streams: 3, max_bytes_required: true }', `${A}, max_bytes: 1048576`, B, C);
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0, err: '' });
  expect((await jetlab('limits')).out).toMatch(/max_bytes_required +true +set in jetlab.yaml\nmax_streams +3/);
  expect((await jetlab('access', 'callout')).out).toContain('The lab asks no service');

  expect((await jetlab('limits', 'set', 'max_payload=64KiB')).out).toMatch(/max_payload +64 KiB +set by hand/);
  expect((await jetlab('limits', 'set', 'max_payload=1')).err).toContain('max_payload: "1" is too small');
  expect((await jetlab('limits', 'remove', 'max_streams')).out).not.toContain('max_streams');
  expect((await jetlab('up', '--detach')).out).toContain('max_payload');

  // The server would also refuse this config for a new stream, so the error must not suggest deleting and recreating
  // the stream.
  pull('limits: { max_streams: 3 }', `${A}, max_bytes: 1048576, max_msgs_per_subject: 1.5`, B, C);
  const mistake = await jetlab('up', '--apply');
  expect(mistake.err).toMatch(/cannot update the stream A.*\nCorrect the file/);
  expect(mistake.out + mistake.err).not.toContain('stream rm');

  pull('limits: { max_storage: 5G }', A);
  expect((await jetlab('up', '--apply')).err).toMatch(/line 3.*two meanings/is);
  pull('', `${A}, max_bytes: 1048576`, B, C);
  expect((await jetlab('up', '--apply')).code).toBe(0);
  expect((await jetlab('limits')).out).toContain('The lab has no limits');
});
