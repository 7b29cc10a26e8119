import type { Design, PlannedService } from '../document.ts';
import { withFollowedUses } from '../flow/edit-handlers.ts';
import { readersOf } from '../system/consumer-readers.ts';
import type { EditStep } from './change.ts';

/** The fields in which a service lists the consumers and buckets that it uses. */
export const USE_FIELDS = ['reads', 'puts', 'watches'] as const;

/**
 * Returns the step that renames the consumers and buckets that services name. If `follow` returns `null`, the entry is
 * removed.
 */
export function followUses({ services = [] }: Design, follow: (use: string) => string | null): EditStep[] {
  const next = services.map((service) =>
    USE_FIELDS.reduce(
      (result, field) =>
        service[field]?.some((use) => follow(use) !== use)
          ? withUses(
              result,
              field,
              service[field].flatMap((use) => follow(use) ?? []),
            )
          : result,
      withFollowedUses(service, follow),
    ),
  );
  return next.every((service, at) => service === services[at]) ? [] : [{ field: 'services', value: next }];
}

/**
 * Sets a service's `reads`, `puts` or `watches`. An empty list removes `puts` or `watches`. An empty `reads` is kept,
 * because without that field the service would be assigned consumers by name.
 */
export function withUses(
  service: PlannedService,
  field: (typeof USE_FIELDS)[number],
  uses: readonly string[],
): PlannedService {
  const { [field]: _before, ...rest } = service;
  return uses.length === 0 && field !== 'reads' ? (rest as PlannedService) : { ...service, [field]: [...uses] };
}

/** Changes the entry of a service, and creates the entry if the service has none. */
export function withService(design: Design, name: string, change: (service: PlannedService) => PlannedService): Design {
  const { services = [] } = design;
  return {
    ...design,
    services: services.some((service) => service.name === name)
      ? services.map((service) => (service.name === name ? change(service) : service))
      : [...services, change({ name })],
  };
}

/**
 * Returns the design in which each consumer has the wanted reader. Writes an explicit `reads` list for the services in
 * `pinned`, and for each service that would get the wrong consumers if they were assigned by name.
 *
 * @param wanted maps a consumer's path to its reader; a consumer without an entry has no reader
 */
export function withReaders(
  design: Design,
  wanted: ReadonlyMap<string, string | null>,
  pinned: Iterable<string>,
): Design {
  const done = new Set<string>();
  let next = design;
  let open = [...pinned];
  do {
    const paths = [...readersOf(next).keys()];
    for (const name of new Set(open)) {
      done.add(name);
      const own = paths.filter((path) => wanted.get(path) === name);
      next = withService(next, name, ({ consumers: _names, ...service }) => ({
        ...(service as PlannedService),
        reads: [...new Set([...(service.reads ?? []).filter((path) => own.includes(path)), ...own])],
      }));
    }
    open = [...readersOf(next)]
      .flatMap(([path, reader]) => (reader === (wanted.get(path) ?? null) ? [] : [reader, wanted.get(path)]))
      .flatMap((name) => (name == null || done.has(name) ? [] : [name]));
  } while (open.length > 0);
  return next;
}

/**
 * Updates the services' `reads` lists after an edit that adds consumers or moves them to other streams. A design
 * without such lists is returned unchanged.
 *
 * @param added the readers of the consumers that `before` does not have, where they are known
 */
export function keepReaders(before: Design, after: Design, added?: ReadonlyMap<string, string | null>): Design {
  const stored = (after.services ?? []).filter(({ reads }) => reads !== undefined).map(({ name }) => name);
  if (stored.length === 0) return after;
  const [old, now] = [readersOf(before), readersOf(after)];
  const nameOf = (path: string): string => path.slice(path.indexOf('/') + 1);
  const moved = new Map([...old].filter(([path]) => !now.has(path)).map(([path, reader]) => [nameOf(path), reader]));
  const services = (after.services ?? []).map(({ reads: _reads, ...service }) => service as PlannedService);
  const wanted = [...readersOf({ ...after, services })].map(([path, byName]) => {
    const known = [old.get(path), added?.get(path), moved.get(nameOf(path))].find((reader) => reader !== undefined);
    return [path, known === undefined ? byName : known] as const;
  });
  return withReaders(after, new Map(wanted), stored);
}
