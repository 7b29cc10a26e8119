import type { FaultDirection, FaultRecipe, Injection } from '#broker/cluster/fault/model/fault.ts';
import { aimOf, otherDirection, directionsOn, type LinkTarget } from './link-target.ts';
import { ofKind, type LinkFaults } from './read-link.ts';

/** One step of applying a slider's value: injecting or clearing a fault. The order of steps matters. */
export type Step = { does: 'inject'; recipe: FaultRecipe } | { does: 'clear'; id: string };

/** The settings of a fault that slows a link down, without the link that it applies to. */
export type Shaping =
  | { kind: 'link.latency'; ms: number; jitterMs: number }
  | { kind: 'link.bandwidth'; bytesPerSecond: number }
  | { kind: 'link.slice'; maxBytes: number; delayMs: number };

/**
 * Plans the step that sets a link's delay, bandwidth limit or slicing. No step is needed to clear the old value: the
 * host itself ends any fault that the new fault completely replaces.
 */
export function planShape(target: LinkTarget, direction: FaultDirection, shaping: Shaping): Step[] {
  return [{ does: 'inject', recipe: shapeRecipe(target, direction, shaping) }];
}

/**
 * Plans the steps that clear a delay, bandwidth limit or slicing in one direction. If the fault to clear also affects
 * the other direction, a step first injects it again for only that other direction.
 */
export function planReset(
  faults: LinkFaults,
  target: LinkTarget,
  direction: FaultDirection,
  kind: Shaping['kind'],
): Step[] {
  const set = ofKind(faults, target, direction, kind);
  const kept = direction === 'both' ? [] : keepOtherDirection(set, target, otherDirection(direction));
  return [...kept, ...set.map((item) => ({ does: 'clear', id: item.id }) as const)];
}

function keepOtherDirection(
  set: readonly Injection[],
  target: LinkTarget,
  linkDirection: 'forward' | 'backward',
): Step[] {
  const last = set.findLast((item) => directionsOn(item, target).includes(linkDirection));
  const shaping = last && shapingOf(last);
  return shaping ? planShape(target, linkDirection, shaping) : [];
}

function shapingOf({ recipe }: Injection): Shaping | null {
  switch (recipe.kind) {
    case 'link.latency':
      return { kind: recipe.kind, ms: recipe.ms, jitterMs: recipe.jitterMs };
    case 'link.bandwidth':
      return { kind: recipe.kind, bytesPerSecond: recipe.bytesPerSecond };
    case 'link.slice':
      return { kind: recipe.kind, maxBytes: recipe.maxBytes, delayMs: recipe.delayMs };
    default:
      return null;
  }
}

export function shapeRecipe(target: LinkTarget, direction: FaultDirection, shaping: Shaping): FaultRecipe {
  const link = aimOf(target);
  return shaping.kind === 'link.latency' ? { ...shaping, link, direction, seed: 1 } : { ...shaping, link, direction };
}
