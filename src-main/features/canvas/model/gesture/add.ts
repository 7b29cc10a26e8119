import type { PlannedStream } from '#features/design/model/document.ts';
import { addSubjects } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { checkStream, withConsumer, withStream } from '#features/design/model/wiring/assets.ts';
import { boxesOf, isSubjects, type Box } from '#features/design/model/wiring/boxes.ts';
import { applied, only, refuse } from '#features/design/model/wiring/make-offer.ts';
import { newStream } from '#features/design/model/wiring/new-items.ts';
import type { BoxKind, Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { consumerOf, readNewConsumer } from './connect-consumer.ts';
import { freeServiceName, newBucket, newSubject } from './new-boxes.ts';

/**
 * Adds a box with an unused default name.
 *
 * @param near the selected element. It determines the stream of a new consumer, and the domain of a new subject
 */
export function addBox(canvas: Canvas, kind: BoxKind, near: ElementId | null): OffersOrRefusal {
  const { design } = canvas;
  const selected = boxesOf(canvas).get(near);
  switch (kind) {
    case 'service':
    case 'reader': {
      const name = freeServiceName(design, kind);
      return only(canvas, 'Add a service', `add the service ${name}`, () => ({
        design: withService(design, name, (service) => (kind === 'reader' ? { ...service, reads: [] } : service)),
        element: `service ${name}`,
      }));
    }
    case 'subject': {
      const subject = newSubject(canvas, selected && isSubjects(selected) ? selected : null);
      return only(canvas, 'Add a subject', `add the subject ${subject.subject}`, () => ({
        design: applied(design, addSubjects(design, [subject])),
        element: `subject ${subject.subject}`,
      }));
    }
    case 'stream':
      return addStore(canvas, 'stream', newStream(design, 'STREAM'));
    case 'bucket':
      return addStore(canvas, 'bucket', newBucket(design, kind));
    case 'object-store':
      return addStore(canvas, 'object store', newBucket(design, kind));
    case 'consumer':
      return addConsumer(canvas, selected);
  }
}

function addStore(canvas: Canvas, noun: string, stream: PlannedStream): OffersOrRefusal {
  return (
    checkStream(canvas.design, stream) ??
    only(
      canvas,
      `Add ${noun === 'object store' ? 'an' : 'a'} ${noun}`,
      `add the ${noun} ${stream.name.replace(/^(?:KV|OBJ)_/, '')}`,
      () => ({
        design: withStream(canvas.design, stream),
        element: `stream ${stream.name}`,
      }),
    )
  );
}

function addConsumer(canvas: Canvas, selected: Box | null): OffersOrRefusal {
  if (selected && isSubjects(selected)) {
    const store = selected.subjects
      .map((subject) => boxesOf(canvas).storeOf(subject))
      .find((found) => found?.kind === 'stream');
    if (store) return readNewConsumer(canvas, selected, store);
  }
  const streams = canvas.system.stores.filter(({ kind }) => kind === 'stream');
  const store = streams.find((stream) => selected && 'store' in selected && selected.store === stream) ?? streams[0];
  if (!store) return refuse('A consumer reads a stream, and the design has none.', 'Add a stream first.');
  const made = consumerOf(canvas, store, null);
  if (!('consumer' in made)) return made;
  return only(canvas, 'Add a consumer', `add a consumer to ${store.label}`, () => ({
    design: withConsumer(canvas.design, made.consumer),
    element: `consumer ${consumerPath(made.consumer)}`,
  }));
}
