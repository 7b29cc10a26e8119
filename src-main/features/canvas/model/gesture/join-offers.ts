import type { Design } from '#features/design/model/document.ts';
import { changeBetween } from '#features/design/model/edit/change.ts';
import { applied } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, Edit, Offer, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';

/**
 * Joins two edits into one gesture: `first` has been made, and `outcome` is that of a gesture on its result.
 *
 * @param finish changes the result of each offer once more
 */
export function afterEdit(
  canvas: Canvas,
  first: Design,
  outcome: OffersOrRefusal | null,
  finish: (design: Design, edit: Edit) => { design: Design } & Omit<Edit, 'change'>,
): Offer[] {
  return (outcome && 'offers' in outcome ? outcome.offers : []).map((second) => ({
    ...second,
    edit: () => {
      const made = second.edit();
      const { design, ...edit } = finish(applied(first, made.change), made);
      return { ...edit, change: changeBetween(canvas.design, design, made.change.title) };
    },
  }));
}

/** The outcome with these offers; `null` if there are none. */
export function outcomeOf([first, ...others]: readonly Offer[]): OffersOrRefusal | null {
  return first === undefined ? null : { offers: [first, ...others] };
}
