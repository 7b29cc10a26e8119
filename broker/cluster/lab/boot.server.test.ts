import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startTestCluster, testServerProgram } from '#broker/testing/index.ts';

test.skipIf(process.platform === 'win32')('a start restarts nodes that elect no meta leader', async () => {
  await using dir = await mkdtempDisposable(join(tmpdir(), 'jetlab-test-'));
  const path = join(dir.path, 'nats-server');
  // The first processes of n1 and n3 may send no vote over a route.
  const script = `#!/bin/sh
for config; do :; done
if grep -q 'server_name: "n[13]"' "$config" && mkdir "$config.muted" 2>/dev/null; then
  sed 's/^cluster {/& permissions { export { deny: "$NRG.>" } }/' "$config" >"$config.muted/conf"
  config="$config.muted/conf"
fi
exec '${testServerProgram().path}' -c "$config"
`;
  await writeFile(path, script, { mode: 0o755 });
  await using lab = await startTestCluster({ program: { path }, start: false });
  const restarted: string[] = [];
  lab.cluster.onState((node, state) => state.at === 'stopping' && restarted.push(node));

  expect(await lab.cluster.start()).toEqual({ unlisted: [], unhealthy: [] });
  expect(restarted.toSorted()).toEqual(['n1', 'n2', 'n3']);
});
