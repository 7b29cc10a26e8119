import { useState, type ReactNode } from 'react';
import type { Configured } from '#features/design/model/environment.ts';
import { PLANNED_SERVERS } from '#features/design/model/lint/config-rules.ts';
import { FieldRow, isChanged, ReplicasRow, type FieldRowDraft } from '#renderer/features/config/index.ts';
import { BackoffEditor } from '#renderer/features/consumer/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { showConfig } from './config-text.ts';
import type { AnyField } from './ConfigValue.tsx';
import styles from './inspector.module.css';
import { shownConfig } from './plan-patch.ts';
import { usePlanDraft, type PlanDraftSource } from './use-plan-draft.ts';

interface PlanFieldsProps<Item extends Configured> extends PlanDraftSource<Item> {
  /** Names of the fields that are always shown. */
  first: readonly string[];
  /** The names of fields that stay hidden even if their value differs from the default. */
  implied?: readonly string[];
  /** The input for the item's name, which is shown above the other fields. */
  children: ReactNode;
}

/**
 * Shows the configuration fields of a design's stream or consumer, with the same form rows as the wizards. At first it
 * shows only the fields named in `first`, and those that are set or have a problem. A button reveals the others.
 */
export function PlanFields<Item extends Configured>({
  first,
  implied = [],
  children,
  ...source
}: PlanFieldsProps<Item>) {
  const { fields, item } = source;
  const [showsAll, setShowsAll] = useState(false);
  const { draft, handlers } = usePlanDraft(source);
  const isNotable = (field: AnyField) =>
    (isChanged(field, draft.config) && !implied.includes(field.name)) ||
    elsewhere(item, field) !== '' ||
    draft.problems.some((problem) => problem.field === field.name);
  // Keep showing a row once it has been shown. Otherwise it would disappear, and lose the focus, when the user empties
  // it.
  const [seen, setSeen] = useState(first);
  const fresh = fields.filter((field) => !seen.includes(field.name) && isNotable(field));
  if (fresh.length > 0) setSeen([...seen, ...fresh.map((field) => field.name)]);
  const shown = [
    ...first.flatMap((name) => fields.find((field) => field.name === name) ?? []),
    ...fields.filter(({ name }) => !first.includes(name) && (showsAll || seen.includes(name))),
  ];
  return (
    <Section title="Configuration">
      {children}
      <div role="presentation" {...handlers}>
        {shown.map((field) => (
          <div key={field.name}>
            <Row field={field} draft={draft} />
            {item[field.name] === undefined && field.name in shownConfig(source) && (
              <p className={styles.environments}>The design leaves this out, so the cluster keeps its value.</p>
            )}
            {elsewhere(item, field) !== '' && <p className={styles.environments}>{elsewhere(item, field)}</p>}
          </div>
        ))}
      </div>
      <div className={styles.actions}>
        <Button size="sm" variant="quiet" onPress={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Show fewer fields' : `Show all ${fields.length} fields`}
        </Button>
      </div>
    </Section>
  );
}

function Row({ field, draft }: { field: AnyField; draft: FieldRowDraft }) {
  // Use `ReplicasRow`, which offers 1 to 5 replicas, only for streams. It cannot show a consumer's default of 0, which
  // means "the same replicas as the stream".
  if (field.name === 'num_replicas' && field.default === 1)
    return <ReplicasRow field={field} draft={draft} servers={PLANNED_SERVERS} />;
  const value = draft.config[field.name];
  const backoff = () => (
    <BackoffEditor
      value={Array.isArray(value) ? value.filter((wait) => typeof wait === 'number') : []}
      onChange={(next) => draft.set(field.name, next)}
      onUnreadable={(index, text) => draft.setUnreadable(`${field.name}.${index}`, text)}
      onBlur={() => draft.touch(field.name)}
    />
  );
  return <FieldRow field={field} draft={draft} control={field.unit === 'nanos-list' ? backoff : undefined} />;
}

/** Formats a field's values in the design's environments, such as "dev: 1, staging: 2". */
function elsewhere({ environments = {} }: Configured, { name, unit }: AnyField): string {
  return Object.entries(environments)
    .flatMap(([environment, own]) =>
      own[name] === undefined ? [] : [`${environment}: ${showConfig(own[name], unit)}`],
    )
    .join(', ');
}
