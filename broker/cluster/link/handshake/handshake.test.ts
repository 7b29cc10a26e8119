import * as fc from 'fast-check';
import { generate } from 'mqtt-packet';
import { expect, test } from 'vitest';
import type { ConnectInfo } from '../connect-info.ts';
import { allowsOrigin, type ClientProtocol } from '../model/listeners.ts';
import { filtersFor } from './filters.ts';
import { CHECKED_ORIGIN } from './handshake.ts';

const ADMISSION = { origins: ['localhost'], logins: [{ user: 'ann', password: 'sécret' }] };

/**
 * Sends these bytes in pieces through the handshake filter, as a client from the network. Returns the bytes that
 * passed, and the admitted client or the reason for its refusal.
 */
function send(protocol: ClientProtocol, bytes: Buffer, cuts: number[] = []) {
  const seen = { passed: '', client: null as ConnectInfo | null, reason: null as string | null };
  const { up } = filtersFor({ protocol, address: '10.0.0.1' }, ADMISSION, {
    admitted: (client) => (seen.client = client),
    refused: ({ reason }) => (seen.reason = reason),
  });
  const stage = up?.({ push: (chunk) => (seen.passed += chunk.toString('latin1')), end() {}, drained() {} });
  const ends = [...cuts.map((cut) => cut % bytes.length).toSorted((a, b) => a - b), bytes.length];
  ends.forEach((end, i) => stage?.push(bytes.subarray(ends[i - 1] ?? 0, end)));
  return seen;
}

function upgrade(path: string, origin: string): Buffer {
  return Buffer.from(`GET ${path} HTTP/1.1\r\nHost: lab\r\nUpgrade: websocket\r\nOrigin: ${origin}\r\n\r\n`);
}

/** Splits the payload at `cut` into two masked WebSocket frames, and puts a ping frame between them. */
function frames(payload: Buffer, cut: number): Buffer {
  const key = [7, 99, 0, 250];
  const frame = (first: number, data: Buffer): number[] => [
    first,
    ...(data.length < 126 ? [0x80 + data.length] : [0x80 + 126, data.length >> 8, data.length & 0xff]),
    ...key,
    ...data.map((byte, i) => byte ^ (key[i % 4] ?? 0)),
  ];
  const at = cut % payload.length;
  return Buffer.from([
    ...frame(0x02, payload.subarray(0, at)),
    ...frame(0x89, Buffer.from('x')),
    ...frame(0x80, payload.subarray(at)),
  ]);
}

const Client = fc.record({
  speaks: fc.constantFrom('nats', 'mqtt'),
  isFramed: fc.boolean(),
  name: fc.stringMatching(/^[a-z]{1,300}$/, { size: 'max' }),
  user: fc.constantFrom('ann', 'ann', 'lab', undefined),
  pass: fc.constantFrom('sécret', 'sécret', 'lab', '', undefined),
  hasWill: fc.boolean(),
  cuts: fc.array(fc.nat(), { minLength: 1, maxLength: 6 }),
});

test('only a client with the right login passes, in any protocol and however its bytes are cut', async () => {
  await fc.assert(
    fc.property(Client, ({ speaks, isFramed, name, user, pass, hasWill, cuts }) => {
      const login = {
        ...(user && { username: user }),
        ...(user && pass !== undefined && { password: Buffer.from(pass) }),
      };
      const will = hasWill && { will: { topic: 'gone', payload: Buffer.from('ann') } };
      const hello =
        speaks === 'nats'
          ? Buffer.from(`CONNECT ${JSON.stringify({ name, user, pass })}\r\nPING\r\n`)
          : generate({ cmd: 'connect', protocolVersion: 4, clientId: name, ...login, ...will });
      const path = speaks === 'mqtt' ? '/mqtt' : '/';
      const body = isFramed ? frames(hello, cuts[0] ?? 0) : hello;
      const seen = isFramed
        ? send('websocket', Buffer.concat([upgrade(path, 'http://localhost:5173'), body]), cuts)
        : send(speaks, body, cuts);

      const isRight = user === 'ann' && pass === 'sécret';
      const head = isFramed ? upgrade(path, CHECKED_ORIGIN) : Buffer.alloc(0);
      expect(seen.passed).toBe(Buffer.concat(isRight ? [head, body] : [head]).toString('latin1'));
      expect(seen.client?.name).toBe(isRight ? name : undefined);
      expect(seen.reason === null).toBe(isRight);
      expect(seen.reason ?? '').not.toContain('sécret');
    }),
    { numRuns: 500 },
  );
});

test.each([
  ['nats', 'PUB orders 0\r\n\r\n', 'no user and password'],
  ['nats', 'GET / HTTP/1.1\r\n', 'WebSocket listener has ports of its own'],
  ['nats', '\u0016\u0003\u0001', 'TLS'],
  ['nats', 'x'.repeat(300_000), 'did not log in'],
  ['mqtt', 'CONNECT {}\r\n', 'does not speak MQTT'],
  ['mqtt', generate({ cmd: 'connect', protocolVersion: 5, clientId: 'a' }).toString('latin1'), 'MQTT 5'],
  ['websocket', '\u0016\u0003\u0001', 'must begin with ws://'],
  ['websocket', upgrade('/', 'https://example.com').toString(), 'The origin https://example.com is not allowed'],
  ['websocket', upgrade('/', 'null').toString(), 'has no origin'],
] as const)('a mistake on the %s port is named, and nothing passes (%#)', (protocol, text, reason) => {
  const seen = send(protocol, Buffer.from(text, 'latin1'));

  expect(seen).toEqual({ passed: '', client: null, reason: expect.stringContaining(reason) });
});

test('an origin is allowed if it is local or listed, and a look-alike is not', () => {
  const allowed = ['localhost', 'HTTPS://App.example.com:443/'];
  const good = [
    'http://localhost:5173',
    'https://shop.localhost',
    'http://127.0.0.1:3000',
    'http://[::1]:80',
    'https://app.example.com',
  ];
  const bad = [
    'http://localhost.example.com',
    'http://127.0.0.1.example.com',
    'http://app.example.com',
    'https://app.example.com:8443',
    'null',
    '',
  ];

  expect([...good, ...bad].filter((origin) => allowsOrigin(allowed, origin))).toEqual(good);
  expect(allowsOrigin(['https://app.example.com'], 'http://localhost:5173')).toBe(false);
});
