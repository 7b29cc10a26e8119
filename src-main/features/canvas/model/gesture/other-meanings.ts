import type { Design, PlannedHandler } from '#features/design/model/document.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { queueOf, instanceTokens } from '#features/design/model/flow/handlers.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { boxesOf, type SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { settle, withSubjects } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, Offer, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { subscribe } from '#features/design/model/wiring/read-subjects.ts';
import { afterEdit } from './join-offers.ts';
import { Removal } from './removal.ts';

/** If a line from a subject to a service is refused because it exists, adds its other meanings to the refusal. */
export function withOtherMeanings(
  canvas: Canvas,
  from: SubjectsBox,
  service: string,
  outcome: OffersOrRefusal,
): OffersOrRefusal {
  if ('offers' in outcome || from.is !== 'subject') return outcome;
  return { refusal: { ...outcome.refusal, others: () => otherMeanings(canvas, from, service) } };
}

function otherMeanings(canvas: Canvas, { name, subjects }: SubjectsBox, service: string): Offer[] {
  const routes = subjects
    .flatMap((subject) => boxesOf(canvas).routesOf(subject))
    .filter(({ reader }) => reader?.name === service);
  const [route] = routes;
  if (route === undefined) return [];
  const declared = canvas.design.services?.find((own) => own.name === service) ?? { name: service };
  const { planned } = route.subject;
  const tokens = instanceTokens(declared, name);
  const way = route.consumer
    ? 'consumer'
    : planned.kind === 'request'
      ? 'reply'
      : tokens.length > 0
        ? 'own-subject'
        : queueOf(planned, service) === null
          ? 'core'
          : 'queue';

  const removal = new Removal(canvas);
  removal.subscriber(subjects, service);
  for (const { stores, consumer } of routes) {
    const store = stores.at(-1);
    if (store && consumer) removal.filtered(subjects, store, consumer);
  }
  const without = withService(
    withSubjects(settle(canvas, removal.finish()), way === 'reply' ? [name] : [], () => ({ kind: undefined })),
    service,
    (own) => {
      const rest = own.per_instance?.filter((entry) => !tokens.includes(entry));
      return withPatch(own, { per_instance: rest?.length ? rest : undefined });
    },
  );
  const next = { design: without, system: systemOf(without) };
  const box = boxesOf(next).get(`subject ${name}`);
  if (box?.is !== 'subject') return [];
  // The service goes on doing with the subject what it did.
  const withHandlers = (design: Design): Design =>
    withService(design, service, (own) => {
      const isLost = ({ input }: PlannedHandler): boolean => input.includes('/') && !own.reads?.includes(input);
      const handles = declared.handles?.map((handler) =>
        isLost(handler) && own.reads ? { ...handler, input: name } : handler,
      );
      return withPatch(own, { handles });
    });
  return afterEdit(canvas, without, subscribe(next, box, service, false), (design) => ({
    design: withHandlers(design),
    element: null,
  })).filter((other) => other.way !== way);
}
