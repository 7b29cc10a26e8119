import { useMemo } from 'react';
import type { Design } from '#features/design/model/document.ts';
import type { Offer } from '#features/design/model/wiring/offer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { perform, refusalText, takeInstead, useCanvas } from './canvas-state.ts';

/** Alternatives with longer labels than this together go into a menu. */
const MAX_LETTERS = 48;

/**
 * Shows the result of the last editing gesture on the canvas. If the gesture was refused, it shows why. Otherwise it
 * shows the edit that was made, and the alternative edits that the user can choose instead.
 */
export function GestureStatus({ design }: { design: Design }) {
  const refusal = useCanvas((state) => state.refusal);
  const taken = useCanvas((state) => (state.taken?.design === design ? state.taken : null));
  const others = useMemo(() => refusal?.others?.() ?? [], [refusal]);
  if (refusal) {
    return (
      <>
        <Icon name="cut" size={14} label="Not possible" />
        <span className="ellipsis" title={refusalText(refusal)}>
          {refusalText(refusal)}
        </span>
        <Instead offers={others} onTake={(offer) => perform({ offers: [offer] })} />
      </>
    );
  }
  if (!taken) return null;
  return (
    <>
      <span className="ellipsis" title={taken.offer.effect}>
        Done: {taken.offer.effect}.
      </span>
      <Instead offers={taken.others} onTake={(offer) => takeInstead(taken, offer)} />
    </>
  );
}

/** The other meanings of a line: as buttons, or in a menu if they would not fit. */
function Instead({ offers, onTake }: { offers: readonly Offer[]; onTake: (offer: Offer) => void }) {
  if (offers.length === 0) return null;
  if (offers.reduce((sum, { label }) => sum + label.length, 0) > MAX_LETTERS) {
    const entries = offers.map((offer, at) => ({ id: String(at), label: offer.label, onSelect: () => onTake(offer) }));
    return (
      <Menu label="Instead" placement="top start" groups={[{ entries }]}>
        <Button size="sm" trailing="chevron-down">
          Instead
        </Button>
      </Menu>
    );
  }
  return (
    <>
      <span className="text-3">Instead:</span>
      {offers.map((offer) => (
        <Button key={offer.label} size="sm" onPress={() => onTake(offer)}>
          {offer.label}
        </Button>
      ))}
    </>
  );
}
