import { together, unproved } from '../evidence/poll-until.ts';
import { measureRoundTrip, proveRoundTrip } from '../evidence/round-trip.ts';
import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault, type AnyJob, type Proof } from '../fault.ts';
import { directionsOf, nameEnds, nameLinks, type AimedLink } from '../link-aims.ts';
import { delayOf } from '../link-effects.ts';
import { onLinks, putOnLinks } from './on-links.ts';
import { nothingBefore, withProbePaths, type Hop, type ProbePath } from './probe-paths.ts';

const DIAL_MS = 1_000;
/** The longest round trip before the fault. A busy machine can hold one for more than a second. */
const BASE_MS = 5_000;

/** Delays the data on a link by `ms`, plus or minus `jitterMs`, in one direction or both. */
export const linkLatency = defineFault({
  kind: 'link.latency',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link, direction, ms, jitterMs }, roles) => {
    const jitter = jitterMs === 0 ? '' : ` ± ${jitterMs}`;
    return onLinks('A delay', { link, direction, roles, words: (name) => `${name} +${ms}${jitter} ms` });
  },
  inject: async (job) => {
    const { target, recipe } = job;
    return withProbePaths(job, recipe.direction, async (paths) => {
      const clients = target.links.filter((link) => link.kind === 'client');
      const before = {
        paths: await Promise.all(paths.map((path) => usualOverPath(job, path))),
        clients: await Promise.all(clients.map((link) => usualOfClient(job, link))),
      };
      const { ms, jitterMs, seed } = recipe;
      const heal = await putOnLinks(job, (link) => {
        return { does: 'latency', directions: directionsOf(link, recipe.direction), ms, jitterMs, seed };
      });
      return {
        facts: { ms, jitterMs, seed },
        heal,
        prove: async (signal) => {
          const verdicts = [
            ...paths.map((path, i) => provePath(job, path, { beforeMs: before.paths[i] ?? null, jitterMs, signal })),
            ...clients.map((link, i) =>
              proveClient(job, link, { beforeMs: before.clients[i] ?? null, jitterMs, signal }),
            ),
          ];
          return together(await Promise.all(verdicts));
        },
      };
    });
  },
});

type Client = Extract<AimedLink, { kind: 'client' }>;

interface Known {
  /**
   * The round trip before this fault, in milliseconds. 0 if another latency fault is active, because the undelayed time
   * cannot be measured then. `null` if no data passed.
   */
  beforeMs: number | null;
  jitterMs: number;
  signal: AbortSignal;
}

/** Returns how many milliseconds the active latency faults add to a round trip over these hops. */
function addedOn({ links }: AnyJob, hops: readonly (Hop | null)[]): number {
  return hops.reduce((sum, hop) => sum + (hop === null ? 0 : delayOf(links.modeOf(hop.link), hop.direction)), 0);
}

/** The delay and the jitter that a round trip over these hops must show. */
function expectedOn(job: AnyJob, hops: readonly (Hop | null)[], jitterMs: number) {
  const delayed = hops.filter((hop) => addedOn(job, [hop]) > 0);
  return { addedMs: addedOn(job, delayed), jitterMs: jitterMs * delayed.length };
}

function hopsOfClient({ id }: Client): Hop[] {
  return [
    { link: id, direction: 'up' },
    { link: id, direction: 'down' },
  ];
}

async function usualOverPath(job: AnyJob, path: ProbePath): Promise<number | null> {
  if (addedOn(job, Object.values(await path.hops())) > 0) return 0;
  return path.probe === null ? null : measureRoundTrip(path.probe, BASE_MS);
}

async function usualOfClient(job: AnyJob, link: Client): Promise<number | null> {
  if (addedOn(job, hopsOfClient(link)) > 0) return 0;
  const connection = await job.context.probeClient(link.to).open(DIAL_MS);
  if (connection === null) return null;
  return measureRoundTrip(connection, BASE_MS).finally(() => connection.close());
}

async function provePath(job: AnyJob, path: ProbePath, { beforeMs, ...o }: Known): Promise<Proof> {
  const name = nameEnds(path, 'both');
  if (path.probe === null || beforeMs === null) return nothingBefore(path);
  const expected = expectedOn(job, Object.values(await path.hops()), o.jitterMs);
  return proveRoundTrip({ ...o, ...expected, name, beforeMs, direction: path.probe });
}

async function proveClient(job: AnyJob, link: Client, { beforeMs, ...o }: Known): Promise<Proof> {
  const name = nameLinks([link], 'both');
  if (beforeMs === null) return nothingBefore({ from: 'Applications', to: link.to });
  const expected = expectedOn(job, hopsOfClient(link), o.jitterMs);
  const connection = await job.context.probeClient(link.to).open(DIAL_MS + 4 * expected.addedMs);
  if (connection === null)
    return unproved(`${name}: a new client was not answered within ${DIAL_MS + 4 * expected.addedMs} ms.`);
  return proveRoundTrip({ ...o, ...expected, name, beforeMs, direction: connection }).finally(() => connection.close());
}
