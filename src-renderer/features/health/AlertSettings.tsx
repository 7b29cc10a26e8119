import type { Settings } from '#features/settings/model/settings.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { useNotificationPermission } from './notification-permission.ts';

const levels = [
  { id: 'off', label: 'Off' },
  { id: 'critical', label: 'Critical' },
  { id: 'warning', label: 'Critical and warnings' },
] as const;

const HELP: Record<NotificationPermission, string> = {
  default: 'The browser asks you once.',
  granted: 'Jetlab shows them while one of its pages is open.',
  denied: 'This browser refuses them. You can change that in its settings for this page.',
};

interface AlertSettingsProps {
  settings: Settings;
  onChange: (part: Partial<Settings>) => void;
}

/**
 * The settings for notifications about findings: their minimum severity and, in a browser, the permission to show them.
 */
export function AlertSettings({ settings, onChange }: AlertSettingsProps) {
  const isBrowser = useTopic('window.value', null) === null;
  const { permission, ask } = useNotificationPermission();
  return (
    <>
      <Field
        label="Notify about findings"
        layout="left"
        help="When one begins or ends in the local cluster, or in another one that you watch or have open. Never about what you, a lesson or an experiment breaks."
      >
        {() => (
          <Segmented
            label="Notify about findings"
            options={levels}
            value={settings.alerts}
            onChange={(alerts) => onChange({ alerts })}
          />
        )}
      </Field>
      {isBrowser && settings.alerts !== 'off' && (
        <Field label="Notifications in this browser" layout="left" help={HELP[permission]}>
          {() =>
            permission === 'default' ? (
              <Button onPress={() => void ask()}>Allow notifications</Button>
            ) : permission === 'granted' ? (
              'Allowed'
            ) : (
              'Not allowed'
            )
          }
        </Field>
      )}
    </>
  );
}
