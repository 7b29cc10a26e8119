import { commandHere } from '#renderer/state/command-target.ts';
import type { World } from '#renderer/state/world.ts';
import { availability, type Action } from './action.ts';
import type { Offer } from './registry.ts';
import { runAction } from './run-action.ts';

interface OfferExtras {
  group?: Offer['group'];
  words?: string;
  node?: string;
  gentler?: NonNullable<Offer['gentler']>;
  onlyWhenSought?: boolean;
}

/**
 * Returns an array with the command palette's row for an action in this context. The array is empty while the action
 * cannot run.
 */
export function offer<C>(action: Action<C>, context: C, world: World, extras: OfferExtras = {}): Offer[] {
  if (availability(action, context, world) !== true) return [];
  const { group = 'actions', ...rest } = extras;
  const command = action.cli?.(context, world) ?? null;
  return [
    {
      key: offerKey(action, context),
      group,
      icon: action.icon,
      title: action.title(context),
      detail: action.detail?.(context, world) ?? '',
      keys: action.keys,
      kind: action.kind,
      cli: command && commandHere(world, command),
      ...rest,
      run: (tools) => runAction(action, context, tools),
    },
  ];
}

export function offerKey<C>(action: Action<C>, context: C): string {
  return context === null ? action.id : `${action.id} ${JSON.stringify(context)}`;
}
