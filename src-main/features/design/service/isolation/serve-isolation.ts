import { resolveServerProgram, type ProvisionContext } from '#broker/cluster/provision/index.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { isolation } from '../../contract/isolation.ts';
import type { DesignReader } from '../design-reader.ts';
import { tryAccesses } from './try-access.ts';

/**
 * Serves `isolation.try`, which tests on a running nats-server what a design's roles may publish and receive.
 *
 * @param where the context for finding the nats-server binary, the same as for the lab
 */
export function serveIsolation(
  reader: DesignReader,
  where: Omit<ProvisionContext, 'onProgress'>,
): Served<typeof isolation> {
  return serve(isolation, {
    'isolation.try': async ({ design, accesses }) => {
      const planned = await reader.read(design, 'apply');
      const program = await resolveServerProgram({ ...where, onProgress: () => undefined });
      return tryAccesses(program.path, planned, accesses);
    },
  });
}
