import { together, unproved } from '../evidence/poll-until.ts';
import { proveRate } from '../evidence/rate.ts';
import type { AnyJob, Proof } from '../fault.ts';
import { directionOf, nameLinks, type AimedLink } from '../link-aims.ts';
import { lineOf, rateOf } from '../link-effects.ts';
import type { FaultDirection } from '../model/fault.ts';
import type { ProbeDirection } from '../probe/route-probe.ts';
import { proveDirections, probeDirectionsOf, type Hop, type ProbePath } from './probe-paths.ts';

const DIAL_MS = 5_000;

/**
 * Proves the bandwidth limit in every limited direction of every link. The measurements run one after the other,
 * because each uses the full bandwidth of its link.
 */
export async function proveRates(
  job: AnyJob,
  direction: FaultDirection,
  paths: readonly ProbePath[],
  signal: AbortSignal,
): Promise<Proof> {
  const probeDirections = probeDirectionsOf(direction);
  const verdicts: Proof[] = [];
  for (const link of job.target.links) {
    if (link.kind !== 'client') continue;
    for (const probeDirection of probeDirections)
      verdicts.push(await proveClientRate(job, link, probeDirection, signal));
  }
  for (const path of paths) {
    const verdict = await proveDirections(job, path, probeDirections, async ({ name, direction, hop, probe }) => {
      const carrier = {
        send: (bytes: number) => probe.send(direction, bytes),
        arrived: () => probe.arrived(direction).messages,
        hasArrived: (messages: number, withinMs: number) => probe.hasArrived(direction, messages, withinMs),
      };
      return proveLane(job, name, hop, (measured) => proveRate({ ...measured, carrier, signal }));
    });
    verdicts.push(verdict);
  }
  return together(verdicts);
}

async function proveClientRate(
  job: AnyJob,
  link: Extract<AimedLink, { kind: 'client' }>,
  probeDirection: ProbeDirection,
  signal: AbortSignal,
): Promise<Proof> {
  const name = nameLinks([link], probeDirection);
  return proveLane(job, name, { link: link.id, direction: directionOf(link, probeDirection) }, async (measured) => {
    const carrier = await job.context.probeClient(link.to).open(DIAL_MS);
    if (carrier === null) return unproved(`${name}: a new client was not answered within ${DIAL_MS} ms.`);
    return proveRate({ ...measured, carrier, signal }).finally(() => carrier.close());
  });
}

async function proveLane(
  { context, links, target }: AnyJob,
  name: string,
  hop: Hop,
  prove: (
    measured: Pick<Parameters<typeof proveRate>[0], 'name' | 'context' | 'hops' | 'bytesPerSecond'>,
  ) => Promise<Proof>,
): Promise<Proof> {
  const bytesPerSecond = rateOf(links.modeOf(hop.link), hop.direction);
  if (bytesPerSecond === null) return unproved(`${name}: the limit is gone.`);
  const line = lineOf(links.modeOf(hop.link), hop.direction);
  const sharing = target.links.flatMap(({ id }) =>
    (['up', 'down'] as const).flatMap((direction) =>
      lineOf(links.modeOf(id), direction) === line ? { link: id, direction } : [],
    ),
  );
  return prove({ name, context, hops: line === null ? [hop] : sharing, bytesPerSecond });
}
