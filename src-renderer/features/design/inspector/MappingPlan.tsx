import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { mappingShares } from '#basics/subject/transform/mapping.ts';
import { describeTransformProblem, parseTransform } from '#basics/subject/transform/transform.ts';
import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import { updateItem } from '#features/design/model/edit/items.ts';
import { sampleSubject } from '#features/design/model/placeholder.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { GonePlan } from './GonePlan.tsx';
import styles from './inspector.module.css';
import { MappingPreview } from './MappingPreview.tsx';
import { remove } from './remove-item.ts';
import { ValueField } from './ValueField.tsx';

interface MappingPlanProps {
  model: DesignModel;
  at: number;
  onClose: () => void;
}

/** The inspector for a subject mapping of the design. It edits the destination subjects and their weights. */
export function MappingPlan({ model, at, onClose }: MappingPlanProps) {
  const mapping = model.design.mappings[at];
  const set = (patch: Partial<PlannedMapping>) => {
    const { history, change } = useDesign.getState();
    if (history) change(updateItem(history.design, 'mappings', at, patch));
    return null;
  };
  return (
    <Inspector
      label="Mapping"
      onClose={onClose}
      head={
        <>
          <Icon name="split" />
          <h2>Mapping</h2>
        </>
      }
    >
      {!mapping ? (
        <GonePlan what="this mapping" />
      ) : (
        <>
          <Section>
            <ValueField
              label="Subject"
              isMono
              value={mapping.subject}
              onTake={(text) => {
                const [problem] = checkSubject(text.trim());
                return problem ? describeSubjectProblem(problem) : set({ subject: text.trim() });
              }}
            />
            <ValueField
              label="To"
              isMono
              isLong
              help="One target subject per line, with its weight first: 80% orders.{{wildcard(1)}}"
              value={mapping.to
                .map((target) => `${target.weight === undefined ? '' : `${target.weight}% `}${target.subject}`)
                .join('\n')}
              onTake={(text) => {
                const read = readTargets(mapping, text);
                return 'wrong' in read ? read.wrong : set({ to: read.to });
              }}
            />
            {mappingShares(mapping) === null && (
              <p className={cx(styles.caption, 'text-down')}>The weights must not exceed 100% in total.</p>
            )}
            <div className={styles.actions}>
              <Button size="sm" icon="trash" onPress={() => remove('mappings', at)}>
                Remove from plan
              </Button>
            </div>
          </Section>
          <MappingPreview
            model={model}
            planned={mapping.subject}
            subject={sampleSubject(mapping.subject, model.placeholders)}
          />
        </>
      )}
    </Inspector>
  );
}

/** Parses the destinations of a mapping from text. Returns the problem if the server would refuse them. */
function readTargets(mapping: PlannedMapping, text: string): { to: PlannedMapping['to'] } | { wrong: string } {
  const to: PlannedMapping['to'] = [];
  for (const line of text
    .split('\n')
    .map((item) => item.trim())
    .filter(Boolean)) {
    const [, weight, subject = ''] = /^(?:(\d+(?:\.\d+)?)\s*%\s+)?(\S.*)$/.exec(line) ?? [];
    const parsed = parseTransform(mapping.subject, subject);
    if (parsed.transform === null) {
      return { wrong: parsed.problems.map((problem) => describeTransformProblem(problem, subject)).join(' ') };
    }
    const before = mapping.to.find((item) => item.subject === subject);
    to.push({ ...before, subject, ...(weight === undefined ? {} : { weight: Number(weight) }) });
  }
  return to.length === 0 ? { wrong: 'Enter at least one target subject.' } : { to };
}
