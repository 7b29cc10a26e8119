import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';

interface OverwriteDialogProps {
  file: string;
  onOverwrite: () => void;
  onDiscard: () => void;
  onClose: () => void;
}

export function OverwriteDialog({ file, onOverwrite, onDiscard, onClose }: OverwriteDialogProps) {
  const choose = (run: () => void) => () => {
    onClose();
    run();
  };
  return (
    <Dialog
      onClose={onClose}
      title={`${file} has changed on disk`}
      icon="warn"
      footer={
        <>
          <Button size="lg" onPress={choose(onDiscard)}>
            Discard my changes
          </Button>
          <Button size="lg" variant="danger" onPress={choose(onOverwrite)}>
            Overwrite the file
          </Button>
        </>
      }
    >
      <p>Another program or window has changed the file since you began to edit it. Saving replaces that change.</p>
    </Dialog>
  );
}
