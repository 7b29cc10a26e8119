import { useId } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { own, type AnyField, type Config } from '../config-draft.ts';
import { errorsOf, type FormProblem } from '../problem.ts';
import { FieldControl } from './FieldControl.tsx';
import styles from './FieldRow.module.css';
import { ObjectEditor, ObjectList } from './ObjectEditor.tsx';
import { ProblemNotes } from './ProblemNotes.tsx';

/** The part of the form's state that the row of one field needs. */
export interface FieldRowDraft {
  config: Config;
  /**
   * Whether the form creates a stream or consumer, or updates an existing one. Some fields cannot be changed in an
   * update.
   */
  mode: 'create' | 'update';
  /** Names of the fields that differ from the form's initial values. */
  changed: ReadonlySet<string>;
  touched: ReadonlySet<string>;
  problems: readonly FormProblem[];
  set: (name: string, value: unknown) => void;
  setUnreadable: (path: string, text: string | null) => void;
  touch: (name: string) => void;
  onWay: (problem: FormProblem, patch: Readonly<Record<string, unknown>>) => void;
  /**
   * Whether the row is in a narrow panel. The help then becomes a tooltip, and the row does not say whether the field
   * can be changed later.
   */
  isCompact?: boolean;
}

interface FieldRowProps {
  field: AnyField;
  draft: FieldRowDraft;
  /** The effect of the current value, shown instead of the field's general help. */
  hint?: string | undefined;
  /** The hint's colour. `late` is the colour for warnings. */
  hintTone?: 'plain' | 'late';
  placeholder?: string;
  autoFocus?: boolean;
  /** Replaces the default control. */
  control?: ((ids: { 'aria-labelledby': string; 'aria-describedby': string }) => React.ReactNode) | undefined;
}

/**
 * The form row for one configuration field. It shows the label, input control, help and problems, and whether the field
 * can be changed later.
 */
export function FieldRow({
  field,
  draft,
  hint,
  hintTone = 'plain',
  placeholder,
  autoFocus = false,
  control,
}: FieldRowProps) {
  const id = useId();
  const { config, problems, isCompact = false } = draft;
  const mine = problems.filter((problem) => problem.field === field.name);
  const errors = draft.touched.has(field.name) ? errorsOf(mine) : [];
  const ids = { 'aria-labelledby': `${id}l`, 'aria-describedby': `${id}h ${id}e`, 'aria-invalid': errors.length > 0 };
  const value = own(config, field.name);
  const isFixed = draft.mode === 'update' && field.editable === 'no';
  const isWide =
    ['subjects', 'texts', 'metadata', 'object', 'objects', 'nanos-list'].includes(field.unit) || control !== undefined;
  const chosen = field.choices?.find((choice) => choice.value === (value ?? field.default));
  const help = chosen?.doc ?? field.doc;
  const common = {
    label: field.label,
    value,
    onChange: (next: unknown) => draft.set(field.name, next),
    onBlur: () => draft.touch(field.name),
  };
  return (
    <div className={isCompact ? styles.compact : styles.outer} data-field={field.name} data-unit={field.unit}>
      <div className={cx(styles.row, isWide && styles.wide, draft.changed.has(field.name) && styles.changed)}>
        <span className={styles.label} title={isCompact ? `${field.name}: ${help}` : undefined}>
          <span id={ids['aria-labelledby']}>{field.label}</span>
          <code className={styles.wire}>{field.name}</code>
        </span>
        <div className="chips shrinks">
          {control ? (
            control(ids)
          ) : field.unit === 'object' ? (
            <ObjectEditor
              {...common}
              name={field.name}
              noun={nouns[field.name] ?? 'value'}
              onUnreadable={(part, text) => draft.setUnreadable(`${field.name}.${part}`, text)}
            />
          ) : field.unit === 'objects' ? (
            <ObjectList
              {...common}
              name={field.name}
              noun="source"
              onUnreadable={(part, text) => draft.setUnreadable(`${field.name}.${part}`, text)}
            />
          ) : (
            <FieldControl
              {...common}
              spec={{ ...field, placeholder }}
              ids={ids}
              isDisabled={isFixed}
              autoFocus={autoFocus}
              onUnreadable={(text) => draft.setUnreadable(field.name, text)}
            />
          )}
        </div>
        <span id={`${id}h`} className={styles.help} hidden={isCompact && !hint}>
          <span className={cx(hintTone === 'late' && 'text-late')}>{hint ?? help}</span>
          {!isCompact && <Later field={field} />}
        </span>
        <span id={`${id}e`} className={styles.error}>
          {errors.map((problem) => (
            <span key={problem.text}>
              <Icon name="error" size={14} />
              <span>
                {problem.text}
                {problem.code !== undefined && <span className="tabular"> ({problem.code})</span>}
              </span>
            </span>
          ))}
        </span>
      </div>
      <ProblemNotes problems={mine} onWay={draft.onWay} showErrors={false} />
    </div>
  );
}

const nouns: Record<string, string> = {
  mirror: 'mirror',
  subject_transform: 'transform',
  republish: 'republishing',
  placement: 'placement',
  consumer_limits: 'consumer limits',
};

/** Warns that a field cannot be changed after creation, or only in certain ways. Renders nothing for other fields. */
function Later({ field }: { field: AnyField }) {
  if (field.editable === 'yes') return null;
  const text =
    field.editable === 'no' ? 'You cannot change this after creation.' : `After creation: ${field.editable.only}`;
  return (
    <span className={styles.later}>
      <Icon name="lock" size={12} />
      {text}
    </span>
  );
}
