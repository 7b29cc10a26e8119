import { pathOfDesign } from '#renderer/features/design/designer-path.ts';
import { createDesign, shown } from '#renderer/features/design/document/design-files.ts';
import { valueNow } from '#renderer/features/files/value-now.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';

const NAME = 'cluster';

/**
 * Generates a design from the running cluster, and opens it in the System view. If an earlier call produced exactly the
 * same design, that one is opened instead of a new copy.
 */
export function drawCluster(host: HostClient): Promise<void> {
  return shown('Jetlab could not read the cluster', async () => {
    const { text } = await host.call('design.discover', { seconds: 0, name: NAME, withBuckets: true });
    const earlier = (await valueNow(host, 'design.files', null)).filter(({ id }) => id.startsWith(NAME));
    for (const { id } of earlier) {
      if ((await host.call('design.read', { id })).text === text) return navigate(pathOfDesign(id, 'system'));
    }
    await createDesign(host, NAME, text, 'system');
  });
}
