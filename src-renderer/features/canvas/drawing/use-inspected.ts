import { useEffect, useEffectEvent } from 'react';
import type { Design } from '#features/design/model/document.ts';
import { kindAndName, serviceOfInput } from '#features/design/model/system/system.ts';
import { useDesign, type Chosen } from '#renderer/features/design/document/design-state.ts';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { useView } from '#renderer/state/view.ts';
import { useIsDocked } from '#renderer/ui/use-is-docked.ts';
import { useCanvas } from './canvas-state.ts';
import { elementOf, type Selection } from './scene.ts';

/**
 * Converts a selection on the canvas to what the inspector shows; `null` unless exactly one element of the design is
 * selected.
 */
export function chosenIn(design: Design, { items: [item, ...others] }: Selection): Chosen | null {
  const element = item && others.length === 0 ? elementOf(item) : null;
  if (element === null) return null;
  const [kind, name] = kindAndName(element);
  if (kind === 'input') return { kind: 'service', name: serviceOfInput(element) };
  if (kind === 'service' || kind === 'stream') return { kind, name };
  const [stream = '', consumer = ''] = name.split('/');
  if (kind === 'consumer') return { kind, stream, name: consumer };
  return design.subjects.some(({ subject }) => `${subject}.`.startsWith(`${name}.`))
    ? { kind: 'branch', path: name }
    : null;
}

/**
 * Makes the inspector follow the selection on the canvas, if the window is wide enough to show both. An edit in the
 * inspector does not change the selection, so the inspector keeps showing the same item.
 */
export function useInspected(keys: readonly string[], chosenNow: () => Chosen | null): void {
  const isDocked = useIsDocked();
  const inspect = useEffectEvent(() => {
    const chosen = chosenNow();
    // Always open the inspector for a service while the design plays, because only the inspector has the settings of
    // its stand-in.
    const hasKnobs = chosen?.kind === 'service' && useLive.getState().isPlayed;
    // Keep an open inspector open after a gesture, because a rename in the inspector changes the selection to the new
    // name.
    const isOpen = useDesign.getState().chosen !== null && useCanvas.getState().taken !== null;
    useDesign.getState().choose(isDocked || hasKnobs || isOpen ? chosen : null);
    if (hasKnobs) useView.getState().showInspector(true);
  });
  useEffect(() => inspect(), [keys]);

  // In a narrow window, close the inspector when the design stops playing. Otherwise the inspector would switch from
  // the stand-in's settings to the service's form, and cover the final message counts on the lines.
  const isPlayed = useLive((state) => state.isPlayed);
  const closeKnobs = useEffectEvent(() => {
    if (!isDocked) useDesign.getState().choose(null);
  });
  useEffect(() => (isPlayed ? () => closeKnobs() : undefined), [isPlayed]);
}
