import type { World } from '#renderer/state/world.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import type { Action } from './action.ts';

/** An action with its context: one row of the palette. */
export interface Offer {
  /** A key that is unique among all rows of the palette: `node.kill n1`. */
  key: string;
  /** The section of the palette. `places` has the heading "Go to", and also holds the timeline events. */
  group: 'actions' | 'places';
  icon: IconName;
  title: string;
  detail: string;
  keys?: string | undefined;
  kind: 'plain' | 'hold';
  /** Additional words by which a search finds this row. */
  words?: string;
  /** Whether the row is hidden until the user types something. Set it where there are many similar rows. */
  onlyWhenSought?: boolean;
  /** The node that the action concerns, for searches that begin with `@`. */
  node?: string | undefined;
  cli: string | null;
  /**
   * Less destructive alternatives to this action: `on` is the node, and `keys` are the `key` values of the alternative
   * rows. The palette shows those below this row, under a heading such as "Less harm to n3".
   */
  gentler?: { on: string; keys: readonly string[] };
  run: (tools: Parameters<Action['run']>[1]) => Promise<void>;
}

/** Returns a feature's rows for the command palette, one for each action that can run in the current state. */
export type OfferSource = (world: World) => Offer[];

const sources = new Set<OfferSource>();

/** Adds a feature's rows to the command palette. Returns a function that removes them. */
export function registerOffers(source: OfferSource): () => void {
  sources.add(source);
  return () => sources.delete(source);
}

export function allOffers(world: World): Offer[] {
  return [...sources].flatMap((source) => source(world));
}

const withKeys = new Map<string, Action>();

/** Binds actions that need no context to their shortcuts. The shell listens for the keys. */
export function registerKeys(...actions: Action[]): void {
  for (const action of actions) {
    if (!action.keys) throw new Error(`${action.id} has no keys`);
    const other = withKeys.get(action.keys);
    if (other && other.id !== action.id) throw new Error(`${action.keys} is bound to ${other.id} and ${action.id}`);
    withKeys.set(action.keys, action);
  }
}

/** All actions with a shortcut, for the key listener and the shortcut sheet. */
export function boundActions(): Action[] {
  return [...withKeys.values()];
}

/** A section of the table of keyboard shortcuts. */
export interface KeyGroup {
  title: string;
  /** The group lists the actions whose ids begin with one of these prefixes. */
  actions?: readonly string[];
  /** Shortcuts that a component handles itself, without an action, as pairs of keys and description. */
  parts?: readonly (readonly [keys: string, text: string])[];
}

const keyGroups: KeyGroup[] = [];

export function registerKeyGroups(groups: readonly KeyGroup[]): void {
  keyGroups.push(...groups);
}

export function keyGroupsOfApps(): readonly KeyGroup[] {
  return keyGroups;
}
