import { Chip } from '#renderer/ui/Chip.tsx';
import { clock } from '#renderer/ui/times.ts';

/**
 * A chip that warns that changes are allowed on these servers outside the lab, so that the user does not mistake them
 * for the lab.
 */
export function UnlockedChip({ until }: { until: number | null }) {
  return (
    <Chip kind="late" icon="edit" title="Jetlab can change and delete things on these servers.">
      {until === null ? 'changes allowed' : `changes allowed until ${clock(until).slice(0, 5)}`}
    </Chip>
  );
}
