import { useId, useState } from 'react';
import { nameOfAsset } from '#features/diagnosis/model/asset.ts';
import type { HealthFinding } from '#features/health/model/report.ts';
import { ActionButton, actionNamed } from '#renderer/actions/index.ts';
import { diagnose, RemedyView } from '#renderer/features/diagnosis/index.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { clock, lasting } from '#renderer/ui/times.ts';
import { AssetLink } from './asset-links.tsx';
import styles from './FindingRow.module.css';
import { Fold } from './Fold.tsx';
import { SEVERITIES, splitCause } from './health-view.ts';
import { SnoozeMenu } from './SnoozeMenu.tsx';

interface FindingRowProps {
  finding: HealthFinding;
  now: number;
  /** Whether the row starts with its details expanded. */
  isOpenAtFirst: boolean;
}

/** One finding. Shows its cause in a sentence, and expands to its evidence, effect and remedies. */
export function FindingRow({ finding, now, isOpenAtFirst }: FindingRowProps) {
  const { severity, cause, about, account, since } = finding;
  const [isOpen, setOpen] = useState(isOpenAtFirst);
  const details = useId();
  const { icon, tone, word } = SEVERITIES[severity];
  const toggle = () => setOpen(!isOpen);
  return (
    <li className={styles.finding}>
      <div className={styles.row}>
        <Fold label={`Details: ${cause}`} isOpen={isOpen} onToggle={toggle} controls={details} />
        <Icon name={icon} label={word} className={`text-${tone}`} />
        <p className={styles.cause} onClick={toggle}>
          <Cause finding={finding} />
        </p>
        <span className={styles.since} title={`First seen at ${clock(since)}`}>
          {lasting(now - since)}
        </span>
        {account === undefined && (
          <ActionButton action={diagnose} context={about} size="sm" words="label" withIcon={false} />
        )}
        <SnoozeMenu finding={finding} now={now} />
      </div>
      {isOpen && (
        <div id={details} className={styles.details} role="group" aria-label={`Details of ${nameOfAsset(about)}`}>
          <Details finding={finding} />
        </div>
      )}
    </li>
  );
}

/** Shows the sentence that states a finding's cause. The name of the affected asset in it is a link. */
function Cause({ finding: { cause, about, account } }: { finding: HealthFinding }) {
  // The cluster has no link, and this login cannot open an asset of another account.
  if (account !== undefined || about.kind === 'cluster') return <SafeText text={cause} />;
  const parts = splitCause(cause, about);
  if (parts === null)
    return (
      <>
        <SafeText text={cause} /> <AssetLink asset={about} />
      </>
    );
  const [before, name, after] = parts;
  return (
    <>
      {before}
      <AssetLink asset={about} name={name} />
      <SafeText text={after} />
    </>
  );
}

function Details({ finding: { effect, evidence, ways, about, account } }: { finding: HealthFinding }) {
  // Offer the edit action of the stream or consumer, because most findings are resolved by changing an option.
  const on = account === undefined && (about.kind === 'stream' || about.kind === 'consumer') ? about : null;
  const edit = on && actionNamed(`${on.kind}.edit`);
  return (
    <>
      <div className={styles.words}>
        <SafeText text={effect} />
        {ways.length > 0 && (
          <ul className={styles.ways} aria-label="What you can do">
            {ways.map((remedy) => (
              <RemedyView key={remedy.text} remedy={remedy} />
            ))}
          </ul>
        )}
        {on && edit && ways.every(({ action }) => action === undefined) && (
          <ActionButton action={edit} context={on} size="sm" words="label" className={styles.edit} />
        )}
      </div>
      {evidence.length > 0 && (
        <div className={styles.evidence}>
          <Facts rows={evidence.map(({ label, value }) => [label, <SafeText key={label} text={value} />])} />
        </div>
      )}
    </>
  );
}
