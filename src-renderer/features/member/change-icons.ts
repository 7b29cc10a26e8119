import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';

/** The icon for each kind of change of cluster members. */
export const CHANGE_ICONS: Record<MemberChange['kind'], IconName> = {
  add: 'plus',
  evacuate: 'evacuate',
  remove: 'trash',
  replace: 'replace',
  move: 'arrow',
  balance: 'leader',
};
