import type { ReactNode } from 'react';
import { isKnownTo } from '#basics/nats/config-field.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import type { AnyField } from '../config-draft.ts';
import styles from './FieldGroup.module.css';
import { FieldRow, type FieldRowDraft } from './FieldRow.tsx';

interface FieldGroupProps {
  fields: readonly AnyField[];
  draft: FieldRowDraft;
  /** Version of the oldest server in the cluster; `null` while it is unknown. */
  version: string | null;
  /** Functions that render a custom row instead of the default one, by field name. `null` hides the field. */
  rows?: Readonly<Record<string, ((field: AnyField) => ReactNode) | null>>;
  hints?: Readonly<Record<string, { text: string; tone?: 'plain' | 'late' } | undefined>>;
}

/** Shows a form row for each field. Fields that the servers are too old for are left out, with a note about them. */
export function FieldGroup({ fields, draft, version, rows = {}, hints = {} }: FieldGroupProps) {
  const known = fields.filter((field) => isKnownTo(version, field));
  const hidden = fields.filter((field) => !isKnownTo(version, field));
  return (
    <>
      {known.map((field) => {
        const row = rows[field.name];
        if (row === null) return null;
        if (row) return <div key={field.name}>{row(field)}</div>;
        const hint = hints[field.name];
        return (
          <FieldRow
            key={field.name}
            field={withKnownChoices(field, version)}
            draft={draft}
            hint={hint?.text}
            {...(hint?.tone ? { hintTone: hint.tone } : {})}
          />
        );
      })}
      {hidden.length > 0 && (
        <p className={styles.hidden}>
          <Icon name="lock" size={14} />
          <span>
            Server {version} does not support:{' '}
            {hidden.map((field) => `${field.label} (since ${field.since.replace(/\.0$/, '')})`).join(', ')}.
          </span>
        </p>
      )}
    </>
  );
}

function withKnownChoices(field: AnyField, version: string | null): AnyField {
  return field.choices ? { ...field, choices: field.choices.filter((choice) => isKnownTo(version, choice)) } : field;
}
