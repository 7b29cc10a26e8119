import { labError } from '../lab/model/errors.ts';
import { isOfVersion } from '../server/model/server-version.ts';
import type { ProgramSource, ProvisionContext, ServerProgram } from './source.ts';
import { SOURCES } from './sources/registry.ts';

/**
 * Finds the nats-server binary for the lab. Takes the first one found in the sources below, in this order. If
 * `context.version` is set, skips binaries of other versions.
 *
 *     JETLAB_NATS_SERVER > bundled with the app > verified cache > PATH > Debian archive > official release
 *
 * @throws `server-program-missing` with everything that Jetlab tried; `server-program-not-executable`, `-too-old` for a
 *   program that the user named; `server-program-changed` if a verified file has changed
 */
export async function resolveServerProgram(
  context: ProvisionContext,
  sources: readonly ProgramSource[] = SOURCES,
): Promise<ServerProgram> {
  const tried: string[] = [];
  for (const source of sources) {
    const lookup = await source.find(context);
    if ('found' in lookup) {
      const { version } = lookup.found;
      if (context.version === undefined || isOfVersion(version, context.version)) return lookup.found;
      tried.push(`${source.name}: it has ${version}`);
    } else if (lookup.absent !== null) tried.push(lookup.absent);
  }
  throw labError('server-program-missing', { tried, version: context.version });
}
