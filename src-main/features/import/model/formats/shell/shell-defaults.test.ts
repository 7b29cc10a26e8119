import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

const USES = [
  'nats kv add b --ttl §h',
  'nats stream add A_§ --subjects a',
  'DAYS=§\nnats stream add A --subjects a --max-age "${DAYS}d"',
  'kafka-topics --create --topic a --config retention.ms=§000',
];

test.each(['TTL_OF_TOKEN', 'USER_DAYS', 'PORT', 'DAYS_KEPT'])(
  'the default of %s is assumed wherever it counts',
  (name) => {
    const scripts = USES.map((use) => use.replace('§', `\${${name}:-7}`));

    expect(scripts.filter((script) => !gapsOf(script).includes(`${name} has its default`))).toEqual([]);
  },
);

test.each(['NATS_TOKEN', 'JWT_SECRET', 'API_KEY'])('the default of %s is never shown', (name) => {
  expect(gapsOf(`nats kv add b --description "\${${name}:-hunter2}"`)).toMatch(/default, which may be a secret\.$/);
});

test('the defaults of other services of a Compose file do not count', () => {
  const text = `services:
  web: { image: web, environment: { TIMEOUT: '\${TIMEOUT:-5s}' } }
  init: { image: box, command: 'nats stream add A --subjects a --replicas \${COPIES:-3}' }
`;

  expect(gapsOf(text)).toBe('Assumed, line 3: COPIES has its default, 3.');
});
