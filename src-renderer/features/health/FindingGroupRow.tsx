import { useState } from 'react';
import { keyOf } from '#features/health/model/report.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './FindingRow.module.css';
import { FindingRow } from './FindingRow.tsx';
import { Fold } from './Fold.tsx';
import { SEVERITIES, type FindingGroup } from './health-view.ts';

/** The page size of the list of findings in an expanded group. */
const PAGE = 50;

/** One row for many findings of the same check. It expands to list them. */
export function FindingGroupRow({ group, now }: { group: FindingGroup; now: number }) {
  const { title, severity, findings } = group;
  const [shown, setShown] = useState(0);
  const { icon, tone, word } = SEVERITIES[severity];
  const toggle = () => setShown(shown > 0 ? 0 : PAGE);
  const left = findings.length - shown;
  return (
    <li className={styles.finding}>
      <div className={styles.row}>
        <Fold label={`${title}: ${count(findings.length)}`} isOpen={shown > 0} onToggle={toggle} />
        <Icon name={icon} label={word} className={`text-${tone}`} />
        <p className={styles.cause} onClick={toggle}>
          {title} <span className="text-3 fw-regular">{count(findings.length)}</span>
        </p>
      </div>
      {shown > 0 && (
        <ul className={styles.group} aria-label={title}>
          {findings.slice(0, shown).map((finding) => (
            <FindingRow key={keyOf(finding)} finding={finding} now={now} isOpenAtFirst={false} />
          ))}
          {left > 0 && (
            <li className={styles.more}>
              <Button size="sm" onPress={() => setShown(shown + PAGE)}>
                Show {count(Math.min(PAGE, left))} more
              </Button>
            </li>
          )}
        </ul>
      )}
    </li>
  );
}
