import { useLayoutEffect, useRef } from 'react';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { clearFault } from './clear-actions.ts';
import { formatAim, viewHealed, viewProof, viewTime, type ProofView } from './format.ts';
import styles from './InjectionList.module.css';

interface InjectionListProps {
  label: string;
  /** The faults, in the order in which they are listed. */
  injections: readonly Injection[];
}

/**
 * Lists injected faults. Each row shows the affected nodes or links, the fault's proof, and when the fault began and
 * ends.
 */
export function InjectionList({ label, injections }: InjectionListProps) {
  const now = useNow();
  const list = useRef<HTMLUListElement>(null);
  const hadFocus = useRef(false);
  useLayoutEffect(() => {
    // If the focused row was removed, move the focus to the list.
    if (hadFocus.current && document.activeElement === document.body) list.current?.focus();
  }, [injections]);
  return (
    <ul
      ref={list}
      aria-label={label}
      tabIndex={-1}
      className={styles.list}
      onFocus={() => {
        hadFocus.current = true;
      }}
      onBlur={(event) => {
        // Keep `hadFocus` if there is no `relatedTarget`: the focused element was then removed, or the window lost the
        // focus.
        if (event.relatedTarget) hadFocus.current = event.currentTarget.contains(event.relatedTarget);
      }}
    >
      {injections.map((injection) => (
        <InjectionRow key={injection.id} injection={injection} now={now} />
      ))}
    </ul>
  );
}

function InjectionRow({ injection, now }: { injection: Injection; now: number }) {
  const proof = viewProof(injection);
  const healed = viewHealed(injection);
  const time = viewTime(injection, now);
  const isSet = injection.endedAt === null;
  return (
    <li className={cx(styles.row, !isSet && styles.ended)}>
      <p className={styles.head}>
        <Icon name="bolt" size={14} className={styles.bolt} />
        <span className="grow breaks fw-semi">{injection.title}</span>
        {isSet && <ActionButton action={clearFault} context={injection} words="label" size="sm" withIcon={false} />}
      </p>
      <ProofLines proof={proof} />
      {healed && <ProofLines proof={healed} />}
      <p className={styles.time}>
        <span>{formatAim(injection)}</span>
        <span>{time.since}</span>
        <span>{time.left}</span>
      </p>
    </li>
  );
}

function ProofLines({ proof }: { proof: ProofView }) {
  return (
    <>
      <p className={cx(styles.proof, proof.tone === 'wait' ? 'text-2' : `text-${proof.tone}`)}>
        <Icon name={proof.icon} size={12} />
        {proof.word}
      </p>
      {proof.evidence && <p className={styles.evidence}>{proof.evidence}</p>}
    </>
  );
}
