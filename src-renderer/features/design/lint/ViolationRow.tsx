import { memo } from 'react';
import { LINT_RULES } from '#features/design/model/lint/catalogue.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { SubjectText } from '../parts/SubjectText.tsx';
import { applyFix } from './lint-store.ts';
import styles from './LintPanel.module.css';
import type { PlainViolation } from './plain-violation.ts';
import { setSeverity } from './set-severity.ts';

const icons: Record<PlainViolation['severity'], IconName> = { error: 'error', warning: 'warn', note: 'info' };

/** Height of a row, in CSS pixels. */
export const VIOLATION_HEIGHT = 29;

interface ViolationRowProps {
  violation: PlainViolation;
  index: number;
  isCurrent: boolean;
  onChoose: (index: number, violation: PlainViolation) => void;
}

/**
 * The row of one lint violation, with its quick fix. It is memoized, so that unchanged violations do not render again.
 */
export const ViolationRow = memo(function ViolationRow({ violation, index, isCurrent, onChoose }: ViolationRowProps) {
  const rule = LINT_RULES[violation.rule];
  const [first, ...others] = violation.fixes;
  return (
    <div
      role="row"
      data-at={index}
      aria-rowindex={index + 1}
      tabIndex={isCurrent ? 0 : -1}
      className={cx(styles.row, isCurrent && styles.current)}
      style={{ top: index * VIOLATION_HEIGHT, height: VIOLATION_HEIGHT }}
      onClick={() => onChoose(index, violation)}
    >
      <span role="gridcell" className={cx(styles.rule, styles[violation.severity])} title={rule.why}>
        <Icon name={icons[violation.severity]} size={14} label={violation.severity} />
        {rule.title}
      </span>
      <span role="gridcell" className={styles.text} title={violation.text}>
        <WithSubjects text={violation.text} />
      </span>
      <span role="gridcell" className={styles.fix}>
        {first && (
          <Button size="sm" onPress={() => void applyFix(violation)}>
            {first.title}
          </Button>
        )}
        <Menu
          label={`More about ${rule.title}`}
          placement="top end"
          groups={[
            {
              heading: 'Fixes',
              entries: others.map((fix, i) => ({
                id: `fix ${i}`,
                label: fix.title,
                onSelect: () => void applyFix(violation, i + 1),
              })),
            },
            {
              heading: `Severity of “${rule.title}” in this design`,
              entries: (['error', 'warning', 'note', 'off'] as const).map((severity) => ({
                id: severity,
                label: severity === 'off' ? 'Turn off' : severity,
                isChosen: severity === violation.severity,
                onSelect: () => setSeverity(violation.rule, severity),
              })),
            },
          ]}
        >
          <IconButton icon="more" size="sm" label={`More about this violation: ${rule.why}`} />
        </Menu>
      </span>
    </div>
  );
});

/**
 * Renders a sentence with its subjects highlighted. A word counts as a subject if it has a dot inside or is a
 * `{placeholder}`.
 */
function WithSubjects({ text }: { text: string }) {
  return text.split(/(\s+)/).map((word, i) => {
    const [, subject = '', rest = ''] = /^(.*?)([.,:;]*)$/.exec(word) ?? [];
    if (!isSubject(subject)) return word;
    return (
      <span key={i}>
        <SubjectText subject={subject} />
        {rest}
      </span>
    );
  });
}

function isSubject(word: string): boolean {
  return /^\S+\.\S+$/.test(word) || /^\{\S+\}$/.test(word);
}
