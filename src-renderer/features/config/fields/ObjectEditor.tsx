import { Button } from '#renderer/ui/Button.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { FieldControl } from './FieldControl.tsx';
import { asPlain, objectParts, readPart, writePart, type ObjectPart } from './object-parts.ts';
import styles from './ObjectEditor.module.css';

interface ObjectEditorProps {
  /** The field's name in the JetStream API, which determines the properties to edit. */
  name: string;
  label: string;
  /** The name of the object in the labels of the add and remove buttons, such as "mirror". */
  noun: string;
  value: unknown;
  onChange: (value: unknown) => void;
  /**
   * Reports that the input for a property cannot be parsed. `part` is the property's path, and `text` the error, or
   * `null` once the input is valid.
   */
  onUnreadable: (part: string, text: string | null) => void;
  onBlur: () => void;
}

/**
 * Edits a field whose value is an object. While the field is not set, it shows only an add button. After that it shows
 * a control for each property.
 */
export function ObjectEditor({ name, label, noun, value, onChange, onUnreadable, onBlur }: ObjectEditorProps) {
  if (value === undefined || value === null)
    return (
      <Button size="sm" icon="plus" onPress={() => onChange({})}>
        Add {noun}
      </Button>
    );
  return (
    <fieldset className={styles.object}>
      <legend className="visually-hidden">{label}</legend>
      <Parts
        parts={objectParts[name] ?? []}
        value={value}
        onChange={onChange}
        onUnreadable={onUnreadable}
        onBlur={onBlur}
      />
      <Button size="sm" icon="close" onPress={() => onChange(undefined)}>
        Remove {noun}
      </Button>
    </fieldset>
  );
}

interface ObjectListProps extends Omit<ObjectEditorProps, 'onChange'> {
  onChange: (value: unknown[] | undefined) => void;
}

/** Edits a field whose value is a list of objects. */
export function ObjectList({ name, label, noun, value, onChange, onUnreadable, onBlur }: ObjectListProps) {
  const items: unknown[] = Array.isArray(value) ? value : [];
  const give = (next: unknown[]) => onChange(next.length === 0 ? undefined : next);
  return (
    <div className={styles.list}>
      {items.map((item, index) => (
        <fieldset key={index} className={styles.object}>
          <legend className="visually-hidden">
            {label} {index + 1}
          </legend>
          <Parts
            parts={objectParts[name] ?? []}
            value={item}
            onChange={(next) => give(items.map((old, at) => (at === index ? next : old)))}
            onUnreadable={(part, text) => onUnreadable(`${index}.${part}`, text)}
            onBlur={onBlur}
          />
          <Button size="sm" icon="close" onPress={() => give(items.filter((_, at) => at !== index))}>
            Remove {noun} {index + 1}
          </Button>
        </fieldset>
      ))}
      <Button size="sm" icon="plus" onPress={() => give([...items, {}])}>
        Add {noun}
      </Button>
    </div>
  );
}

interface PartsProps {
  parts: readonly ObjectPart[];
  value: unknown;
  onChange: (value: unknown) => void;
  onUnreadable: (part: string, text: string | null) => void;
  onBlur: () => void;
}

function Parts({ parts, value, onChange, onUnreadable, onBlur }: PartsProps) {
  return parts.map((part) => (
    <div key={part.name} className={styles.part}>
      <Field label={part.label} layout="above" help={part.doc}>
        {(ids) =>
          part.isTransforms ? (
            <ObjectList
              name="subject_transforms"
              label={part.label}
              noun="transform"
              value={readPart(value, part.name)}
              onChange={(next) => onChange(writePart(value, part.name, next))}
              onUnreadable={(inner, text) => onUnreadable(`${part.name}.${inner}`, text)}
              onBlur={onBlur}
            />
          ) : (
            <FieldControl
              spec={part}
              ids={ids}
              value={readPart(value, part.name)}
              onChange={(next) => onChange(writePart(asPlain(value), part.name, next))}
              onUnreadable={(text) => onUnreadable(part.name, text)}
              onBlur={onBlur}
            />
          )
        }
      </Field>
    </div>
  ));
}
