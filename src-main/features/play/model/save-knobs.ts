import type { Design, PlannedService } from '#features/design/model/document.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { withHandler } from '#features/design/model/flow/edit-handlers.ts';
import { writeMillis, writeShare } from '#features/design/model/flow/quantities.ts';
import { ownPublishers } from '#features/design/model/flow/rates.ts';
import { inputsOf, type Input } from '#features/design/model/system/inputs.ts';
import { only, withSubjects } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { DEFAULT_RATE } from './plan-play.ts';
import { highestOf, scaledBy } from './plan-stand-ins.ts';
import type { PlayedService } from './status.ts';

/** The edit that writes the knobs that the user has set into the design; `null` if the design has them all. */
export function saveKnobs(
  canvas: Canvas,
  { name, knobs, changed }: Pick<PlayedService, 'name' | 'knobs' | 'changed'>,
): OffersOrRefusal | null {
  const { instances, concurrency, handleMs, failShare, rateFactor } = knobs;
  const ofService = {
    ...(changed.includes('instances') && { instances: instances === 1 ? undefined : instances }),
    ...(changed.includes('concurrency') && { concurrency: concurrency === 1 ? undefined : concurrency }),
  };
  const inputs = inputsOf(canvas.system).filter(({ service }) => service === name);
  const handlers = inputs.flatMap(({ handler }) => handler ?? []);
  const ofHandler = ({ handler }: Input) => {
    const work = scaledBy(handleMs, handler?.workMs ?? 0, highestOf(handlers, 'workMs'));
    const fails = scaledBy(failShare, handler?.failShare ?? 0, highestOf(handlers, 'failShare'));
    return {
      ...(changed.includes('handleMs') && { work: work === 0 ? undefined : writeMillis(work) }),
      ...(changed.includes('failShare') && { fails: fails === 0 ? undefined : writeShare(fails) }),
    };
  };
  const withKnobs = (service: PlannedService): PlannedService =>
    inputs
      .filter((input) => input.handler || Object.values(ofHandler(input)).some(Boolean))
      .reduce(
        (next, own) => withHandler(next, own.input, (handler) => withPatch(handler, ofHandler(own))),
        withPatch(service, ofService),
      );
  const declared = canvas.design.services?.find((service) => service.name === name) ?? { name };
  const next = withKnobs(declared);
  const withOwn: Design =
    JSON.stringify(next) === JSON.stringify(declared) ? canvas.design : withService(canvas.design, name, () => next);

  const design = withSubjects(
    withOwn,
    rateFactor === 1 ? [] : canvas.design.subjects.map(({ subject }) => subject),
    (planned) => {
      const publishers = ownPublishers(planned, canvas.system.handlers);
      if (!publishers.includes(name)) return {};
      // The publishers of a subject share its rate, and the factor applies to one share.
      return {
        rate: Number(((planned.rate ?? DEFAULT_RATE) * (1 + (rateFactor - 1) / publishers.length)).toPrecision(4)),
      };
    },
  );
  const isSame =
    withOwn === canvas.design && design.subjects.every((subject, at) => subject === canvas.design.subjects[at]);
  return isSame ? null : only(canvas, 'Save in the design', `save the knobs of ${name}`, () => ({ design }));
}
