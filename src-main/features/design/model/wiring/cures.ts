import { boxesOf } from './boxes.ts';
import { refuse } from './make-offer.ts';
import type { Canvas, OffersOrRefusal } from './offer.ts';
import { readDurably } from './read-subjects.ts';

/**
 * Lets a service read a subject through a consumer instead of core NATS. Extends the filter of the service's consumer,
 * or adds a consumer. Also stores the subject in a stream if no stream stores it yet.
 */
export function readThroughConsumer(canvas: Canvas, subject: string, service: string): OffersOrRefusal {
  const boxes = boxesOf(canvas);
  const box = boxes.get(`subject ${subject}`);
  if (box?.is !== 'subject') return refuse(`The design has no subject ${subject}.`);
  const route = box.subjects.flatMap((own) => boxes.routesOf(own)).find(({ reader }) => reader?.name === service);
  if (route?.consumer) return refuse(`${service} reads it already, through the consumer ${route.consumer.name}.`);
  return readDurably(canvas, box.subjects, service, false);
}
