import { useLiveHost, useTopic } from '#renderer/host/index.ts';
import type { SlotProps } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';

/** Maximum number of runs in the menu. */
const MAX_RUNS = 12;

/** A menu of the latest experiment runs. Choosing one opens its report as a recording. */
export function RunsMenu({ onOpen }: SlotProps['recordings.open']) {
  const host = useLiveHost();
  const runs = useTopic('experiment.runs', null) ?? [];
  if (runs.length === 0) return null;
  return (
    <Menu
      label="Runs of experiments"
      placement="top start"
      groups={[
        {
          entries: runs.slice(0, MAX_RUNS).map((run) => ({
            id: run.runId,
            label: `${run.name}, run ${run.number}`,
            onSelect: () => onOpen(() => host.call('recording.openRun', { runId: run.runId })),
          })),
        },
      ]}
    >
      <Button trailing="chevron-up">Open a run</Button>
    </Menu>
  );
}
