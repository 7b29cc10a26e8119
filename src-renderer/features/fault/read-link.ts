import type { FaultDirection, FaultKind, Injection } from '#broker/cluster/fault/model/fault.ts';
import { expandDirection, directionsOn, type LinkTarget, type Direction } from './link-target.ts';

/** The faults in one direction of a link. */
export interface DirectionFaults {
  latency: { ms: number; jitterMs: number } | null;
  bytesPerSecond: number | null;
  slice: { maxBytes: number; delayMs: number } | null;
  /** The fault that blocks this direction. */
  stop: Injection | null;
}

/**
 * The faults on the selected links, separately for each direction. If two faults have the same kind, the later one
 * applies, as it does in the proxy.
 */
export interface LinkFaults extends Record<Direction, DirectionFaults> {
  slowCloseMs: number | null;
  /** Every fault that affects the selected links, oldest first. */
  all: readonly Injection[];
}

export function isSetFault(injection: Injection): boolean {
  return injection.endedAt === null;
}

/**
 * Returns the faults that were active at a past moment, with `endedAt` reset to `null` so that they count as active.
 */
export function setAt(injections: readonly Injection[], moment: number): Injection[] {
  return injections
    .filter((injection) => injection.startedAt <= moment && (injection.endedAt === null || injection.endedAt > moment))
    .map((injection) => ({ ...injection, endedAt: null }));
}

/** Combines the active faults into their effect on the selected links. */
export function readLink(injections: readonly Injection[], target: LinkTarget): LinkFaults {
  const faults: LinkFaults = { forward: free(), backward: free(), slowCloseMs: null, all: [] };
  const all = injections.filter((injection) => isSetFault(injection) && directionsOn(injection, target).length > 0);
  for (const injection of all) {
    for (const direction of directionsOn(injection, target)) apply(injection, faults[direction]);
    if (injection.recipe.kind === 'link.slow-close') faults.slowCloseMs = injection.recipe.delayMs;
  }
  return { ...faults, all };
}

/** The active faults that affect at least one of these links. */
export function touching(injections: readonly Injection[], links: readonly string[]): Injection[] {
  return injections.filter((injection) => isSetFault(injection) && injection.resolved.some((id) => links.includes(id)));
}

function free(): DirectionFaults {
  return { latency: null, bytesPerSecond: null, slice: null, stop: null };
}

/** Records a fault's effect on one direction of a link. A cut takes precedence over a black hole or a hold. */
function apply(injection: Injection, direction: DirectionFaults): void {
  const { recipe } = injection;
  if (stops(injection) !== null) {
    if (direction.stop === null || stops(direction.stop) !== 'cut') direction.stop = injection;
  } else if (recipe.kind === 'link.latency') direction.latency = { ms: recipe.ms, jitterMs: recipe.jitterMs };
  else if (recipe.kind === 'link.bandwidth') direction.bytesPerSecond = recipe.bytesPerSecond;
  else if (recipe.kind === 'link.slice') direction.slice = { maxBytes: recipe.maxBytes, delayMs: recipe.delayMs };
}

/** How a fault blocks a link; `null` if it lets bytes pass. */
export function stops({ recipe }: Injection): 'cut' | 'black-hole' | 'hold' | null {
  switch (recipe.kind) {
    case 'link.cut':
      return 'cut';
    case 'link.black-hole':
      return 'black-hole';
    case 'link.hold':
      return 'hold';
    case 'split':
    case 'split.hub':
      return recipe.how;
    default:
      return null;
  }
}

/**
 * Reads one setting, such as the delay, for the chosen direction. Returns `null` if it is not set, and `mixed` if both
 * directions are chosen and differ.
 */
export function figureOf<T extends number>(
  faults: LinkFaults,
  direction: FaultDirection,
  pick: (direction: DirectionFaults) => T | null,
): T | 'mixed' | null {
  const [first, second] = expandDirection(direction).map((direction) => pick(faults[direction]));
  if (first === undefined) return null;
  return second === undefined || second === first ? first : 'mixed';
}

/** Returns the active faults of one kind that affect the selected links in a direction. */
export function ofKind(
  faults: LinkFaults,
  target: LinkTarget,
  direction: FaultDirection,
  kind: FaultKind,
): readonly Injection[] {
  const wanted = expandDirection(direction);
  return faults.all.filter(
    (item) => item.recipe.kind === kind && directionsOn(item, target).some((direction) => wanted.includes(direction)),
  );
}
