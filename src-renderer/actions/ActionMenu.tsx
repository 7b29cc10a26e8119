import { MenuFrame, MenuList, type MenuFrameProps, type MenuGroup } from '#renderer/ui/Menu.tsx';
import type { ActionTools } from './action.ts';
import { useActionTools } from './use-action.ts';

interface ActionListProps {
  label: string;
  groups: (tools: ActionTools) => readonly MenuGroup[];
}

/**
 * A menu of actions. The actions' availability is checked only while the menu is open, so a closed menu costs nothing.
 */
export function ActionMenu({ label, groups, ...frame }: MenuFrameProps & ActionListProps) {
  return <MenuFrame {...frame} list={<ActionList label={label} groups={groups} />} />;
}

function ActionList({ label, groups }: ActionListProps) {
  return <MenuList label={label} groups={groups(useActionTools())} />;
}
