import { nameOfAsset } from '#features/diagnosis/model/asset.ts';
import type { HealthFinding } from '#features/health/model/report.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu, type MenuEntry } from '#renderer/ui/Menu.tsx';
import { nextMorning } from './format-snooze.ts';

const HOUR_MS = 3_600_000;

/**
 * The menu that snoozes a finding, for a while or for ever. A snoozed finding is hidden from the list, and causes no
 * health mark or alert.
 */
export function SnoozeMenu({ finding, now }: { finding: HealthFinding; now: number }) {
  const host = useHost();
  const { code, about, cause } = finding;
  const name = nameOfAsset(about);
  const entry = (id: string, label: string, until: number | null): MenuEntry => ({
    id,
    label,
    onSelect: () =>
      void callOrToast('alert.snooze', host.call('alert.snooze', { site: currentTarget(), code, about, cause, until })),
  });
  return (
    <Menu
      label={`Snooze: ${cause}`}
      placement="bottom end"
      groups={[
        {
          heading: 'Snooze',
          entries: [
            entry('hour', 'For an hour', now + HOUR_MS),
            entry('tomorrow', 'Until tomorrow morning', nextMorning(now)),
            entry('ever', `Always for ${name}`, null),
          ],
        },
      ]}
    >
      <IconButton icon="clock" label={`Snooze the finding about ${name}`} size="sm" />
    </Menu>
  );
}
