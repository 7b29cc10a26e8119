import type { Design } from '#features/design/model/document.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { refusalText, takeInstead, useCanvas } from './canvas-state.ts';

/**
 * Shows the result of the last editing gesture on the canvas. If the gesture was refused, it shows why. Otherwise it
 * shows the edit that was made, and the alternative edits that the user can choose instead.
 */
export function GestureStatus({ design }: { design: Design }) {
  const refusal = useCanvas((state) => state.refusal);
  const taken = useCanvas((state) => (state.taken?.design === design ? state.taken : null));
  if (refusal) {
    return (
      <>
        <Icon name="cut" size={14} label="Not possible" />
        <span className="ellipsis" title={refusalText(refusal)}>
          {refusalText(refusal)}
        </span>
      </>
    );
  }
  if (!taken) return null;
  return (
    <>
      <span className="ellipsis" title={taken.offer.effect}>
        Done: {taken.offer.effect}.
      </span>
      {taken.others.length > 0 && <span className="text-3">Instead:</span>}
      {taken.others.map((offer) => (
        <Button key={offer.label} size="sm" onPress={() => takeInstead(taken, offer)}>
          {offer.label}
        </Button>
      ))}
    </>
  );
}
