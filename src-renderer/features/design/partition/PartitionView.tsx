import { useMemo, useRef, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Design } from '#features/design/model/document.ts';
import { keysOf } from '#features/design/model/partition/keyed-subjects.ts';
import {
  proposePartitions,
  type PartitionPlan,
  type PartitionChoices,
} from '#features/design/model/partition/propose.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import view from '../view/view.module.css';
import { ChoicesForm } from './ChoicesForm.tsx';
import styles from './Partition.module.css';
import { PlanPanel } from './PlanPanel.tsx';
import { TrialPanel } from './TrialPanel.tsx';
import { WorkerPanel } from './WorkerPanel.tsx';

/**
 * The view for partitioning a stream by key. It proposes the changes to the design, tries them in the lab, and
 * generates the code of a worker.
 */
export function PartitionView({ design }: { design: Design }) {
  const form = useRef<HTMLDivElement>(null);
  useFocusStays(form);
  const keys = useMemo(() => keysOf(design), [design]);
  const [choices, setChoices] = useState<PartitionChoices>({});
  const { plan, error } = useMemo(() => propose(design, choices), [design, choices]);
  return (
    <div ref={form} className={view.area} role="region" aria-label="Order with many workers">
      <header className={view.head}>
        <div>
          <h2>Order with many workers</h2>
          <p>
            All messages of one key go to one partition. Workers share the partitions, and take over from each other.
          </p>
        </div>
      </header>
      {keys.length === 0 ? (
        <EmptyState icon="split" title="No subject has a key">
          Give the subjects that a stream stores a placeholder, such as orders.{'{orderId}'}.created. The messages of
          one order then keep their order.
        </EmptyState>
      ) : (
        <div className={styles.parts}>
          <ChoicesForm keys={keys} choices={choices} plan={plan} onChange={setChoices} />
          {error && <ErrorNote error={error} />}
          {plan && <PlanPanel design={design} plan={plan} />}
          <TrialPanel design={design} plan={plan} />
          {plan && <WorkerPanel plan={plan} />}
        </div>
      )}
    </div>
  );
}

function propose(design: Design, choices: PartitionChoices): { plan: PartitionPlan | null; error: ErrorData | null } {
  try {
    return { plan: proposePartitions(design, choices), error: null };
  } catch (error) {
    return { plan: null, error: toErrorData(error, 'partitions') };
  }
}
