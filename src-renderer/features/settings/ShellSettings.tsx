import { useState } from 'react';
import { describeShellCommand } from '#features/settings/model/shell-command.ts';
import { useAnswer, useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import styles from './SettingsScreen.module.css';
import { SettingsSection } from './SettingsSection.tsx';

const ACTIONS = { missing: 'Install the command', 'other-copy': 'Use this copy', installed: 'Remove the command' };

/** The button that makes `jetlab` a command of the user's shell, and takes that back. */
export function ShellSettings() {
  const [changes, setChanges] = useState(0);
  const read = useAnswer('shell.command', null, { again: changes });
  const write = useCall('shell.setCommand');
  const [command, error] = [read.answer, write.error ?? read.error];
  const toggle = async (): Promise<void> => {
    await write.call({ isInstalled: command?.state !== 'installed' });
    setChanges(changes + 1);
  };
  return (
    <SettingsSection id="shell" title="Command line">
      {error && <ErrorNote error={error} />}
      <div className={styles.action}>
        <p aria-live="polite">{command && describeShellCommand(command)}</p>
        {command && command.state !== 'foreign' && (
          <Button onPress={() => void toggle()}>{ACTIONS[command.state]}</Button>
        )}
      </div>
    </SettingsSection>
  );
}
