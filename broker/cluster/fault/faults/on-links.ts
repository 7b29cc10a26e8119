import type { AnyJob, FaultTarget } from '../fault.ts';
import { aimLinks, nameLinks, nodesOf, type AimedLink } from '../link-aims.ts';
import type { LinkEffect } from '../link-effects.ts';
import type { FaultDirection, LinkAim } from '../model/fault.ts';
import type { Roles } from '../roles.ts';

/**
 * Returns the `FaultTarget` of a link fault. `words` turns the name of the links, such as "n1–n2", into the fault's
 * title, such as "n1–n2 cut".
 */
export async function onLinks(
  fault: string,
  options: { link: LinkAim; direction?: FaultDirection; roles: Roles; words(name: string): string },
): Promise<FaultTarget> {
  const links = await aimLinks(fault, options.link, options.roles);
  const title = options.words(nameLinks(links, options.direction ?? 'both'));
  return { title, resolved: links.map((link) => link.id), nodes: nodesOf(links), links };
}

/** Applies the effect to all links that the fault hits. Returns the function that removes it. */
export async function putOnLinks(job: AnyJob, effectOn: (link: AimedLink) => LinkEffect): Promise<() => Promise<void>> {
  await job.links.set(job.id, new Map(job.target.links.map((link) => [link.id, effectOn(link)])));
  return () => job.links.remove(job.id);
}

export type RouteLink = Extract<AimedLink, { kind: 'route' }>;

export function routesOf(links: readonly AimedLink[]): RouteLink[] {
  return links.filter((link) => link.kind === 'route');
}
