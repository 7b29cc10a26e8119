import { expect, test } from 'vitest';
import { z } from 'zod';
import { FaultRecipe } from './fault.ts';

/* A fault can only affect the lab, because a recipe cannot name anything else. */

test('a recipe has no field for a process, a port, a path or a host', () => {
  const fields = new Set<string>();
  const collect = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if ('properties' in value && typeof value.properties === 'object') {
      for (const name of Object.keys(value.properties ?? {})) fields.add(name);
    }
    Object.values(value).forEach(collect);
  };
  collect(z.toJSONSchema(FaultRecipe, { io: 'input' }));

  expect([...fields].filter((name) => /pid|port|path|file$|host|url|address|signal|command/i.test(name))).toEqual([]);
  expect([...fields].sort()).toMatchInlineSnapshot(`
    [
      "aim",
      "aims",
      "around",
      "by",
      "bytesPerSecond",
      "client",
      "consumer",
      "count",
      "delayMs",
      "direction",
      "from",
      "group",
      "groups",
      "holding",
      "how",
      "hub",
      "jitterMs",
      "kind",
      "link",
      "maxBytes",
      "maxFileBytes",
      "ms",
      "node",
      "preferred",
      "program",
      "seed",
      "site",
      "stream",
      "subject",
      "to",
      "version",
      "workMs",
    ]
  `);
});

test.each([
  { kind: 'node.kill', aim: { by: 'node', node: '4711' } },
  { kind: 'node.kill', aim: { by: 'node', node: '../n1' } },
  { kind: 'node.kill', aim: { by: 'pid', pid: 1 } },
  { kind: 'link.cut', link: { from: { by: 'node', node: 'n1' }, to: { by: 'node', node: '10.0.0.1' } } },
  { kind: 'link.cut', link: { client: { by: 'node', node: 'n1' }, around: { by: 'node', node: 'n1' } } },
  { kind: 'consumer.nak', stream: 'ORDERS', consumer: 'billing.>' },
  { kind: 'consumer.nak', stream: 'ORDERS.*', consumer: 'billing' },
  { kind: 'consumer.nak', stream: '$JS.API', consumer: 'billing' },
  { kind: 'shell', command: 'ls' },
])('refuses the fault recipe %j', (recipe) => {
  expect(FaultRecipe.safeParse(recipe).success).toBe(false);
});
