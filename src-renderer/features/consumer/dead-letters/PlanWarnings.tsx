import type { RepublishPlan } from '#features/consumer/model/republish.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';

/** Shows a warning for each side effect of publishing dead letters again. */
export function PlanWarnings({ plan }: { plan: RepublishPlan }) {
  return plan.warnings.map(({ code, text }) => (
    <Note key={text} kind={code === 'gone' ? 'plain' : 'late'} title={<SafeText text={text} />} />
  ));
}
