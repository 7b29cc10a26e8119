import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findFirstPortForAnyShape, until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import type { RegionCopy } from '#features/fault/model/region-copies.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';

test('a lab of two regions and an edge: its streams, logins and addresses, and another shape with the same copies', async () => {
  await using lab = await CliLab.make(await findFirstPortForAnyShape());
  const resize = (shape: string) => {
    const file = join(lab.workspace, 'shape.yaml');
    writeFileSync(file, shape);
    return lab.run('resize', file);
  };
  await lab.run('up', '--detach');
  const east = 'regions: [{ name: east, nodes: 1 }, { name: west, nodes: 1 }]\nedges: [shop]';
  expect(await resize(east)).toMatchObject({ code: 0 });

  // Move the meta leader to the west region, to check that new streams are still placed in the east.
  await lab.run('stepdown', 'meta', '--prefer', 'n2');
  await lab.run('stream', 'add', 'ORDERS', '--subjects', 'orders.>');
  const copies = () => lab.json<RegionCopy[]>('recovery', 'list');
  expect(await lab.run('recovery', 'protect', 'ORDERS', '--to', 'west')).toMatchObject({ code: 0 });
  const isComplete = async () => (await copies())[0]?.missing === 0;
  await until('the copy is complete', isComplete, ASKED);

  const user = await lab.run('access', 'user', 'ann', '--publish', 'orders.>');
  expect(user, 'servers of edges reload too').toMatchObject({ code: 0, out: 'All nodes use it now.\n' });
  const { out } = await lab.run('connect');
  expect(out).toMatch(/^shop \(edge.+\): nats:\S+$/m);
  expect(out).toMatch(/^export NATS_URL='nats:[^,]+'$/m);
  expect((await lab.run('connect', '--user', 'ann')).err).toContain('ann may not publish to $JS.API.INFO');

  expect(await resize('regions: [{ name: rome, nodes: 1 }, { name: oslo, nodes: 1 }]')).toMatchObject({ code: 0 });
  const moved = { stream: 'ORDERS', from: 'rome', copy: 'ORDERS_WEST', to: 'oslo', at: 'following' };
  await until('the copy in the other region', async () => (await copies()).length > 0, ASKED);
  expect(await copies()).toMatchObject([moved]);
  expect(await lab.json<StreamSummary[]>('streams')).toHaveLength(2);
});
