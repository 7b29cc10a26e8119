import type { Store } from '#features/design/model/system/system.ts';
import { withStream } from '#features/design/model/wiring/assets.ts';
import type { SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { namesOf, offer } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, Offer, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { streamFor, storings, withCritical } from '#features/design/model/wiring/store-subjects.ts';

/**
 * Returns the outcome of drawing a line from a subject or domain to a stream, which then stores the subjects. If
 * `store` is `null`, a new stream is created.
 */
export function storeSubjects(canvas: Canvas, from: SubjectsBox, store: Store | null): OffersOrRefusal {
  const stream = store?.config ?? streamFor(canvas, from.subjects);
  const ways = storings(canvas, from.subjects, stream);
  if ('refusal' in ways) return ways;
  const offers = ways.map(({ stream: next, patterns, subjects }) =>
    offer(
      canvas,
      `Store ${namesOf(patterns)}`,
      `store ${namesOf(subjects.map(({ name }) => name))} in ${store ? '' : 'a new stream '}${stream.name}, as ${namesOf(patterns)}`,
      () => {
        const declared = withCritical(
          canvas.design,
          subjects.filter((subject) => from.subjects.includes(subject)),
        );
        return { design: withStream(declared, next), element: store ? null : `stream ${stream.name}` };
      },
    ),
  );
  return { offers: offers as [Offer, ...Offer[]] };
}
