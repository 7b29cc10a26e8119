import { useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { TrialDialog } from './TrialDialog.tsx';

/** The button that opens `TrialDialog` for a program. It shows the progress while that program's trial is running. */
export function TryButton({ program }: { program: string }) {
  const run = useTopic('trial.run', null);
  const progress = run?.at === 'running' && run.program === program ? run.progress : null;
  return (
    <Button
      size="sm"
      variant="quiet"
      icon="play"
      aria-label={`Try this program: ${program}`}
      onPress={() => openDialog((close) => <TrialDialog program={program} onClose={close} />)}
    >
      {progress ? `${progress.done}/${progress.total}` : 'Try'}
    </Button>
  );
}
