import type { ReactNode } from 'react';
import { streamFieldOf } from '#features/bucket/model/bucket-changes.ts';
import type { BucketDraft, OptionName } from '#features/bucket/model/bucket-kind.ts';
import { formatChoice } from '#features/config/model/format-choice.ts';
import { Field, type FieldIds } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { ReplicaChoice } from '#renderer/ui/ReplicaChoice.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { readOption, writeOption } from './option-text.ts';
import type { BucketFormState } from './use-bucket-form.ts';

interface BucketFieldProps<Draft extends BucketDraft> {
  form: BucketFormState<Draft>;
  name: OptionName<Draft>;
  layout: 'left' | 'above';
  help: string | undefined;
  /** The placeholder of a text field, or the words beside a switch. */
  hint: string;
  /** Renders a custom input control instead of the default one for the option's type. */
  control?: ((ids: FieldIds) => ReactNode) | undefined;
}

/**
 * The form field for one option of a bucket. Each option maps to a field of the underlying stream's configuration. That
 * field determines the input control, and whether the option can be changed on an existing bucket.
 */
export function BucketField<Draft extends BucketDraft>(props: BucketFieldProps<Draft>) {
  const { form, name, layout, help, hint, control } = props;
  const { label } = form.kind.options[name];
  const { name: wire, unit, choices, editable } = streamFieldOf(form.kind, name);
  const isFixed = !form.isNew && editable === 'no';
  const value = form.draft[name];
  const set = (next: unknown) => form.set(name, next);
  const size = layout === 'above' ? 'lg' : 'md';

  const usual = (ids: FieldIds) => {
    if (wire === 'num_replicas') return <ReplicaChoice value={Number(value)} servers={form.servers} onChange={set} />;
    if (typeof value === 'boolean')
      return (
        <Switch isOn={value} onChange={set}>
          {hint}
        </Switch>
      );
    if (choices) {
      const options = choices.map((choice) => ({ id: choice.value, label: formatChoice(wire, choice.value) }));
      return <Segmented label={label} options={options} value={String(value)} isDisabled={isFixed} onChange={set} />;
    }
    const { cluster = '', tags = [] } = (wire === 'placement' ? (value ?? {}) : {}) as {
      cluster?: string;
      tags?: string[];
    };
    const typed =
      wire === 'placement'
        ? form.typed(name, tags.join(' '), (text) => ({ cluster, tags: text.split(/[\s,]+/).filter(Boolean) }))
        : form.typed(name, writeOption(unit, value), (text) => readOption(unit, text, form.kind.fresh[name]));
    if (unit === 'metadata') return <TextArea {...ids} {...typed} placeholder={hint} rows={size === 'lg' ? 2 : 3} />;
    return (
      <Input {...ids} {...typed} placeholder={hint} mono={wire !== 'description'} size={size} disabled={isFixed} />
    );
  };
  return (
    <Field
      label={label}
      layout={layout}
      help={isFixed ? 'You cannot change this after creation.' : help}
      error={form.errorOf(name)}
    >
      {control ?? usual}
    </Field>
  );
}
