import type { PlannedSubject } from '#features/design/model/document.ts';
import { updateSubjects } from '#features/design/model/edit/items.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { useDesign } from '../document/design-state.ts';
import { openSchema } from '../document/plan-edits.ts';
import type { DesignModel } from '../view/design-model.ts';
import styles from './inspector.module.css';
import { ValueField } from './ValueField.tsx';

interface PayloadPlanProps {
  model: DesignModel;
  subject: PlannedSubject;
  index: number;
}

/**
 * Edits a subject's payload schema and example payload. The schema is a JSON Schema, or the name of one of the design's
 * schemas.
 */
export function PayloadPlan({ model, subject, index }: PayloadPlanProps) {
  const named =
    typeof subject.schema === 'string' ? model.design.schemas.find((schema) => schema.name === subject.schema) : null;
  const take = (field: 'schema' | 'example') => (text: string) => {
    const typed = text.trim();
    const isName = field === 'schema' && typed !== '' && !/^[[{"]|^(true|false)$/.test(typed);
    let value: unknown;
    if (typed !== '') {
      try {
        value = isName ? typed : JSON.parse(typed);
      } catch {
        return 'This is not valid JSON.';
      }
    }
    const { history, change } = useDesign.getState();
    if (history) change(updateSubjects(history.design, [index], { [field]: value } as Partial<PlannedSubject>));
    return null;
  };
  return (
    <Section title="Payload">
      <ValueField
        label="JSON Schema"
        isLong
        isMono
        value={typeof subject.schema === 'string' ? subject.schema : pretty(subject.schema)}
        placeholder='{ "type": "object" }, or a schema name'
        onTake={take('schema')}
      />
      {named && <pre className={styles.code}>{pretty(named.schema)}</pre>}
      {named === undefined && <p className={styles.caption}>The design has no schema with this name.</p>}
      {typeof subject.schema === 'string' && (
        <div className={styles.actions}>
          <Button size="sm" icon="edit" onPress={() => openSchema(subject.schema as string)}>
            {named ? `Edit ${subject.schema}` : `Define ${subject.schema}`}
          </Button>
        </div>
      )}
      <ValueField
        label="Example"
        isLong
        isMono
        value={pretty(subject.example)}
        placeholder='{ "id": 1 }'
        onTake={take('example')}
      />
    </Section>
  );
}

function pretty(value: unknown): string {
  return value === undefined ? '' : JSON.stringify(value, null, 2);
}
