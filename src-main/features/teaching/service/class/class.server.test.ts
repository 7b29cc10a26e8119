import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { canUnshare } from '#broker/testing/can-unshare.ts';

const SCRIPT = join(import.meta.dirname, 'testing/share-in-namespace.ts');
/** Sets up the address 10.77.0.1 in a new network namespace, which no other process uses, and runs the script. */
const IN_NAMESPACE = 'ip link set lo up && ip addr add 10.77.0.1/24 dev lo && exec "$0" "$1"';

test.skipIf(!canUnshare())('thirty learners guess within 10 s, and nothing else answers on the network', async () => {
  const args = ['-rn', 'sh', '-c', IN_NAMESPACE, process.execPath, SCRIPT];
  const { stdout } = await promisify(execFile)('unshare', args, { timeout: 240_000 });
  const seen = JSON.parse(/^SEEN (.*)$/m.exec(stdout)?.[1] ?? '{}') as Record<string, unknown>;

  expect(seen).toMatchObject({
    before: [],
    refused: 'lecture-not-open',
    shared: ['10.77.0.1:4280'],
    guesses: 30,
    learners: 30,
    sees: ['How many are stored?'],
    after: [],
    room: null,
    run: null,
  });
  expect(seen['tookMs']).toBeLessThan(10_000);
});
