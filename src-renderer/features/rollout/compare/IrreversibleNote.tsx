import { formatIrreversible } from '#features/rollout/model/apply/permanent-steps.ts';
import type { DesignStep } from '#features/rollout/model/reports.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';

/** Names the steps that cannot be undone, and why. Shows nothing if there are none. */
export function IrreversibleNote({ steps }: { steps: readonly DesignStep[] }) {
  const irreversible = steps.filter((step) => step.irreversible !== null);
  if (irreversible.length === 0) return null;
  return (
    <Note kind="down" title={`You cannot undo ${counted(irreversible.length, 'step')}`}>
      {irreversible.map(formatIrreversible).join(' ')}
    </Note>
  );
}
