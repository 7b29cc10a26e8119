import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { consumerFilters, streamSubjects, type Design, type PlannedSubject } from '#features/design/model/document.ts';
import { addSubjects } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { Store } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { boxesOf } from '#features/design/model/wiring/boxes.ts';
import { applied, only, withSubjects } from '#features/design/model/wiring/make-offer.ts';
import { NEW_RATE } from '#features/design/model/wiring/new-items.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { freeServiceName } from './new-boxes.ts';

/**
 * Gives a design without services, such as an imported script, what it needs to play: a publisher for each stream, and
 * a reader for each consumer. `null` if it has services, or nothing to publish to.
 */
export function addClients(canvas: Canvas): OffersOrRefusal | null {
  const { services, stores, subjects } = canvas.system;
  if (services.length > 0 || stores.length + subjects.length === 0) return null;
  return only(
    canvas,
    'Add publishers and readers',
    'add a publisher for each stream, and a reader for each consumer',
    () => {
      const boxes = boxesOf(canvas);
      const readers = new Map<string, string>();
      let design: Design = canvas.design;
      const named = (wanted: string): string => {
        const name = freeServiceName(design, wanted.toLowerCase().replaceAll('_', '-'));
        design = withService(design, name, (service) => service);
        return name;
      };
      const publish = (name: string, own: readonly string[]): void => {
        const publisher = named(`${name}-publisher`);
        design = withSubjects(design, own, ({ rate = NEW_RATE }) => ({ rate, publishers: [publisher] }));
      };

      for (const store of stores) {
        if (store.kind !== 'stream') {
          design = withService(design, named(`${store.label}-writer`), (service) => ({
            ...service,
            puts: [store.name],
          }));
          continue;
        }
        const planned = subjects.filter((subject) => boxes.storeOf(subject) === store).map(({ name }) => name);
        const added = missingSubjects(store, planned);
        design = applied(design, addSubjects(design, added));
        const own = [...planned, ...added.map(({ subject }) => subject)];
        if (own.length > 0) publish(store.name, own);
        for (const { name, config } of store.consumers)
          readers.set(consumerPath(config), named(name || `${store.name}-reader`));
      }
      const overCore = subjects.filter((subject) => boxes.storeOf(subject) === null);
      for (const [domain, own] of Map.groupBy(overCore, (subject) => subject.domain)) {
        const names = own.map(({ name }) => name);
        publish(domain, names);
        const reader = named(`${domain}-reader`);
        design = withSubjects(design, names, () => ({ subscribers: [reader] }));
      }
      return { design, readers };
    },
  );
}

/** The subjects that a stream needs so that it and each of its consumers get messages. */
function missingSubjects({ config, consumers }: Store, planned: readonly string[]): PlannedSubject[] {
  const own = streamSubjects(config).filter((pattern) => !pattern.startsWith('$'));
  const filters = consumers.flatMap((consumer) => consumerFilters(consumer.config));
  const wanted = [
    ...filters.flatMap((filter) => own.flatMap((pattern) => subjectIntersection(filter, pattern) ?? [])),
    ...own,
  ];
  const all = planned.map(toPattern);
  return wanted.flatMap((pattern) => {
    if (all.some((other) => subjectsCollide(other, pattern))) return [];
    const subject = pattern.replace(/>$/, 'event');
    all.push(subject);
    return { subject, durability: 'loss-critical' as const };
  });
}
