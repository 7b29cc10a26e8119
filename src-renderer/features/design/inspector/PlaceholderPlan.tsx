import { PLACEHOLDER_TYPES, type Placeholder } from '#features/design/model/document.ts';
import { updateItem } from '#features/design/model/edit/items.ts';
import { renamePlaceholder } from '#features/design/model/move/branches.ts';
import { distinctOf, sampleValue } from '#features/design/model/placeholder.ts';
import { placeholderNames } from '#features/design/model/tokens.ts';
import { patternFault } from '#features/message/model/token-pattern.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { GonePlan } from './GonePlan.tsx';
import styles from './inspector.module.css';
import { remove } from './remove-item.ts';
import { ValueField } from './ValueField.tsx';

interface PlaceholderPlanProps {
  model: DesignModel;
  name: string;
  onClose: () => void;
}

/** The inspector for a placeholder such as `{region}`. It edits the placeholder's type and possible values. */
export function PlaceholderPlan({ model, name, onClose }: PlaceholderPlanProps) {
  const { placeholders, subjects } = model.design;
  const at = placeholders.findIndex((placeholder) => placeholder.name === name);
  const placeholder = placeholders[at];
  const used = subjects.filter((subject) => placeholderNames(subject.subject).includes(name)).length;
  const set = (patch: Partial<Placeholder>) => {
    const { history, change } = useDesign.getState();
    if (history) change(updateItem(history.design, 'placeholders', at, patch));
    return null;
  };
  const list = (text: string) => {
    const items = text.split(/[,\s]+/).filter(Boolean);
    const wrong = items.find((item) => /[.*>]/.test(item));
    return wrong === undefined
      ? items.length > 0
        ? items
        : undefined
      : `“${wrong}” is not a valid token. Do not use dots, * or >.`;
  };
  const number = (field: 'min' | 'max' | 'distinct') => (text: string) => {
    if (text.trim() === '') return set({ [field]: undefined });
    const value = Number(text.replaceAll(/[,_\s]/g, ''));
    if (!Number.isInteger(value) || (field === 'distinct' && value < 0)) return `“${text}” is not a whole number.`;
    return set({ [field]: value });
  };
  const distinct = placeholder ? distinctOf(placeholder) : null;
  return (
    <Inspector label={`Placeholder ${name}`} onClose={onClose} head={<h2 className="mono">{`{${name}}`}</h2>}>
      {!placeholder ? (
        <>
          <GonePlan what={`placeholder ${name}`} />
          <Section>
            <Button size="sm" icon="plus" onPress={() => define(name)}>
              {`Define {${name}}`}
            </Button>
          </Section>
        </>
      ) : (
        <>
          <Section>
            <p className={styles.caption}>
              Used in {counted(used, 'subject')}.{' '}
              {distinct === null ? 'The number of its values is unknown.' : `${count(distinct)} different values.`}
            </p>
            <div className={styles.choice}>
              <Select
                label="Type"
                options={PLACEHOLDER_TYPES.map((id) => ({ id, label: id }))}
                value={placeholder.type}
                onChange={(type) => set({ type })}
              />
            </div>
            <ValueField label="Name" isMono value={name} onTake={(text) => rename(name, text.trim())} />
            {placeholder.type === 'enum' && (
              <ValueField
                label="Values"
                isMono
                isLong
                value={(placeholder.values ?? []).join('\n')}
                onTake={(text) => {
                  const items = list(text);
                  return typeof items === 'string' ? items : set({ values: items });
                }}
              />
            )}
            {placeholder.type === 'pattern' && (
              <ValueField
                label="Pattern"
                isMono
                value={placeholder.pattern ?? ''}
                placeholder="[a-z]{2}-[0-9]+"
                onTake={(text) => {
                  const fault = text.trim() === '' ? null : patternFault(text.trim());
                  return fault === null
                    ? set({ pattern: text.trim() || undefined })
                    : `This is not a valid pattern: ${fault}.`;
                }}
              />
            )}
            {placeholder.type === 'integer' && (
              <>
                <ValueField label="Minimum" isMono value={String(placeholder.min ?? '')} onTake={number('min')} />
                <ValueField label="Maximum" isMono value={String(placeholder.max ?? '')} onTake={number('max')} />
              </>
            )}
            <ValueField
              label="Examples"
              isMono
              value={(placeholder.examples ?? []).join(', ')}
              onTake={(text) => {
                const items = list(text);
                return typeof items === 'string' ? items : set({ examples: items });
              }}
            />
            <ValueField
              label="Number of values"
              isMono
              value={String(placeholder.distinct ?? '')}
              placeholder={distinct === null ? '' : String(distinct)}
              onTake={number('distinct')}
            />
            <ValueField
              label="Description"
              value={placeholder.description ?? ''}
              onTake={(text) => set({ description: text.trim() || undefined })}
            />
          </Section>
          <Section title="Example values">
            <pre className={styles.code}>{[0, 1, 2, 3].map((seed) => sampleValue(placeholder, seed)).join('\n')}</pre>
            {used === 0 && (
              <div className={styles.actions}>
                <Button size="sm" icon="trash" onPress={() => remove('placeholders', at)}>
                  Remove
                </Button>
              </div>
            )}
          </Section>
        </>
      )}
    </Inspector>
  );
}

function define(name: string): void {
  const { history, change } = useDesign.getState();
  if (!history) return;
  const insert = [{ name, type: 'string' as const }];
  change({
    title: `Define {${name}}`,
    steps: [{ list: 'placeholders', at: history.design.placeholders.length, remove: 0, insert }],
  });
}

/** Renames the placeholder, also in the subjects that use it. */
function rename(from: string, to: string): string | null {
  const { history, renameChosen } = useDesign.getState();
  if (!history || from === to) return null;
  if (!/^[^{}.\s*>]+$/.test(to)) return 'Enter a name without braces, dots, spaces, * and >.';
  const { placeholders } = history.design;
  if (placeholders.some((placeholder) => placeholder.name === to)) return `A placeholder {${to}} already exists.`;
  renameChosen(renamePlaceholder(history.design, from, to), to);
  return null;
}
