import type { Design } from '#features/design/model/document.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { boxesOf } from '#features/design/model/wiring/boxes.ts';
import { readThroughConsumer } from '#features/design/model/wiring/cures.ts';
import { applied, refuse, withSubjects, type Refused } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { canvasOf } from '../canvas-of.ts';
import { addBox } from './add.ts';
import { connect } from './connect.ts';
import { linesOf } from './lines.ts';
import type { NamedGesture } from './named-gesture.ts';
import { renameBox } from './rename.ts';

type Drawn = { design: Design; element?: ElementId | null } | Refused;

/**
 * Applies a gesture to a design by accepting its first offer. Returns the design unchanged if it already has the
 * gesture's result.
 */
export function withGesture(design: Design, gesture: NamedGesture): Drawn {
  const canvas = canvasOf(design);
  const has = (element: ElementId): boolean => boxesOf(canvas).get(element) !== null;
  switch (gesture.kind) {
    case 'add': {
      const { box, name } = gesture;
      if (has(`${box === 'reader' ? 'service' : box} ${name}`)) return { design };
      const added = taken(canvas, addBox(canvas, box, null));
      if ('refusal' in added || !added.element) return added;
      const next = canvasOf(added.design);
      return taken(next, renameBox(next, added.element, name, { isNew: true }));
    }
    case 'connect': {
      const { from, to } = gesture;
      if (linesOf(canvas.system).some((line) => line.from === from && line.to === to)) return { design };
      return taken(canvas, connect(canvas, from, to) ?? refuse(`No line can lead from ${from} to ${to}.`));
    }
    case 'declare-critical':
      if (!has(`subject ${gesture.subject}`)) return refuse(`The design has no subject ${gesture.subject}.`);
      return { design: withSubjects(design, [gesture.subject], () => ({ durability: 'loss-critical' })) };
    case 'read-through-consumer': {
      const { subject, service } = gesture;
      const isRead = canvas.system.routes.some(
        (route) => route.subject.name === subject && route.reader?.name === service && route.consumer,
      );
      return isRead ? { design } : taken(canvas, readThroughConsumer(canvas, subject, service));
    }
  }
}

function taken({ design }: Canvas, outcome: OffersOrRefusal): Drawn {
  if ('refusal' in outcome) return outcome;
  // As data, a line from a subject to a service is a core subscription. `read-through-consumer` says the other thing.
  const { change, element } = (outcome.offers.find(({ way }) => way === 'core') ?? outcome.offers[0]).edit();
  return { design: applied(design, change), element };
}
