import { subjectsCollide } from '#basics/subject/subject.ts';
import { tokensOf } from '#basics/subject/tokens.ts';
import { describeTransformProblem, parseTransform } from '#basics/subject/transform/transform.ts';
import type { Subject } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { boxesOf } from '#features/design/model/wiring/boxes.ts';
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

/**
 * Returns the destination for a mapping between two planned subjects. Each placeholder of `to` is filled from the
 * placeholder of `from` with the same name, or else from the next unused placeholder of `from`. `null` if `from` has
 * too few placeholders.
 */
export function destinationOf(from: string, to: string): string | null {
  const isWild = ({ is }: { is: string }): boolean => is === 'placeholder' || is === 'any';
  const wild = tokensOf(from).filter(isWild);
  const tokens = tokensOf(to);
  const isNamed = (text: string): boolean => text !== '*' && tokens.some((token) => token.text === text);
  const spare = [...wild.keys()].filter((at) => !isNamed(wild[at]?.text ?? ''));
  const written = tokens.map((token) => {
    if (!isWild(token)) return token.text;
    const named = token.is === 'any' ? -1 : wild.findIndex(({ text }) => text === token.text);
    const at = named < 0 ? spare.shift() : named;
    return at === undefined ? null : `{{wildcard(${at + 1})}}`;
  });
  return written.includes(null) ? null : written.join('.');
}
