import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { cloneShop, ENTRY } from './testing/shop.ts';

/* Each request here has a wrong body. No slip in the file of its schema may turn it into a pass. */
const ID = '{ properties: { id: { type: integer } } }';
const FILES = {
  'jetlab.yaml': `jetlab: project
lab: { nodes: 1 }
design: design.yaml
schemas: [{ file: api.yaml }, { subject: r.proto, file: r.proto }]`,
  'design.yaml': `version: 1
name: d
streams: [{ name: R, subjects: [r.>] }]
subjects: [{ subject: r.design, schema: Order }]
schemas: [{ name: Order, schema: ${ID} }]`,
  'api.yaml': `asyncapi: 2.6.0
channels: { r.api: { publish: { message: { $ref: '#/components/messages/Order' } } } }
components: { messages: { Order: { payload: ${ID} } } }`,
  'r.proto': 'syntax = "proto3"; message Order { int32 id = 1; }',
};

const lab = forAllTests(async () => {
  const user = await cloneShop();
  const folder = join(user.home, 'depot');
  await mkdir(join(folder, 'requests'), { recursive: true });
  const write = (name: string, text: string | null) =>
    text === null ? rm(join(folder, name)) : writeFile(join(folder, name), text);
  const repair = () => Promise.all(Object.entries(FILES).map(([name, text]) => write(name, text)));
  await repair();
  const jetlab = user.jetlabIn(folder);
  await jetlab('up', '--detach');
  return { ...user, folder, jetlab, write, repair };
});

const SLIPS = {
  'a syntax error': (text: string) => `${text} ]]`,
  'a misspelt name': (text: string) => text.replace('Order', 'Ordr'),
  'a misspelt keyword': (text: string) => text.replace('type:', 'tpye:'),
  'a missing file': () => null,
};
const CASES = (['design', 'api'] as const).flatMap((kind) =>
  Object.entries(SLIPS).map(([slip, change]) => ({ kind, slip, change })),
);

test.each(CASES)('$slip of the $kind is no pass', async ({ kind, change }) => {
  await lab.repair();
  await lab.write('requests/a.yaml', `jetlab: request\nsubject: r.${kind}\nbody: { id: x }`);
  expect((await lab.jetlab('request', 'run')).out).toContain('id must be an integer');

  await lab.write(`${kind}.yaml`, change(FILES[`${kind}.yaml`]));

  expect((await lab.jetlab('request', 'run')).out).toContain('1 of 1 request not fully checked');
});

test('fields are not sent as JSON if their Protobuf file cannot be used', async () => {
  await lab.repair();
  await lab.write('requests/a.yaml', 'jetlab: request\nsubject: r.proto\nbody: { id: 1 }');
  await lab.write('r.proto', `${FILES['r.proto']} import "gone.proto";`);

  expect((await lab.jetlab('request', 'run')).out).toContain('cannot encode the body as Protobuf');
  expect((await lab.jetlab('messages', 'R')).out).not.toContain('r.proto');
  expect((await lab.jetlab('request', 'check')).out).toContain('cannot use the schema r.proto');
});

test('check-traffic does not pass if it could check no message', async () => {
  await lab.repair();
  await lab.write('r.proto', `${FILES['r.proto']} import "gone.proto";`);
  const check = lab.start([ENTRY, 'design', 'check-traffic', '--for', '5m'], {}, lab.folder);
  await until('it listens', () => check.output.err.includes('Listening'), { lastSeen: () => check.output.err });

  await lab.jetlab('pub', 'r.proto', 'x');
  check.child.kill('SIGINT');

  expect(await check.ended).toMatchObject({ code: 1, out: expect.stringContaining('r.proto') });
});
