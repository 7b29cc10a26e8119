import { DESIGNS_PATH } from '#renderer/features/design/designer-path.ts';
import { navigate } from '#renderer/state/route.ts';
import type { SlotProps } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';

/** The button for new users that opens the Designer, where they can start from an empty canvas or a sample. */
export function DrawButton({ onDone }: SlotProps['steps.draw']) {
  const draw = () => {
    onDone();
    navigate(DESIGNS_PATH);
  };
  return (
    <Button icon="designer" onPress={draw}>
      Draw a system
    </Button>
  );
}
