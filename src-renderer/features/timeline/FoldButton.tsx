import { shownKeys } from '#renderer/actions/index.ts';
import { useCall } from '#renderer/host/index.ts';
import { timelineFold } from '#renderer/state/timeline-fold.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';

/**
 * Expands or collapses the timeline. The choice is saved in the settings, so it also applies to windows that are opened
 * later.
 */
export function FoldButton({ isOpen }: { isOpen: boolean }) {
  const { call } = useCall('settings.update');
  return (
    <IconButton
      icon={isOpen ? 'chevron-down' : 'chevron-up'}
      label={isOpen ? 'Collapse the timeline' : 'Expand the timeline'}
      keys={shownKeys('Mod+J')}
      size="sm"
      iconSize={14}
      onPress={() => void call({ [timelineFold()]: !isOpen })}
    />
  );
}
