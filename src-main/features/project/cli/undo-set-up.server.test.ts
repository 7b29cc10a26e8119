import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

test('after `design undo`, `up` knows what came back, and neither reports a loss that did not happen', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const design = (stream: string, rest = ''): void =>
    writeFileSync(
      join(folder, 'design.yaml'),
      `version: 1\nname: a\nstreams:\n  - { subjects: [a.>], ${stream} }\n${rest}\n`,
    );
  const succeeds = async (...words: string[]): Promise<string> => {
    const { code, out, err } = await jetlab(...words);
    expect(code, out + err).toBe(0);
    return out + err;
  };
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\n');
  design('name: OLD', 'consumers:\n  - { stream: OLD, durable_name: c }');
  await succeeds('up', '--detach');
  for (const subject of ['a.x', 'a.y']) await succeeds('pub', subject, 'kept', '--count', '2');

  design('name: NEW');
  await succeeds('up', '--apply', '--confirm', 'OLD');
  await succeeds('design', 'undo');
  await succeeds('up', '--apply', '--confirm', 'OLD');
  await succeeds('design', 'undo');
  design('name: OLD');
  expect(await succeeds('up')).toContain('OLD/c');
  await succeeds('up', '--apply', '--confirm', 'OLD/c');
  // The set-up created the consumer OLD/c, and has now deleted it. If the user creates a consumer with the same name,
  // the next set-up must leave the user's consumer alone.
  await succeeds('consumer', 'add', 'OLD', 'c');
  expect(await succeeds('up')).not.toContain('OLD/c');

  for (const [limit, isLoss] of [
    ['max_age: 7d', false],
    ['max_msgs_per_subject: 2', false],
    ['max_msgs: 1', true],
  ] as const) {
    design(`name: OLD, ${limit}`);
    const applied = await succeeds('up', '--apply', '--confirm', 'OLD');
    const undone = await succeeds('design', 'undo');
    expect([applied.includes('--replace'), /--replace|lost/.test(undone)], applied + undone).toEqual([isLoss, isLoss]);
  }
});
