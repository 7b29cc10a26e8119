import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { World } from '#renderer/state/world.ts';
import { faultAction } from './fault-action.ts';
import { formatRole } from './format.ts';

/**
 * The context of an action that selects a node by its role, such as "the leader of ORDERS". The host resolves the role
 * to a node when it injects the fault. Until then, the window shows the node that currently has the role.
 */
export interface OnRole {
  aim: NodeAim;
}

/** The node that has a role now; `null` if there is none. */
export function roleNow(aim: NodeAim, { groups, load }: World): NodeName | null {
  const group = (id: string) => groups?.find((group) => group.id === id);
  switch (aim.by) {
    case 'node':
      return aim.node;
    case 'leader':
      return group(aim.group)?.leader ?? null;
    case 'meta-leader':
      return group('meta')?.leader ?? null;
    case 'follower':
      return group(aim.group)?.members.find((member) => member.role === 'follower')?.node ?? null;
    case 'load-client':
      return load === undefined || load.at === 'idle' || load.at === 'ended' ? null : load.figures.node;
  }
}

const role = (aim: NodeAim): string => formatRole(aim) ?? (aim.by === 'node' ? aim.node : '');

/** Returns the action's title, such as "Cut the leader of ORDERS off" or "Isolate the meta leader". */
function isolateTitle(aim: NodeAim): string {
  const isOfStream = (aim.by === 'leader' || aim.by === 'follower') && aim.group !== 'meta';
  return isOfStream ? `Cut ${role(aim)} off` : `Isolate ${role(aim)}`;
}

const detail = ({ aim }: OnRole, world: World): string => `${roleNow(aim, world) ?? 'nobody'} now`;
const available = ({ aim }: OnRole, world: World): true | string =>
  roleNow(aim, world) !== null || (aim.by === 'load-client' ? 'No load is running.' : `No node is ${role(aim)} now.`);

export const isolateRole = faultAction<OnRole>({
  id: 'fault.isolateRole',
  icon: 'cut',
  title: ({ aim }) => isolateTitle(aim),
  detail,
  available,
  recipe: ({ aim }) => ({ kind: 'split', groups: [[aim]], how: 'cut' }),
});

export const blackHoleRole = faultAction<OnRole>({
  id: 'fault.blackHoleRole',
  icon: 'black-hole',
  title: ({ aim }) => `Black hole ${role(aim)}`,
  detail,
  available,
  recipe: ({ aim }) => ({ kind: 'split', groups: [[aim]], how: 'black-hole' }),
});

export const pauseRole = faultAction<OnRole>({
  id: 'fault.pauseRole',
  icon: 'pause',
  title: ({ aim }) => `Pause ${role(aim)}`,
  detail: (context, world) => `${detail(context, world)}, resumes automatically`,
  available,
  recipe: ({ aim }) => ({ kind: 'node.pause', aim }),
});

/** Cuts a node's client connections. The links between nodes stay up. */
export const cutClientsOfRole = faultAction<OnRole>({
  id: 'fault.cutClientsOfRole',
  icon: 'plug',
  title: ({ aim }) => `Cut the clients of ${role(aim)} off`,
  detail,
  available,
  recipe: ({ aim }) => ({ kind: 'link.cut', link: { client: aim } }),
});
