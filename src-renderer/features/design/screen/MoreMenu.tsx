import { useHost } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { inSlot } from '#renderer/state/slots.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu, type MenuEntry } from '#renderer/ui/Menu.tsx';
import { showAdvice } from '../advice/advice-branch.ts';
import { pathOfDesign } from '../designer-path.ts';
import { ExportDialog } from '../exports/ExportDialog.tsx';
import { RulesDialog } from '../house/RulesDialog.tsx';
import { hasView } from '../slots.ts';
import type { DesignModel } from '../view/design-model.ts';

/** The menu of rarely used actions. */
export function MoreMenu({ id, model }: { id: string; model: DesignModel }) {
  const host = useHost();
  const { design } = model;
  const simulate = inSlot('designer.simulate');
  const importDesign = inSlot('designer.import');
  const discover = inSlot('designer.discover');
  const entries: (MenuEntry | false | undefined)[] = [
    {
      id: 'export',
      label: 'Export …',
      icon: 'download',
      onSelect: () => openDialog((close) => <ExportDialog design={design} onClose={close} />),
    },
    {
      id: 'audit',
      label: 'Durability audit',
      icon: 'critical',
      onSelect: () => navigate(pathOfDesign(id, 'audit')),
    },
    {
      id: 'streams',
      label: 'Which streams to form',
      icon: 'streams',
      onSelect: () => showAdvice(''),
    },
    {
      id: 'isolation',
      label: 'Isolation of roles',
      icon: 'users',
      onSelect: () => navigate(pathOfDesign(id, 'isolation')),
    },
    {
      id: 'partitions',
      label: 'Order with many workers',
      icon: 'split',
      onSelect: () => navigate(pathOfDesign(id, 'partitions')),
    },
    hasView('environments') && {
      id: 'environments',
      label: 'Environments',
      icon: 'cluster',
      onSelect: () => navigate(pathOfDesign(id, 'environments')),
    },
    {
      id: 'rules',
      label: 'Rules for names …',
      icon: 'designer',
      onSelect: () => openDialog((close) => <RulesDialog onClose={close} />),
    },
    simulate && { id: 'simulate', label: 'Simulate load …', icon: 'play', onSelect: () => simulate({ id, design }) },
    importDesign && { id: 'import', label: 'Import …', icon: 'upload', onSelect: () => importDesign(host) },
    discover && { id: 'discover', label: 'Create from cluster …', icon: 'search', onSelect: () => discover(host) },
  ];
  return (
    <Menu label="More design actions" placement="bottom end" groups={[{ entries: entries.filter((entry) => !!entry) }]}>
      <IconButton icon="more" label="More: export, audit, simulate, import" variant="outline" />
    </Menu>
  );
}
