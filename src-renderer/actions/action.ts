import { compareVersions } from '#basics/nats/config-field.ts';
import type { HostClient } from '#renderer/host/index.ts';
import type { World } from '#renderer/state/world.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';

/**
 * Something the user can do. Menus, buttons, keys and the palette all use this one definition. `C` is the context that
 * it acts on, such as `{ node: 'n1' }`.
 */
export interface Action<C = null> {
  /** The unique id, such as `node.kill`. */
  id: string;
  icon: IconName;
  /** A verb with its object: "Kill n1". */
  title: (context: C) => string;
  /** The verb alone, for use where the object is in view: "Kill −9". Defaults to the title. */
  label?: string;
  /** The text after the title in the palette, such as "SIGKILL, storage stays". */
  detail?: (context: C, world: World) => string;
  /** The keyboard shortcut, such as `Mod+Shift+K`. `Mod` is Ctrl, or Command on macOS. */
  keys?: string;
  /**
   * `plain` runs at once. `hold`, for destructive actions, runs only after the button or Enter was held down for 900
   * ms.
   */
  kind: 'plain' | 'hold';
  /**
   * The word that a hold button shows once the hold is complete, such as "Killed". Absent if the action only opens a
   * dialog.
   */
  done?: string;
  /** The same action as a terminal command; `null` if there is none. */
  cli?: (context: C, world: World) => string | null;
  /** Set if the action changes nothing in the lab. It then stays enabled while the timeline shows a past moment. */
  worksInPast?: true;
  /** Set if the action changes nothing on the servers. It is then also allowed on a read-only connection. */
  reads?: true;
  /** The first version of nats-server that supports the action. */
  since?: string;
  /** Returns `true` if the action can run, or else a sentence that says why it cannot. */
  available?: (context: C, world: World) => true | string;
  /**
   * Runs the action, and resolves when the host has responded. If it rejects, `runAction` shows the error to the user.
   */
  run: (context: C, tools: ActionTools) => Promise<unknown> | void;
}

/**
 * What an action's `run` receives: the client for calling the host, and the window's current view of the cluster
 * (`world`).
 */
export interface ActionTools {
  host: HostClient;
  world: World;
}

const defined = new Map<string, Action<never>>();

/** Registers an action under its id, and returns it with its context type intact. */
export function defineAction<C = null>(action: Action<C>): Action<C> {
  defined.set(action.id, action);
  return action;
}

/** Looks up an action by an id that came from the host; `undefined` if this window has no such action. */
export function actionNamed(id: string): Action<Record<string, string>> | undefined {
  return defined.get(id) as Action<Record<string, string>> | undefined;
}

/**
 * The id prefixes of the actions that work only when the target is the lab, because they control the lab's processes or
 * need its recording.
 */
const OF_LAB = new Set(
  ['experiment', 'failover', 'fault', 'lab', 'labState', 'lecture', 'lesson', 'load'].concat(
    'member',
    'node',
    'presenter',
    'raft',
    'replay',
  ),
);

/**
 * Returns `true` if the action can run now, or a sentence that says why not. No action can run while the host is
 * disconnected, and only those with `worksInPast` while the window shows a past moment.
 */
export function availability<C>(action: Action<C>, context: C, world: World): true | string {
  if (!world.isConnected) return 'The connection to Jetlab’s host is lost.';
  if (!world.isLive && !action.worksInPast) return 'The timeline shows a past moment. Press Esc to return to live.';
  const { site } = world;
  if (site?.kind === 'remote' && OF_LAB.has(action.id.split('.')[0] ?? '')) {
    return 'Only the lab has this. Choose Local cluster at the top of the window.';
  }
  if (site?.kind === 'remote' && !site.connection.mayChange && !action.worksInPast && !action.reads) {
    return `Jetlab may only read from ${site.connection.label}. You can change this under Connect > Other clusters.`;
  }
  const version = world.lab?.program?.version;
  if (action.since !== undefined && version !== undefined && compareVersions(version, action.since) < 0) {
    return `This needs nats-server ${action.since}. The server has version ${version}.`;
  }
  return action.available?.(context, world) ?? true;
}
