import type { Line } from '../wiring/offer.ts';
import type { Hop } from './drawing.ts';
import { originsOf } from './routes.ts';
import { consumerElement, type ElementId, type Route, type Subject, type System } from './system.ts';

/** Lookups for the key of the card or row at which a line ends. They return `undefined` if the element is not drawn. */
export interface Ends {
  publisher(name: string): string | undefined;
  reader(name: string): string | undefined;
  subject(subject: Subject): string;
  /** Returns the key of the lane in which a subject's core NATS line crosses the column of streams. */
  lane(subject: Subject): string | undefined;
  stored(element: ElementId): string | undefined;
}

/** A segment of a line that may or may not be drawable. `from` or `to` is `undefined` if that element is not drawn. */
type Wanted = [from: string | undefined, to: string | undefined, line: Line];

/** Returns the segments of all lines in the layout by domain. */
export function hopsOf(system: System, ends: Ends): Hop[] {
  // Core NATS lines are dashed, except in a large system without streams, where every line would be dashed and the map
  // unreadable.
  const hasDashes = system.stores.length > 0 || system.subjects.length <= 16;
  const drawn = (wanted: Wanted[], route: Route | null): Hop[] => {
    const isCore = hasDashes && route?.stores.length === 0;
    return wanted.flatMap(([from, to, line]) => (from && to && from !== to ? [{ from, to, route, line, isCore }] : []));
  };
  return [
    ...system.routes.flatMap((route) => drawn(alongRoute(route, ends), route)),
    ...drawn(withoutSubject(system, ends), null),
  ];
}

function alongRoute({ publisher, subject, stores, consumer, reader }: Route, ends: Ends): Wanted[] {
  const element: ElementId = `subject ${subject.name}`;
  const wanted: Wanted[] = [];
  let [at, from]: [string | undefined, ElementId] = [ends.subject(subject), element];
  if (publisher) wanted.push([ends.publisher(publisher.name), at, { from: `service ${publisher.name}`, to: element }]);
  for (const { name } of stores) {
    const to: ElementId = `stream ${name}`;
    wanted.push([at, ends.stored(to), { from, to }]);
    [at, from] = [ends.stored(to), to];
  }
  if (!reader) return wanted;
  const last = stores.at(-1);
  const line: Line = {
    from: last && consumer ? consumerElement(last, consumer) : element,
    to: `service ${reader.name}`,
  };
  if (last) return [...wanted, [ends.stored(line.from) ?? at, ends.reader(reader.name), line]];
  const lane = ends.lane(subject);
  return [...wanted, [at, lane, line], [lane ?? at, ends.reader(reader.name), line]];
}

/** Returns the segments of the lines that exist even if no planned subject travels on them. */
function withoutSubject({ stores, bucketUses, mappings }: System, ends: Ends): Wanted[] {
  const reads = stores.flatMap((store) =>
    store.consumers.flatMap((consumer): Wanted[] => {
      if (!consumer.service) return [];
      const { name } = consumer.service;
      const from = consumerElement(store, consumer);
      const start = ends.stored(from) ?? ends.stored(`stream ${store.name}`);
      return [[start, ends.reader(name), { from, to: `service ${name}` }]];
    }),
  );
  const copies = stores.flatMap(({ name, config }) =>
    originsOf(config)
      .filter((origin) => !origin.isExternal)
      .map((origin): Wanted => {
        const line: Line = { from: `stream ${origin.name}`, to: `stream ${name}` };
        return [ends.stored(line.from), ends.stored(line.to), line];
      }),
  );
  const uses = bucketUses.map(({ service: { name }, store, use }): Wanted => {
    const [service, bucket] = [`service ${name}`, `stream ${store.name}`] as const;
    return use === 'put'
      ? [ends.publisher(name), ends.stored(bucket), { from: service, to: bucket }]
      : [ends.stored(bucket), ends.reader(name), { from: bucket, to: service }];
  });
  const mapped = mappings.map(({ from, to }): Wanted => [
    ends.subject(from),
    ends.subject(to),
    { from: `subject ${from.name}`, to: `subject ${to.name}` },
  ]);
  return [...reads, ...copies, ...uses, ...mapped];
}
