import { useState } from 'react';
import { Button } from '#renderer/ui/Button.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from './messages.module.css';
import { MAX_COLUMNS, type ViewSettings } from './view-settings.ts';

interface ColumnsPopoverProps {
  settings: ViewSettings;
  onChange: (settings: ViewSettings) => void;
}

/** Lets the user add columns to the message list: values at JSON paths of the payload, and a preview of the payload. */
export function ColumnsPopover({ settings, onChange }: ColumnsPopoverProps) {
  const [path, setPath] = useState('');
  const problem = pathProblem(path, settings.columns);
  const add = () => {
    if (path.trim() === '' || problem !== null) return;
    onChange({ ...settings, columns: [...settings.columns, asPath(path)] });
    setPath('');
  };
  return (
    <Popover
      label="Columns"
      placement="bottom end"
      trigger={<IconButton icon="settings" label="Columns" variant="outline" />}
      className={styles.columns}
    >
      <Switch isOn={settings.withPreview} onChange={(withPreview) => onChange({ ...settings, withPreview })}>
        Start of the payload
      </Switch>
      <Field label="Column from a JSON path" help="$.payment.amount, or payment.amount" error={problem}>
        {(ids) => (
          <span className={styles.row}>
            <Input
              {...ids}
              mono
              value={path}
              onChange={setPath}
              onKeyDown={(event) => {
                if (event.key === 'Enter') add();
              }}
            />
            <Button onPress={add} isDisabled={path.trim() === '' || problem !== null}>
              Add
            </Button>
          </span>
        )}
      </Field>
      <ul>
        {settings.columns.map((column) => (
          <li key={column} className={styles.row}>
            <span className="mono ellipsis">{column}</span>
            <IconButton
              icon="close"
              label={`Remove column ${column}`}
              size="sm"
              onPress={() =>
                onChange({ ...settings, columns: settings.columns.filter((candidate) => candidate !== column) })
              }
            />
          </li>
        ))}
      </ul>
    </Popover>
  );
}

function asPath(typed: string): string {
  const path = typed.trim();
  return path.startsWith('$') ? path : `$.${path}`;
}

function pathProblem(typed: string, columns: readonly string[]): string | null {
  if (typed.trim() === '') return null;
  if (columns.length >= MAX_COLUMNS) return `You can add at most ${MAX_COLUMNS} columns.`;
  if (columns.includes(asPath(typed))) return 'This column already exists.';
  return null;
}
