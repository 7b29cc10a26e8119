import { formatCountOf } from '#basics/text/count.ts';
import { subscriberName, type Design, type PlannedSubject } from '../document.ts';
import { applyChange, changeBetween, type Change } from '../edit/change.ts';
import { withPatch } from '../edit/items.ts';
import { withReaders, withService } from '../edit/service-uses.ts';
import { withHandler, withoutInputs } from '../flow/edit-handlers.ts';
import { handlersOf, type Handler } from '../flow/handlers.ts';
import type { Wrong } from '../lint/config-rules.ts';
import { readersOf, serviceNames } from '../system/consumer-readers.ts';
import { systemOf, type ElementId } from '../system/system.ts';
import type { Canvas, Offer, OffersOrRefusal, Refusal } from './offer.ts';

/** The design after a gesture, before `settle` has undone the gesture's unwanted side effects. */
export interface Draft {
  design: Design;
  /**
   * The readers that the gesture assigns, by consumer path (`ORDERS/billing`). All other consumers keep their readers.
   */
  readers?: ReadonlyMap<string, string | null>;
  /** The services that the gesture removes or renames. */
  goneServices?: readonly string[];
  /** The new name of each subject that the gesture renames. */
  renamedSubjects?: ReadonlyMap<string, string>;
  element?: ElementId | null;
}

export type Refused = { refusal: Refusal };

/** Creates an offer. Its effect is also the title of the change in the undo menu. */
export function offer(canvas: Canvas, label: string, effect: string, draft: () => Draft): Offer {
  return {
    label,
    effect,
    edit: () => {
      const made = draft();
      const title = effect.charAt(0).toUpperCase() + effect.slice(1);
      return { change: changeBetween(canvas.design, settle(canvas, made), title), element: made.element ?? null };
    },
  };
}

/** Creates the outcome of a gesture that has only one possible edit, so that the user need not choose. */
export function only(canvas: Canvas, label: string, effect: string, draft: () => Draft): OffersOrRefusal {
  return { offers: [offer(canvas, label, effect, draft)] };
}

/** Creates a refusal by Jetlab, for a gesture whose result the server might accept. */
export function refuse(reason: string, instead: string | null = null): Refused {
  return { refusal: { reason, instead, isOfServer: false } };
}

/** Creates a refusal for a gesture whose result the server would reject. */
export function serverRefuses(reason: string, instead: string | null = null): Refused {
  return { refusal: { reason, instead, isOfServer: true } };
}

/**
 * Returns a refusal for the first error in `after` that is not in `before`; `null` if there is none. Old errors are
 * ignored, so that a faulty item can still be edited.
 */
export function newError(after: readonly Wrong[], before: () => readonly Wrong[]): Refused | null {
  const known = new Set(after.length === 0 ? [] : before().map(({ text }) => text));
  const error = after.find(({ text }) => !known.has(text));
  return error ? serverRefuses(error.text) : null;
}

/** Joins one or two names with "and". For more names, returns their number, such as "3 subjects". */
export function namesOf(names: readonly string[], noun = 'subject'): string {
  return names.length <= 2 ? names.join(' and ') : formatCountOf(names.length, noun);
}

/** The design after a change. */
export function applied(design: Design, change: Pick<Change, 'steps'>): Design {
  return applyChange(design, { title: '', ...change }).design;
}

/** Applies `patch` to the named subjects. A field that the patch sets to an empty array is removed. */
export function withSubjects(
  design: Design,
  names: readonly string[],
  patch: (subject: PlannedSubject) => Partial<PlannedSubject>,
): Design {
  const wanted = new Set(names);
  const subjects = design.subjects.map((subject) => {
    if (!wanted.has(subject.subject)) return subject;
    const fields = Object.entries(patch(subject)).map(([field, value]) => [
      field,
      Array.isArray(value) && value.length === 0 ? undefined : value,
    ]);
    const next = withPatch(subject, Object.fromEntries(fields));
    return JSON.stringify(next) === JSON.stringify(subject) ? subject : next;
  });
  return { ...design, subjects };
}

/**
 * Undoes three side effects that an edit can have: a consumer gets a different reader because its name matches a
 * service; a service that read a subject from a stream becomes a core subscriber; a service disappears from the canvas
 * because its last line was removed.
 */
export function settle(canvas: Canvas, draft: Draft): Design {
  const gone = new Set(draft.goneServices);
  const decided = draft.readers ?? new Map<string, string | null>();
  const kept = [...readersOf(canvas.design)].filter(([, reader]) => reader === null || !gone.has(reader));
  const wanted = new Map([...kept, ...decided]);
  const pinned = [...decided.values()].filter((name) => name !== null);
  let design = withoutNewCoreLines(canvas, withReaders(draft.design, wanted, pinned), draft.renamedSubjects);
  design = withoutLostConsumers(canvas, design);
  const named = serviceNames({ ...design, services: [] });
  const { routes, bucketUses, services } = canvas.system;
  const readers = new Set([
    ...routes.map((route) => route.reader),
    ...bucketUses.flatMap(({ service, use }) => (use === 'watch' ? [service] : [])),
  ]);
  const unnamed = services.filter(({ name }) => !named.has(name) && !gone.has(name));
  for (const { name } of unnamed) design = withService(design, name, (service) => service);
  // A service that read messages may have lost all its lines. Give it a `reads` field, so that it stays in the column
  // of readers.
  const stranded = unnamed.filter((service) => readers.has(service) && !service.isReader).map(({ name }) => name);
  return withReaders(design, wanted, stranded);
}

function withoutNewCoreLines({ system }: Canvas, design: Design, renamed?: ReadonlyMap<string, string>): Design {
  const pair = (subject: string, service: string): string => `${subject} ${service}`;
  const stored = new Set(
    system.routes.flatMap(({ subject: { name }, reader, stores }) =>
      reader && stores.length > 0 ? [pair(renamed?.get(name) ?? name, reader.name)] : [],
    ),
  );
  const lost = systemOf(design).routes.flatMap(({ subject, reader, stores }) =>
    reader && stores.length === 0 && stored.has(pair(subject.name, reader.name)) ? [{ subject, reader }] : [],
  );
  if (lost.length === 0) return design;
  const pairs = new Set(lost.map(({ subject, reader }) => pair(subject.name, reader.name)));
  // A handler of such a subject would subscribe the service again.
  const unhandled = lost.reduce(
    (next, { subject, reader }) => withoutInputs(next, reader.name, [subject.name]),
    design,
  );
  return withSubjects(
    unhandled,
    lost.map(({ subject }) => subject.name),
    ({ subject, subscribers = [] }) => ({
      subscribers: subscribers.filter((subscriber) => !pairs.has(pair(subject, subscriberName(subscriber)))),
    }),
  );
}

/** Removes the handlers of consumers that their services no longer read. */
function withoutLostConsumers({ system }: Canvas, design: Design): Design {
  const isLost = ({ service, input, kind }: Handler): boolean =>
    kind === null && system.handlers.some((old) => old.service === service && old.input === input && old.kind !== null);
  return handlersOf(design)
    .filter(isLost)
    .reduce(
      (next, { service, input }) => withService(next, service, (own) => withHandler(own, input, () => ({ input }))),
      design,
    );
}
