import type { ReactNode } from 'react';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { BoundField } from './BoundField.tsx';
import styles from './faults.module.css';
import { InjectionList } from './InjectionList.tsx';
import { effectOnRaft } from './link-effect.ts';
import type { LinkTarget } from './link-target.ts';
import { LinkControls } from './LinkControls.tsx';
import { RttChart } from './RttChart.tsx';

interface LinkFaultsPanelProps {
  /**
   * The id of the link whose round-trip time is charted. It stands for a route, or for the connections between two
   * sites.
   */
  link: string;
  /** The link's name for use in a sentence, such as "the link n1 to n2". */
  name: string;
  target: LinkTarget;
  /** The nodes at both ends. */
  ends: readonly NodeName[];
  /** A control, shown above the fault controls, that selects which connections the faults apply to. */
  choice?: ReactNode;
  /** The faults that are active at the time selected on the timeline. */
  faults: readonly Injection[];
  /** The faults that affect this link. */
  own: readonly Injection[];
  groups: readonly RaftGroup[];
  isLive: boolean;
}

/**
 * The panel for the faults of a link between nodes or sites. It has the controls that inject faults, and shows the
 * proof and measured effect of the active ones.
 */
export function LinkFaultsPanel({
  link,
  name,
  target,
  ends,
  choice,
  faults,
  own,
  groups,
  isLive,
}: LinkFaultsPanelProps) {
  const effect = effectOnRaft(groups, ends);
  return (
    <>
      <Section>
        {choice}
        <LinkControls target={target} injections={faults} />
        <BoundField isDisabled={!isLive} />
      </Section>
      {own.length > 0 && (
        <Section>
          <InjectionList label={`Faults on ${name}`} injections={own.toReversed()} />
        </Section>
      )}
      {isLive && (
        <>
          <Section title="Round trip">
            <RttChart link={link} isChanged={own.length > 0} />
          </Section>
          {own.length > 0 && (
            <Section title="Effect on Raft">
              {effect.rows.length > 0 && <Facts rows={effect.rows} />}
              <p className={styles.caption}>{effect.sentence}</p>
            </Section>
          )}
        </>
      )}
    </>
  );
}
