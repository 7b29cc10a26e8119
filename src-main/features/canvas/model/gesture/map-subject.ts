import { subjectsCollide } from '#basics/subject/subject.ts';
import { describeTransformProblem, parseTransform } from '#basics/subject/transform/transform.ts';
import type { Subject } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { boxesOf } from '#features/design/model/wiring/boxes.ts';
import { destinationOf } from '#features/design/model/wiring/destination.ts';
import { only, refuse, serverRefuses } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';

/** Returns the outcome of drawing a line between two subjects, which adds a subject mapping. */
export function mapSubject(canvas: Canvas, from: Subject, to: Subject): OffersOrRefusal {
  const { design, system } = canvas;
  const source = toPattern(from.name);
  const existing = system.mappings.find((mapping) => mapping.from === from);
  if (existing) return refuse(`${from.name} is mapped to ${existing.to.name} already.`);
  const other = design.mappings.find(({ subject }) => subjectsCollide(subject, source));
  if (other) return refuse(`The mapping of ${other.subject} takes it already, and the server uses only one mapping.`);
  const onward = system.mappings.find((mapping) => mapping.from === to);
  if (onward)
    return refuse(
      `${to.name} is mapped itself, and the server maps a message only once.`,
      onward.to === from ? null : `Draw it to ${onward.to.name}.`,
    );
  const inward = system.mappings.find((mapping) => mapping.to === from);
  if (inward) return refuse(`${inward.from.name} is mapped to it, and the server maps a message only once.`);
  const store = boxesOf(canvas).storeOf(from);
  if (store)
    return refuse(`${store.label} would no longer get ${from.name}.`, `Remove its line to ${store.label} first.`);
  if (subjectsCollide(source, toPattern(to.name))) return refuse('The two subjects match the same messages.');
  const destination = destinationOf(from.name, to.name);
  if (destination === null) return serverRefuses(`${from.name} has no token for each placeholder of ${to.name}.`);
  const [problem] = parseTransform(source, destination).problems;
  if (problem) return serverRefuses(`${describeTransformProblem(problem, destination)}.`);
  return only(canvas, 'Map to this subject', `turn each message of ${from.name} into ${to.name}`, () => ({
    design: { ...design, mappings: [...design.mappings, { subject: source, to: [{ subject: destination }] }] },
  }));
}
