import { expect, test } from 'vitest';
import { additionsFor, readCheck, checkAdditions } from './additions.ts';

test.each([
  ['max_payload: 2MB\nlisten: 4222', { line: 2, reason: 'Jetlab sets listen itself' }],
  ['"Port" = 4222', { line: 1, reason: 'Jetlab sets port itself' }],
  ['cluster {\n  name: other\n}', { line: 1, reason: 'Jetlab sets cluster itself' }],
  ['mqtt {\n  port: 188{node}\n}\nwebsocket { port: 9000 }', null],
  ['max_payload: 2MB, http_port: 8222', { line: 1, reason: 'Jetlab sets http_port itself' }],
  ['{ "debug": true,\n"port": 1 }', { line: 2, reason: 'Jetlab sets port itself' }],
  ['debug: true\ninclude ./more.conf', { line: 2, reason: expect.stringContaining('included file') }],
  [
    'mqtt {\n  listen: $ADDRESS\n}',
    { line: 2, reason: expect.stringContaining('$ADDRESS comes from the environment') },
  ],
  ['mqtt { port: $MQTT_PORT }', null],
  ['# port: 1\n// listen: 2\nmax_payload: 2MB # port', null],
])('%j: %j', (text, problem) => {
  expect(checkAdditions(text)).toEqual(problem);
});

test('each node gets its own number', () => {
  expect(additionsFor('mqtt { port: 188{node} }', 'n2')).toBe('mqtt { port: 1882 }');
});

test.each([
  ['nats-server: /a/b.conf:33:1: unknown field "jetstrem"', 30, { line: 3, reason: 'unknown field "jetstrem"' }],
  [
    "nats-server: Parse error on line 34: 'Unexpected EOF'",
    30,
    { line: 4, reason: "Parse error on line 34: 'Unexpected EOF'" },
  ],
  ['nats-server: config is invalid (/a/b c/x.conf:37:2)', 30, { line: 7, reason: 'config is invalid' }],
  ['nats-server: Duplicate user "u" detected', 30, { line: null, reason: 'Duplicate user "u" detected' }],
])('reads what the server says: %s', (reported, before, problem) => {
  expect(readCheck(reported, before)).toEqual(problem);
});
