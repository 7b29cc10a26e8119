import { subjectOf } from '#features/import/model/values/read-name.ts';
import { useHost, type HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { Slots, SlotProps } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { DropTarget } from './DropTarget.tsx';
import { ImportDialog } from './ImportDialog.tsx';
import { openFile, openGiven } from './open-file.tsx';
import { withPasted } from './pasted-subjects.ts';
import { usePastedFiles } from './use-pasted-files.ts';

/** What imports add to the Designer. */
export const importSlots: Partial<Slots> = {
  'designer.frame': DropFrame,
  'designer.openFile': openFile,
  'designer.import': askForText,
  'designs.import': ImportButtons,
  'subject.paste': withPasted,
  'subject.ofTopic': subjectOf,
};

function askForText(host: HostClient): void {
  openDialog((close) => <ImportDialog host={host} onClose={close} />);
}

function DropFrame({ children }: SlotProps['designer.frame']) {
  const host = useHost();
  return (
    <DropTarget className="fill-column" onDrop={(given) => void openGiven(host, given)}>
      {children}
    </DropTarget>
  );
}

function ImportButtons() {
  const host = useHost();
  usePastedFiles(host);
  return (
    <>
      <Button icon="upload" onPress={() => openFile(host)}>
        Open file
      </Button>
      <Button onPress={() => askForText(host)}>Paste text</Button>
    </>
  );
}
