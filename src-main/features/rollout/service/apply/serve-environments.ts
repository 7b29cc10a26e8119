import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { LAB } from '#features/design/model/environment.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import type { OpenedTarget } from '#features/target/service/target.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { environment } from '../../contract/environment.ts';
import {
  compareEnvironments,
  plannedEnvironment,
  type Environment,
  type EnvironmentSide,
} from '../../model/apply/environments.ts';
import { partFor } from '../../model/apply/repair.ts';
import { readLiveAssets } from './live-assets.ts';

interface EnvironmentOptions {
  open(connectionId: ConnectionId | null): Promise<OpenedTarget>;
  reader: DesignReader;
}

/**
 * Serves the commands that compare several clusters or designs side by side. If one of them cannot be read, its column
 * of the comparison shows the error.
 */
export function serveEnvironments({ open, reader }: EnvironmentOptions): Served<typeof environment> {
  const read = async (side: EnvironmentSide, plan: 'stated' | 'complete'): Promise<NonNullable<Environment>> => {
    if (isDesign(side)) return plannedEnvironment(await reader.read(side.design, 'apply'), side.environment, plan);
    const { target, extras, release } = await open(side);
    const live = await readLiveAssets(target.run.account, extras ?? { mappings: [], roles: [] }).finally(release);
    return { live, knowsAccount: extras !== null };
  };
  return serve(environment, {
    'environment.compare': async ({ sites }) => {
      const plan = sites.every(isDesign) ? 'complete' : 'stated';
      const all = await Promise.allSettled(sites.map((side) => read(side, plan)));
      return {
        environments: sites.map(labelOf).map((label, at) => {
          const result = all[at];
          return { label, error: result?.status === 'rejected' ? toErrorData(result.reason, label) : null };
        }),
        rows: compareEnvironments(all.map((result) => (result.status === 'fulfilled' ? result.value : null))),
      };
    },
    'environment.part': async ({ site, ...row }) => ({
      text: printDesign(partFor(row, await read(site, 'stated'), `${row.name} as in ${labelOf(site)}`)),
    }),
  });
}

function isDesign(side: EnvironmentSide): side is Extract<EnvironmentSide, object> {
  return typeof side === 'object' && side !== null;
}

function labelOf(side: EnvironmentSide): string {
  return isDesign(side) ? (side.environment ?? 'design') : (side?.slice(side.indexOf('/') + 1) ?? LAB);
}
