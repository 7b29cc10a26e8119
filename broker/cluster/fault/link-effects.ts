import { FREE, type Direction, type FlowShape, type LinkMode } from '../link/index.ts';

/** The effect of one fault on one link. */
export type LinkEffect =
  | { does: 'cut' }
  | { does: 'hold'; directions: readonly Direction[] }
  | { does: 'latency'; directions: readonly Direction[]; ms: number; jitterMs: number; seed: number }
  /** `lines` names the bandwidth limit of each direction. Links that use the same name share one limit. */
  | {
      does: 'bandwidth';
      directions: readonly Direction[];
      bytesPerSecond: number;
      lines?: Readonly<Record<Direction, string>> | undefined;
    }
  | { does: 'slice'; directions: readonly Direction[]; maxBytes: number; delayMs: number }
  | { does: 'slow-close'; delayMs: number };

/**
 * Combines the effects of several faults on one link into the link's mode. A cut overrides everything else. A hold
 * overrides the delays and limits in its direction. If two effects of the same kind act in one direction, the later one
 * wins.
 */
export function composeMode(effects: readonly LinkEffect[]): LinkMode {
  if (effects.some((effect) => effect.does === 'cut')) return { at: 'reset' };
  const [up, down] = [composeFlow(effects, 'up'), composeFlow(effects, 'down')];
  if (up.held && down.held) return { at: 'hold', direction: 'both' };
  const slowCloseMs = effects.findLast((effect) => effect.does === 'slow-close')?.delayMs ?? 0;
  const isShaped = slowCloseMs > 0 || [up, down].some((flow) => flow.latency ?? flow.bandwidth ?? flow.slice);
  if (isShaped) return { at: 'shape', up, down, slowCloseMs };
  if (up.held || down.held) return { at: 'hold', direction: up.held ? 'up' : 'down' };
  return { at: 'pass' };
}

function composeFlow(effects: readonly LinkEffect[], direction: Direction): FlowShape {
  const flow = { ...FREE };
  for (const effect of effects) {
    if (!('directions' in effect) || !effect.directions.includes(direction)) continue;
    switch (effect.does) {
      case 'hold':
        flow.held = true;
        break;
      case 'latency':
        flow.latency = { ms: effect.ms, jitterMs: effect.jitterMs, seed: effect.seed };
        break;
      case 'bandwidth':
        flow.bandwidth = {
          bytesPerSecond: effect.bytesPerSecond,
          ...(effect.lines && { line: effect.lines[direction] }),
        };
        break;
      case 'slice':
        flow.slice = { maxBytes: effect.maxBytes, delayMs: effect.delayMs };
        break;
    }
  }
  return flow;
}

/**
 * Whether the effect `later` completely replaces `earlier`: it is of the same kind, and covers all directions of
 * `earlier`. Cuts and holds are never replaced; both faults stay active.
 */
export function isReplacedBy(earlier: LinkEffect, later: LinkEffect): boolean {
  if (earlier.does !== later.does || earlier.does === 'cut' || earlier.does === 'hold') return false;
  if (!('directions' in earlier) || !('directions' in later)) return true;
  return earlier.directions.every((direction) => later.directions.includes(direction));
}

/** Returns the latency that the link adds in this direction, in milliseconds. */
export function delayOf(mode: LinkMode, direction: Direction): number {
  return mode.at === 'shape' ? (mode[direction].latency?.ms ?? 0) : 0;
}

/**
 * The name of the bandwidth limit that this direction shares with other links; `null` if it has a limit of its own, or
 * none.
 */
export function lineOf(mode: LinkMode, direction: Direction): string | null {
  return mode.at === 'shape' ? (mode[direction].bandwidth?.line ?? null) : null;
}

/** The limit for this direction in bytes per second; `null` if there is none. */
export function rateOf(mode: LinkMode, direction: Direction): number | null {
  if (mode.at !== 'shape') return null;
  const { bandwidth, slice } = mode[direction];
  const rates = [
    ...(bandwidth === null ? [] : [bandwidth.bytesPerSecond]),
    ...(slice === null ? [] : [(slice.maxBytes * 1_000) / slice.delayMs]),
  ];
  return rates.length === 0 ? null : Math.min(...rates);
}
