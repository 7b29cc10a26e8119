import type { FaultDirection } from '#broker/cluster/fault/model/fault.ts';
import { writeFaultCommand } from '#features/fault/model/fault-command.ts';
import { defineAction, type Action } from '#renderer/actions/index.ts';
import { useFaultBound } from '#renderer/state/fault-bound.ts';
import type { World } from '#renderer/state/world.ts';
import { faultAction, inject, isRunning } from './fault-action.ts';
import { bandwidthScale, writeMs } from './fault-scales.ts';
import { planReset, planShape, shapeRecipe, type Shaping, type Step } from './link-plan.ts';
import { aimOf, targetName, directionNames, type LinkTarget, type Direction } from './link-target.ts';
import { readLink, stops } from './read-link.ts';

export interface OnLink {
  target: LinkTarget;
}

/**
 * Creates the `available` check of an action that blocks links. The action is disabled while the links are already cut,
 * or already blocked in the way that `how` names.
 */
function notYet(how: 'cut' | 'black-hole' | 'hold', linkDirection?: Direction) {
  return ({ target }: OnLink, world: World): true | string => {
    const { forward, backward } = readLink(world.faults ?? [], target);
    const on = linkDirection ? [linkDirection === 'forward' ? forward : backward] : [forward, backward];
    const isSo = on.every(({ stop }) => stop !== null && (stops(stop) === how || stops(stop) === 'cut'));
    return !isSo || `A fault already blocks the ${targetName(target)} link.`;
  };
}

export const cutLink = faultAction<OnLink>({
  id: 'fault.cut',
  icon: 'cut',
  title: ({ target }) => {
    if (target.at === 'client') return `Cut the clients of ${target.node} off`;
    if (target.at !== 'site') return `Cut ${targetName(target)}`;
    return `Cut ${target.from} off${target.to === null ? '' : ` from ${target.to}`}`;
  },
  detail: () => 'resets open and new connections',
  available: notYet('cut'),
  recipe: ({ target }) => ({ kind: 'link.cut', link: aimOf(target) }),
});

export const blackHoleLink = faultAction<OnLink>({
  id: 'fault.blackHole',
  icon: 'black-hole',
  label: 'Black hole',
  title: ({ target }) => `Black hole ${theTarget(target)}`,
  detail: () => 'connections stay open, no data passes',
  available: notYet('black-hole'),
  recipe: ({ target }) => ({ kind: 'link.black-hole', link: aimOf(target) }),
});

export const holdLink = faultAction<OnLink & { way: Direction }>({
  id: 'fault.hold',
  icon: 'pause',
  title: ({ target, way }) => `Hold data: ${directionNames(target)[way]}`,
  detail: () => 'holds data back in one direction only',
  available: (context, world) => notYet('hold', context.way)(context, world),
  recipe: ({ target, way }) => ({ kind: 'link.hold', link: aimOf(target), direction: way }),
});

export interface OnShape extends OnLink {
  direction: FaultDirection;
}

/** Slows a link down: injects a delay, a bandwidth limit, or slicing of its data into small pieces. */
export const shapeLink = defineAction<OnShape & { shaping: Shaping }>({
  id: 'fault.shape',
  icon: 'bolt',
  kind: 'plain',
  title: ({ target, shaping }) => `${shapeVerb(shaping)} ${theTarget(target)} ${shapeFigure(shaping)}`,
  cli: ({ target, direction, shaping }) =>
    writeFaultCommand(shapeRecipe(target, direction, shaping), { boundMs: useFaultBound.getState().boundMs }),
  available: (_, world) => isRunning(world),
  run: ({ target, direction, shaping }, tools) => take(planShape(target, direction, shaping), tools),
});

/** Removes a link's delay, bandwidth limit or slicing. */
export const resetShape = defineAction<OnShape & { shape: Shaping['kind'] }>({
  id: 'fault.resetShape',
  icon: 'restart',
  kind: 'plain',
  title: ({ target }) => `Remove the fault from ${theTarget(target)}`,
  available: (_, world) => isRunning(world),
  run: ({ target, direction, shape }, tools) =>
    take(planReset(readLink(tools.world.faults ?? [], target), target, direction, shape), tools),
});

/** Delays the moment when the other side sees that a connection was closed. A delay of 0 clears the fault. */
export const slowClose = defineAction<OnLink & { delayMs: number }>({
  id: 'fault.slowClose',
  icon: 'clock',
  kind: 'plain',
  title: ({ target, delayMs }) => `Close connections of ${theTarget(target)} ${delayMs} ms late`,
  cli: ({ target, delayMs }) =>
    writeFaultCommand(
      { kind: 'link.slow-close', link: aimOf(target), delayMs },
      { boundMs: useFaultBound.getState().boundMs },
    ),
  available: (_, world) => isRunning(world),
  run({ target, delayMs }, tools) {
    if (delayMs > 0) return inject({ kind: 'link.slow-close', link: aimOf(target), delayMs }, tools);
    const set = readLink(tools.world.faults ?? [], target).all.filter((item) => item.recipe.kind === 'link.slow-close');
    return take(
      set.map(({ id }) => ({ does: 'clear', id })),
      tools,
    );
  },
});

/** Runs the steps in sequence, because a step may depend on the previous one. */
async function take(steps: readonly Step[], tools: Parameters<Action['run']>[1]): Promise<void> {
  for (const step of steps) {
    if (step.does === 'inject') await inject(step.recipe, tools);
    else await tools.host.call('fault.clear', { id: step.id });
  }
}

function shapeVerb({ kind }: Shaping): string {
  return { 'link.latency': 'Delay', 'link.bandwidth': 'Limit', 'link.slice': 'Slice' }[kind];
}

function shapeFigure(shaping: Shaping): string {
  switch (shaping.kind) {
    case 'link.latency':
      return `by ${writeMs(shaping.ms)}`;
    case 'link.bandwidth':
      return `to ${bandwidthScale.format(shaping.bytesPerSecond)}`;
    case 'link.slice':
      return `into ${shaping.maxBytes} B every ${shaping.delayMs} ms`;
  }
}

function theTarget(target: LinkTarget): string {
  const hasName = target.at === 'pair' || (target.at === 'site' && target.to !== null);
  return hasName ? targetName(target) : `the ${targetName(target)}`;
}
