import type { Design, PlannedService } from '#features/design/model/document.ts';
import type { Input } from '#features/design/model/system/inputs.ts';
import { kindAndName, systemOf, type ElementId, type Subject } from '#features/design/model/system/system.ts';
import { boxesOf, isSubjects, type Box } from '#features/design/model/wiring/boxes.ts';
import { checkAssets } from '#features/design/model/wiring/check-assets.ts';
import { namesOf, only, refuse, settle } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, Line, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { describeLine, linesOf } from './lines.ts';
import { Removal } from './removal.ts';

/**
 * Removes boxes and their lines. The offer's `effect` names the streams and consumers that are removed as a
 * consequence.
 */
export function removeBoxes(canvas: Canvas, elements: readonly ElementId[]): OffersOrRefusal {
  const boxes = [...new Set(elements)].flatMap((element) => boxesOf(canvas).get(element) ?? []);
  if (boxes.length === 0)
    return removeInputs(
      canvas,
      elements.flatMap((element) => boxesOf(canvas).input(element) ?? []),
    );
  const removal = new Removal(canvas);
  for (const box of boxes) {
    if (box.is === 'service') removal.service(box.name);
    else if (box.is === 'consumer') removal.consumer(box.store, box.consumer);
    else if (!isSubjects(box)) removal.store(box.store);
  }
  removal.subjects(boxes.filter(isSubjects).flatMap((box) => box.subjects));
  const draft = removal.finish();
  const refused = checkAssets(canvas.design, draft.design);
  if (refused) return refuse(refused.refusal.reason);
  for (const box of boxes) if (box.is === 'stream' || box.is === 'bucket') removal.alsoRemoved.delete(box.store);
  const what = boxes.length <= 2 ? namesOf(boxes.map(({ name }) => name)) : `${boxes.length} boxes`;
  return only(
    canvas,
    'Remove',
    `remove ${what}${alsoRemoved(removal)}${lostHandlers(canvas, draft.design)}`,
    () => draft,
  );
}

/** Removes the handlers of inputs. Of an input without one, it removes the lines that deliver it. */
function removeInputs(canvas: Canvas, inputs: readonly Input[]): OffersOrRefusal {
  if (inputs.length === 0) return refuse('Nothing is selected.');
  const handled = inputs.filter(({ handler }) => handler !== null);
  if (handled.length === 0) {
    const lines = inputs.flatMap(({ service, kind, input, sources }): Line[] => {
      const [own, reader] = [`subject ${input}`, `service ${service}`] as const;
      if (kind !== 'subjects') return sources.map((from) => ({ from, to: reader }));
      return sources.length === 0 ? [{ from: own, to: reader }] : sources.map((to) => ({ from: own, to }));
    });
    return removeLines(canvas, lines);
  }
  const removal = new Removal(canvas);
  for (const input of handled) removal.handler(input);
  const what = namesOf(
    handled.map(({ service, input }) => `what ${service} does for ${input}`),
    'handler',
  );
  return only(canvas, 'Remove', `remove ${what}`, () => removal.finish());
}

/**
 * Removes lines. This never widens the subjects of a stream or the filters of a consumer. A line that starts or ends at
 * a domain represents the lines of all its subjects.
 */
export function removeLines(canvas: Canvas, selected: readonly Line[]): OffersOrRefusal {
  const boxes = boxesOf(canvas);
  const ends = (element: ElementId): ElementId[] => {
    const box = boxes.get(element);
    return box?.is === 'domain' ? box.subjects.map(({ name }) => `subject ${name}` as const) : [element];
  };
  const wanted = new Set(
    selected.flatMap((line) => ends(line.from).flatMap((from) => ends(line.to).map((to) => keyOf({ from, to })))),
  );
  const lines = linesOf(canvas.system).filter((line) => wanted.has(keyOf(line)));
  const [first] = lines;
  if (!first) return refuse('There is no such line.');
  const removal = new Removal(canvas);
  for (const { from, to } of lines) {
    const input = boxes.input(from);
    if (input) removal.output(input.service, kindAndName(to)[1], input.input);
  }
  for (const [to, own] of Map.groupBy(lines, (line) => line.to)) {
    const end = boxes.get(to);
    if (end)
      removeInto(
        removal,
        own.flatMap(({ from }) => boxes.get(from) ?? []),
        end,
      );
  }
  const draft = removal.finish();
  const stays = linesOf(systemOf(settle(canvas, draft))).find((line) => wanted.has(keyOf(line)));
  if (stays)
    return refuse(
      `This line cannot go alone: ${describeLine(stays)} because of a mapping, or of a pattern that another subject needs.`,
      'Remove the lines of the other subjects with it.',
    );
  const refused = checkAssets(canvas.design, draft.design);
  if (refused) return refuse(refused.refusal.reason);
  const what = lines.length === 1 ? `the line “${describeLine(first)}”` : `${lines.length} lines`;
  return only(canvas, 'Remove', `remove ${what}${alsoRemoved(removal)}`, () => draft);
}

/**
 * Removes the lines that lead from the boxes `starts` to the box `end`. All subjects are handled in one step, because
 * they may share a wildcard.
 */
function removeInto(removal: Removal, starts: readonly Box[], end: Box): void {
  const subjects: Subject[] = starts.filter(isSubjects).flatMap((box) => box.subjects);
  if (subjects.length > 0) {
    if (end.is === 'service') removal.subscriber(subjects, end.name);
    else if (end.is === 'consumer') removal.filtered(subjects, end.store, end.consumer);
    else if (isSubjects(end)) for (const from of subjects) for (const to of end.subjects) removal.mapping(from, to);
    else if (end.is === 'stream') removal.stored(subjects, end.store);
  }
  for (const start of starts) {
    if (start.is === 'consumer') removal.reader(start.consumer);
    else if (start.is === 'service') {
      if (isSubjects(end)) removal.publisher(start.name, end.subjects);
      else if (end.is === 'bucket') removal.bucketUse(start.name, 'puts', end.store);
    } else if (!isSubjects(start)) {
      if (end.is === 'service') removal.bucketUse(end.name, 'watches', start.store);
      else if (!isSubjects(end)) removal.copy(start.store, end.store);
    }
  }
}

function alsoRemoved(removal: Removal): string {
  const names = [...removal.alsoRemoved.values()];
  if (names.length === 0) return '';
  return `, and ${names.length <= 3 ? names.join(' and ') : `${names.length} streams and consumers`}, which would have no line left`;
}

/** Names the services that stay, and lose what they did for an input. */
function lostHandlers({ design }: Canvas, { services = [] }: Design): string {
  const countOf = (service: PlannedService | undefined): number => service?.handles?.length ?? 0;
  const names = services
    .filter((service) => countOf(service) < countOf(design.services?.find(({ name }) => name === service.name)))
    .map(({ name }) => name);
  return names.length === 0 ? '' : `, with a handler of ${namesOf(names, 'service')}`;
}

function keyOf({ from, to }: Line): string {
  return `${from}\n${to}`;
}
