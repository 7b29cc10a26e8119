import { SEVERITIES, type Design } from '#features/design/model/document.ts';
import { setField } from '#features/design/model/edit/items.ts';
import { LINT_RULES } from '#features/design/model/lint/catalogue.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { useDesign, type Chosen } from '../document/design-state.ts';
import { setSeverity, usualSeverity } from '../lint/set-severity.ts';
import type { DesignModel } from '../view/design-model.ts';
import styles from './inspector.module.css';
import { LimitsPlan } from './LimitsPlan.tsx';
import { NotesOf } from './NotesOf.tsx';
import { ValueField } from './ValueField.tsx';

/** Settings of the whole design: description, limits, lint rules and notes. */
export function WholePlan({ model, onClose }: { model: DesignModel; onClose: () => void }) {
  const { description, limits, lint, notes } = model.design;
  const elsewhere = notes.filter((note) => note.on !== '');
  return (
    <Inspector
      label="The whole design"
      onClose={onClose}
      head={
        <>
          <Icon name="designer" />
          <h2>The whole design</h2>
        </>
      }
    >
      <Section>
        <ValueField
          label="Description"
          isLong
          value={description ?? ''}
          onTake={(text) => {
            useDesign.getState().change(setField('description', text.trim() || undefined));
            return null;
          }}
        />
      </Section>
      <LimitsPlan limits={limits} />
      <RulesPlan lint={lint} />
      <NotesOf model={model} on="" />
      <Section title="Notes on parts">
        {elsewhere.length === 0 && (
          <p className={styles.caption}>
            You have no notes yet. Select a subject, stream, consumer or role to add one.
          </p>
        )}
        {elsewhere.slice(0, 200).map((note, at) => {
          const chosen = chosenOf(note.on);
          return (
            <p key={at} className={styles.caption}>
              <button
                type="button"
                className={cx(styles.link, 'mono')}
                onClick={() => useDesign.getState().choose(chosen)}
              >
                {note.on}
              </button>{' '}
              {note.text}
            </p>
          );
        })}
      </Section>
    </Inspector>
  );
}

function chosenOf(on: string): Chosen {
  const [, kind, name = ''] = /^(stream|consumer|role):(.+)$/s.exec(on) ?? [];
  if (kind === 'stream' || kind === 'role') return { kind, name };
  if (kind === 'consumer') {
    const slash = name.indexOf('/');
    return { kind, stream: name.slice(0, Math.max(0, slash)), name: name.slice(slash + 1) };
  }
  return { kind: 'branch', path: on };
}

/**
 * Lists the lint rules whose severity the design overrides. The user normally changes a rule's severity from the menu
 * of a violation. A disabled rule has no violations, so only this list can enable it again.
 */
function RulesPlan({ lint = {} }: { lint: Design['lint'] }) {
  const changed = Object.entries(lint);
  return (
    <Section title="Lint rules">
      <p className={styles.caption}>
        {changed.length === 0
          ? 'All rules have their default severity. To change one, open the menu of a violation.'
          : 'These rules do not have their default severity.'}
      </p>
      {changed.map(([rule, severity]) => {
        const usual = usualSeverity(rule);
        const title = usual === null ? rule : LINT_RULES[rule as keyof typeof LINT_RULES].title;
        return (
          <div key={rule} className={styles.rule}>
            <span>{title}</span>
            <Select
              size="sm"
              label={`Severity of ${title}`}
              options={SEVERITIES.map((id) => ({ id, label: id === usual ? `${id} (default)` : id }))}
              value={severity}
              onChange={(next) => setSeverity(rule, next)}
            />
          </div>
        );
      })}
    </Section>
  );
}
