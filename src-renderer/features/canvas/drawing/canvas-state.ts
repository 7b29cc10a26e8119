import { create } from 'zustand';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { renameBox } from '#features/canvas/model/gesture/rename.ts';
import type { Design } from '#features/design/model/document.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import type { Offer, OffersOrRefusal, Refusal } from '#features/design/model/wiring/offer.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { announce } from '#renderer/ui/announcer.ts';

/**
 * The outcome of the user's last gesture on the canvas, such as drawing a line. `offer` is the edit that was applied,
 * and `others` are the edits that the gesture could also have meant. It is kept while the user can still switch to one
 * of those.
 */
export interface Taken {
  offer: Offer;
  others: readonly Offer[];
  /** The design that the gesture has produced. */
  design: Design;
  /** The name that the user has given the gesture's new box afterwards. That is a second edit. */
  name: string | null;
}

interface CanvasState {
  /** The selection: keys of items and links of the drawing, or elements that a gesture has just created. */
  keys: readonly string[];
  /** The element whose name is being typed in place. */
  naming: ElementId | null;
  /** Whether the element in `naming` has just been created, and still has its default name. */
  isNamingNew: boolean;
  /** The key of the item from which the user drags a line. */
  source: string | null;
  /**
   * The elements that gestures have created or renamed. They stay visible while the map is zoomed into another part of
   * the system.
   */
  created: readonly ElementId[];
  taken: Taken | null;
  refusal: Refusal | null;
}

const AT_REST: CanvasState = {
  keys: [],
  naming: null,
  isNamingNew: false,
  source: null,
  created: [],
  taken: null,
  refusal: null,
};

/** What the user is doing on the canvas. The design itself is in `useDesign`. */
export const useCanvas = create<CanvasState>()(() => AT_REST);

export function resetCanvas(): void {
  useCanvas.setState(AT_REST);
}

export function select(keys: readonly string[]): void {
  useCanvas.setState({ keys, refusal: null, taken: null });
}

/**
 * Carries out a gesture on the canvas, such as drawing a line. If the gesture can mean several edits, the first is
 * applied. If the gesture is refused, the reason is shown.
 *
 * @param asksName whether to open a name field on the element that the gesture creates
 */
export function perform(outcome: OffersOrRefusal | null, { asksName = false } = {}): void {
  if (outcome === null) return;
  if ('offers' in outcome) {
    const [first, ...others] = outcome.offers;
    take(first, others, asksName);
    return;
  }
  useCanvas.setState({ refusal: outcome.refusal, taken: null });
  announce(`Not possible. ${refusalText(outcome.refusal)}`);
}

/** Gives a box that the last gesture has made its name. The gesture's alternatives stay on offer. */
export function nameNew(outcome: OffersOrRefusal | null, name: string): void {
  const { taken } = useCanvas.getState();
  perform(outcome);
  const design = useDesign.getState().history?.design;
  if (taken?.others.length && design && design !== taken.design)
    useCanvas.setState({ taken: { ...taken, design, name } });
}

/** Undoes the edit of the last gesture, and applies one of that gesture's alternative edits instead. */
export function takeInstead({ offer, others, name }: Taken, wanted: Offer): void {
  const { undo } = useDesign.getState();
  const named = useCanvas.getState().keys[0]?.split(' ', 1)[0];
  if (name !== null) undo();
  undo();
  const element = take(wanted, [offer, ...others.filter((other) => other !== wanted)], false);
  const design = useDesign.getState().history?.design;
  // A name fits only the kind of box that it was typed for.
  if (name !== null && design && element?.startsWith(`${named} `))
    nameNew(renameBox(canvasOf(design), element, name, { isNew: true }), name);
}

export function refusalText({ reason, instead }: Refusal): string {
  return instead === null ? reason : `${reason} ${instead}`;
}

/** Applies an offer, and returns the element that it has made. */
function take(offer: Offer, others: readonly Offer[], asksName: boolean): ElementId | null {
  const before = useDesign.getState().history?.design;
  const { change, element, needsName = false } = offer.edit();
  useDesign.getState().change(change);
  const design = useDesign.getState().history?.design;
  if (design === undefined || design === before) return null;
  const naming = asksName || needsName ? element : null;
  useCanvas.setState(({ keys, created }) => ({
    keys: element === null ? keys : [element],
    naming,
    isNamingNew: naming !== null,
    created: element === null ? created : [...created, element],
    taken: { offer, others, design, name: null },
    refusal: null,
  }));
  announce(change.title);
  return element;
}
