import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { firstProject } from '../model/init/first-project.ts';
import { parseProject } from '../service/read-project.ts';
import { readEarlierSetUp } from './earlier-set-up.ts';

const compose = (fields: object, others = {}): string =>
  JSON.stringify({ services: { nats: { image: 'nats', ...fields }, ...others } });
const BOB = { users: [{ name: 'bob' }] };
const PEER = { image: 'nats', command: '--cluster nats://0.0.0.0:6222' };

test.each<[string, Record<string, string>, object, RegExp?]>([
  ['a default', { 'compose.yml': compose({ ports: ['${P:-4333}:4222'] }) }, { lab: { ports: 4333 } }],
  [
    '.env',
    { 'compose.yml': compose({ ports: ['${P:-4333}:4222'] }), '.env': 'P="4444" # own\n' },
    { lab: { ports: 4444 } },
  ],
  ['an unset variable', { 'compose.yml': compose({ ports: ['${P}:4222'] }) }, {}, /the port \$\{P\}/],
  [
    'a long port',
    { 'compose.yml': compose({ ports: [{ target: 4222, published: '4333' }] }) },
    { lab: { ports: 4333 } },
  ],
  [
    'a shell as the entrypoint',
    {
      'compose.yml': compose({
        entrypoint: ['sh', '-c'],
        command: ['nats-server -p 4555 --user=bob --pass=s3cret'],
        network_mode: 'host',
      }),
    },
    { lab: { ports: 4555 }, logins: BOB },
  ],
  [
    'a shell as the command',
    { 'compose.yml': compose({ command: `sh -c "mkdir -p /d && exec nats-server --user 'bob' --pass -s3cret"` }) },
    { logins: BOB },
  ],
  [
    'an override',
    {
      'compose.yml': compose({ command: '-js' }),
      'compose.override.yml': 'services: { nats: { command: --user bob, ports: ["4333:4222"] } }',
    },
    { lab: { ports: 4333 }, logins: BOB },
  ],
  [
    'a server apart',
    { 'compose.yml': compose({}, { other: { image: 'nats' } }) },
    { lab: { nodes: 1 } },
    /service other/,
  ],
  [
    'a profile',
    { 'compose.yml': compose(PEER, { other: { ...PEER, profiles: ['t'] } }) },
    { lab: { nodes: 1 } },
    /service other/,
  ],
  [
    'a service that creates the streams',
    {
      'compose.yml': compose(
        {},
        { init: { image: 'natsio/nats-box:0.14', command: 'nats --password s3cret str add A' } },
      ),
    },
    { lab: { nodes: 1 } },
    /service init: its commands/,
  ],
  ['a cluster', { 'compose.yml': compose(PEER, { b: PEER, c: PEER }) }, { lab: { nodes: 3 } }],
  [
    'a mounted port',
    {
      'compose.yml': compose({ ports: ['4333:5000'], volumes: ['./n.conf:/nats-server.conf'] }),
      'n.conf': 'listen: 0.0.0.0:5000',
    },
    { lab: { ports: 4333 } },
  ],
  [
    'a configuration',
    {
      'nats.conf':
        'port: 4333\ninclude "more.conf"\njetstream { sync_interval: always }\nwebsocket { allowed_origins: ["https://shop.example"] }',
    },
    {
      lab: {
        ports: 4333,
        limits: { sync_interval: 'always' },
        websocket: { origins: ['localhost', 'https://shop.example'] },
      },
    },
    /line 2: include/,
  ],
])('`init` takes or names %s, and no password', (_, files, project, left = /^/) => {
  using folder = tempFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text);

  const taken = readEarlierSetUp(join(folder.path, Object.keys(files)[0] ?? ''));

  expect(parseProject(firstProject('a', { design: null }, taken)).file).toMatchObject(project);
  expect(taken.left.join('\n')).toMatch(left);
  expect(JSON.stringify(taken)).not.toContain('s3cret');
});
