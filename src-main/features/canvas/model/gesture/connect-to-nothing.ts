import { addSubjects } from '#features/design/model/edit/items.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { boxesOf, isSubjects, type Box } from '#features/design/model/wiring/boxes.ts';
import { applied, only } from '#features/design/model/wiring/make-offer.ts';
import { newStream } from '#features/design/model/wiring/new-items.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { readNewConsumer } from './connect-consumer.ts';
import { connectInputToNothing } from './connect-input.ts';
import { storeSubjects } from './connect-stream.ts';
import { publish, toService, bucketLine } from './connect.ts';
import { copyStream } from './copy-stream.ts';
import { outcomeOf } from './join-offers.ts';
import { freeServiceName, newBucket, newSubject } from './new-boxes.ts';

/**
 * Returns the outcome of drawing a line into the empty space of a column: the gesture creates the missing box there.
 * `null` if no box fits in that column.
 */
export function connectToNothing(
  canvas: Canvas,
  from: ElementId,
  column: 'publishers' | 'subjects' | 'stores' | 'readers' | 'anywhere',
): OffersOrRefusal | null {
  const input = boxesOf(canvas).input(from);
  if (input) return connectInputToNothing(canvas, input);
  const start = boxesOf(canvas).get(from);
  if (!start) return null;
  switch (column) {
    case 'anywhere': {
      // A layout without columns adds what comes next on the way of a message.
      const needsStream =
        isSubjects(start) &&
        start.subjects.some((subject) => !boxesOf(canvas).storeOf(subject) && subject.planned.kind !== 'request');
      const order =
        start.is === 'service'
          ? (['subjects', 'stores'] as const)
          : needsStream
            ? (['stores', 'readers'] as const)
            : (['readers'] as const);
      const outcomes = order.flatMap((next) => connectToNothing(canvas, from, next) ?? []);
      return (
        outcomeOf(outcomes.flatMap((outcome) => ('offers' in outcome ? outcome.offers : []))) ?? outcomes[0] ?? null
      );
    }
    case 'publishers':
      return newPublisher(canvas, start);
    case 'subjects':
      return start.is === 'service' ? publishNew(canvas, start.name) : null;
    case 'stores':
      return newStore(canvas, start);
    case 'readers':
      return toService(canvas, start, freeServiceName(canvas.design, 'reader'), true);
  }
}

function newPublisher(canvas: Canvas, start: Box): OffersOrRefusal | null {
  const name = freeServiceName(canvas.design, 'service');
  if (isSubjects(start)) return publish(canvas, name, start, true);
  return start.is === 'bucket' ? bucketLine(canvas, name, 'puts', start.store.config, `service ${name}`) : null;
}

function publishNew(canvas: Canvas, service: string): OffersOrRefusal {
  const subject = { ...newSubject(canvas, null), publishers: [service] };
  return only(canvas, 'Publish a new subject', `let ${service} publish a new subject`, () => ({
    design: applied(canvas.design, addSubjects(canvas.design, [subject])),
    element: `subject ${subject.subject}`,
  }));
}

function newStore(canvas: Canvas, start: Box): OffersOrRefusal | null {
  const { design } = canvas;
  if (isSubjects(start)) {
    const boxes = boxesOf(canvas);
    const stored = storeSubjects(canvas, start, null);
    const store = start.subjects.map((subject) => boxes.storeOf(subject)).find((found) => found?.kind === 'stream');
    // If a stream already stores the subjects, offer a new consumer instead of a new stream.
    return 'refusal' in stored && store ? readNewConsumer(canvas, start, store) : stored;
  }
  if (start.is === 'consumer') return null;
  if (start.is !== 'service') return copyStream(canvas, start.store, newStream(design, `${start.name}_COPY`), true);
  const offers = (['bucket', 'object-store'] as const).flatMap((kind) => {
    const bucket = newBucket(design, kind);
    const outcome = bucketLine(canvas, start.name, 'puts', bucket, `stream ${bucket.name}`);
    const label = kind === 'bucket' ? 'Put into a new bucket' : 'Put into a new object store';
    return 'offers' in outcome ? [{ ...outcome.offers[0], label }] : [];
  });
  const [first, ...others] = offers;
  return first ? { offers: [first, ...others] } : null;
}
