import { streamFields, streamIntents, type StreamIntentId } from '#features/config/model/stream/index.ts';
import { FieldGroup, FieldRow, type FieldRowDraft } from '#renderer/features/config/index.ts';
import { Field } from '#renderer/ui/Field.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './StreamForm.module.css';

interface SubjectsStepProps {
  draft: FieldRowDraft;
  version: string | null;
  intent: string | null;
  /** Called when the user chooses a purpose. Absent for an existing stream, where the form does not ask for one. */
  onIntent?: (intent: StreamIntentId) => void;
}

const fields = streamFields.filter((field) => field.group === 'subjects');
const first = ['name', 'subjects', 'description'].flatMap((name) => fields.filter((field) => field.name === name));
const rest = fields.filter((field) => !first.includes(field));
const placeholders: Record<string, string> = { name: 'ORDERS', subjects: 'orders.>', description: '' };

/** The wizard's step for the stream's name and subjects, and for mirrors, sources and republishing. */
export function SubjectsStep({ draft, version, intent, onIntent }: SubjectsStepProps) {
  const isCopy = draft.config['mirror'] != null;
  return (
    <>
      {onIntent && (
        <Field
          label="Purpose"
          layout="left"
          help={streamIntents.find((candidate) => candidate.id === intent)?.text ?? ''}
        >
          {(ids) => (
            <Select
              {...ids}
              label="Purpose"
              placeholder="not chosen"
              options={streamIntents.map(({ id, title }) => ({ id, label: title }))}
              value={intent as StreamIntentId | null}
              onChange={onIntent}
            />
          )}
        </Field>
      )}
      <FieldGroup
        fields={first}
        draft={draft}
        version={version}
        rows={Object.fromEntries(
          first.map((field) => [
            field.name,
            () => (
              <FieldRow
                field={field}
                draft={draft}
                placeholder={placeholders[field.name] ?? ''}
                autoFocus={field.name === (draft.mode === 'create' ? 'name' : 'subjects')}
                hint={
                  field.name !== 'subjects'
                    ? undefined
                    : isCopy
                      ? 'A mirror has no subjects of its own.'
                      : 'One subject per line. * matches one token, > matches all tokens that follow. If you leave this empty, the subject is the stream’s name.'
                }
              />
            ),
          ]),
        )}
      />
      <h3 className={styles.heading}>Copied messages and changed subjects</h3>
      <FieldGroup fields={rest} draft={draft} version={version} />
    </>
  );
}
