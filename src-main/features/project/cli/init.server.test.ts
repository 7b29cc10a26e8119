import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

const COMPOSE = `services:
  db: { image: postgres }
  nats:
    image: docker.io/library/nats:alpine
    command: -js -m 8222 -DV -c /etc/nats/own.conf
    ports: ['4222:4222']
    volumes: ['./ops:/etc/nats:ro', 'data:/data']
`;
const CONF = `port: 4222
LIMIT = 4MB
max_payload: $LIMIT
websocket { port: 8080, no_tls: true }
authorization {
  users = [{ user: web, password: s3cret, allowed_connection_types: [STANDARD], permissions: { publish: "orders.>", subscribe: { deny: ["admin.>"] } } }]
}
`;

test('`init` starts from a Compose file and its server configuration, and lists what it leaves out', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(join(folder, 'ops'), { recursive: true });
  writeFileSync(join(folder, 'compose.yaml'), COMPOSE);
  writeFileSync(join(folder, 'ops/own.conf'), CONF);
  const jetlab = computer.jetlabIn(folder);

  const { code, out } = await jetlab('init', '--from', 'compose.yaml');

  expect(code).toBe(0);
  expect(out).toMatch(/the flag DV.*line 4: the settings of websocket.*line 6: the password of web/s);
  expect(out).toContain('line 6: allowed_connection_types of web');
  expect(out + readFileSync(join(folder, 'jetlab.yaml'), 'utf8')).not.toContain('s3cret');
  const up = await jetlab('up', '--detach');
  expect(up).toMatchObject({
    code: 0,
    out: expect.stringContaining('Made the server settings, the login mode, the user web.'),
  });
  const servers = /nats:\/\/[\d.:]+/.exec(up.out)?.[0] ?? '';
  await expect(connect({ servers })).rejects.toThrow(/Authorization/i);
  await using client = await connect({ servers, user: 'web', pass: 'web' });
  expect(client.info?.max_payload).toBe(4 * 1024 * 1024);
  await expect(client.subscribe('admin.all').closed).resolves.toMatchObject({
    message: expect.stringMatching(/Permissions/),
  });
});
