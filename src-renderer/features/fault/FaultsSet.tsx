import { useEffect, useRef } from 'react';
import { ActionButton } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Popover } from '#renderer/ui/Popover.tsx';
import { clearAllFaults } from './clear-actions.ts';
import styles from './FaultsSet.module.css';
import { InjectionList } from './InjectionList.tsx';
import { isSetFault } from './read-link.ts';

/**
 * Shows "3 faults set · Clear all" in a screen's title bar while any fault is set. A click on the count lists the
 * faults.
 */
export function FaultsSet() {
  const set = (useTopic('fault.injections', null) ?? []).filter(isSetFault);
  const wasSet = useRef(false);
  useEffect(() => {
    // The button disappears when the last fault ends, so move the focus to the title of the screen.
    if (set.length === 0 && wasSet.current && document.activeElement === document.body)
      document.querySelector<HTMLElement>('main h1')?.focus();
    wasSet.current = set.length > 0;
  }, [set.length]);
  if (set.length === 0) return null;
  const unproved = set.filter((item) => item.proof.state === 'unproved').length;
  return (
    <span className={styles.set} role="group" aria-label="Faults that are set">
      <Popover
        label="Faults that are set"
        placement="bottom end"
        className={styles.popover}
        trigger={
          <Button variant="quiet" icon="bolt" className={styles.open}>
            <span>
              {counted(set.length, 'fault')}
              <span className={styles.word}> set</span>
              {unproved > 0 && `, ${unproved} not proved`}
            </span>
          </Button>
        }
      >
        <InjectionList label="Faults that are set" injections={set.toReversed()} />
      </Popover>
      <span className="text-3" aria-hidden="true">
        ·
      </span>
      <ActionButton
        action={clearAllFaults}
        context={null}
        variant="quiet"
        words="label"
        withIcon={false}
        className={styles.clear}
        {...pointMark('faults.clearAll')}
      />
    </span>
  );
}
