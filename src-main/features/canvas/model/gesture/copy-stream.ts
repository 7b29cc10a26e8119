import type { PlannedStream } from '#features/design/model/document.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { streamErrors } from '#features/design/model/lint/config-rules.ts';
import { originsOf } from '#features/design/model/system/routes.ts';
import type { Store } from '#features/design/model/system/system.ts';
import { checkStream, chosenSubjects, withStream } from '#features/design/model/wiring/assets.ts';
import { newError, offer, refuse } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';

/**
 * Returns the outcome of drawing a line between two streams: `to` gets `from` as a source. A mirror is offered too if
 * `to` has no subjects, no sources and no mirror yet.
 *
 * @param isNew whether the gesture creates the stream `to`
 */
export function copyStream(canvas: Canvas, from: Store, to: PlannedStream, isNew: boolean): OffersOrRefusal {
  const { design } = canvas;
  const origins = originsOf(to);
  if (origins.some(({ name, isExternal }) => name === from.name && !isExternal))
    return refuse(`${to.name} copies ${from.label} already.`);
  const own = chosenSubjects(design, to);
  const base = withPatch(to, { subjects: own.length === 0 ? undefined : [...own] });
  const sourcing = { ...base, sources: [...(Array.isArray(to['sources']) ? to['sources'] : []), { name: from.name }] };
  const refused = checkStream(design, sourcing) ?? checkCopiesOf(canvas, sourcing);
  if (refused) return refused;
  const mirroring = { ...withPatch(base, { sources: undefined }), mirror: { name: from.name } };
  const canMirror = own.length === 0 && origins.length === 0 && checkStream(design, mirroring) === null;
  const target = isNew ? `a new stream ${to.name}` : to.name;
  const drains = from.config['retention'] === 'workqueue' ? ', which takes them out of the work queue' : '';
  const copy = (label: string, effect: string, stream: PlannedStream) =>
    offer(canvas, label, effect + drains, () => ({
      design: withStream(design, stream),
      element: isNew ? `stream ${to.name}` : null,
    }));
  return {
    offers: [
      copy(`Source from ${from.label}`, `copy the messages of ${from.label} into ${target}`, sourcing),
      ...(canMirror
        ? [copy(`Mirror ${from.label}`, `let ${target} mirror the messages of ${from.label}`, mirroring)]
        : []),
    ],
  };
}

/**
 * Refuses a new source of `changed` if the server would then see a cycle in another stream that copies from `changed`.
 */
function checkCopiesOf({ design }: Canvas, changed: PlannedStream) {
  const { streams } = withStream(design, changed);
  for (const stream of streams) {
    if (!originsOf(stream).length || !copiesFrom(streams, stream, changed.name, new Set())) continue;
    const errorsIn = (all: readonly PlannedStream[]) =>
      streamErrors(
        stream,
        all.filter((other) => other !== stream),
      );
    const error = newError(errorsIn(streams), () => errorsIn(design.streams));
    if (error) return refuse(`${stream.name} would get the same messages twice.`);
  }
  return null;
}

function copiesFrom(
  streams: readonly PlannedStream[],
  stream: PlannedStream,
  origin: string,
  seen: Set<string>,
): boolean {
  return originsOf(stream).some(({ name }) => {
    if (name === origin) return true;
    const next = seen.has(name) ? undefined : streams.find((other) => other.name === name);
    return next !== undefined && copiesFrom(streams, next, origin, seen.add(name));
  });
}
