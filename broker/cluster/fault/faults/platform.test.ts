import { expect, test } from 'vitest';
import type { FaultContext } from '../fault-context.ts';
import { LinkFaults } from '../link-faults.ts';
import { nodeStop } from './node-stop.ts';

test('refuses a graceful stop on Windows and gives the reason', async () => {
  const done: string[] = [];
  const context = { platform: 'win32', stop: async () => void done.push('stop') } as unknown as FaultContext;
  const links = new LinkFaults({ setMode: async () => undefined, onReplaced: () => undefined });
  const recipe = { kind: 'node.stop', aim: { by: 'node', node: 'n1' } } as const;
  const target = { title: 'n1 stopped', resolved: ['n1'], nodes: ['n1'], links: [] };

  const stopping = nodeStop.inject({ id: 'x', recipe, target, context, links, by: 'app' });

  await expect(stopping).rejects.toMatchObject({
    code: 'unsupported-here',
    message: expect.stringContaining('Windows has no signal for a graceful stop') as string,
  });
  expect(done).toEqual([]);
});
