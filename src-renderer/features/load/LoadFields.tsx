import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { ANY_NODE, type LoadDraft, type LoadErrors } from './load-draft.ts';
import styles from './LoadFields.module.css';

interface LoadFieldsProps {
  draft: LoadDraft;
  errors: LoadErrors;
  nodes: readonly string[];
  onChange: (draft: LoadDraft) => void;
}

/** The fields of the load dialog: subjects, rate, message size, and the node to connect to first. */
export function LoadFields({ draft, errors, nodes, onChange }: LoadFieldsProps) {
  return (
    <>
      <Field
        label="Subjects"
        help="One subject on each line, without wildcards. Jetlab publishes to them in turn."
        error={errors.subjects}
      >
        {(ids) => (
          <TextArea
            {...ids}
            rows={4}
            value={draft.subjects}
            onChange={(subjects) => onChange({ ...draft, subjects })}
          />
        )}
      </Field>
      <div className={styles.pair}>
        <Field label="Rate" error={errors.rate}>
          {(ids) => (
            <Input
              {...ids}
              size="lg"
              mono
              inputMode="numeric"
              unit="msg/s"
              value={draft.rate}
              onChange={(rate) => onChange({ ...draft, rate })}
            />
          )}
        </Field>
        <Field label="Payload" error={errors.size}>
          {(ids) => (
            <Input {...ids} size="lg" mono value={draft.size} onChange={(size) => onChange({ ...draft, size })} />
          )}
        </Field>
      </div>
      <Field label="Connects first to" help="If this node fails, the client connects to another one.">
        {() => (
          <Segmented
            label="Connects first to"
            options={[{ id: ANY_NODE, label: 'Any node' }, ...nodes.map((id) => ({ id, label: id }))]}
            value={draft.node}
            onChange={(node) => onChange({ ...draft, node })}
          />
        )}
      </Field>
    </>
  );
}
