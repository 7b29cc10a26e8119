import type { Handler } from '../flow/handlers.ts';
import { consumerElement, inputElement, type ElementId, type Route, type System } from './system.ts';

/** A consumer with more subjects than this that have no handler is one input. */
const MAX_OF_CONSUMER = 3;

/** Something that a service gets, with or without a handler. */
export interface Input {
  element: ElementId;
  service: string;
  /** As `handles` writes it: a subject, a wildcard, a consumer or a bucket. */
  input: string;
  kind: NonNullable<Handler['kind']>;
  handler: Handler | null;
  /** The routes that end in it. */
  routes: readonly Route[];
  /** The consumers and buckets that deliver it. */
  sources: readonly ElementId[];
}

const known = new WeakMap<System, readonly Input[]>();

/** The inputs of all services: first those with a handler, in the order of the file. */
export function inputsOf(system: System): readonly Input[] {
  const inputs = known.get(system) ?? findInputs(system);
  known.set(system, inputs);
  return inputs;
}

function findInputs({ services, routes, handlers, stores, bucketUses }: System): Input[] {
  const routesOf = Map.groupBy(routes, ({ reader }) => reader);
  const consumersOf = Map.groupBy(
    stores.flatMap((store) => store.consumers.map((consumer) => ({ store, consumer }))),
    ({ consumer }) => consumer.service,
  );
  return services.flatMap((own) => {
    const service = own.name;
    const inputs: Input[] = [];
    let open = routesOf.get(own) ?? [];
    const add = (
      input: string,
      kind: Input['kind'],
      isOwn: (route: Route) => boolean,
      handler: Handler | null = null,
    ): void => {
      if (inputs.some((other) => other.input === input)) return;
      const taken = open.filter(isOwn);
      open = open.filter((route) => !isOwn(route));
      const named: ElementId[] = kind === 'subjects' ? [] : [`${kind === 'bucket' ? 'stream' : 'consumer'} ${input}`];
      const sources = [...new Set([...named, ...taken.flatMap((route) => sourceOf(route) ?? [])])];
      inputs.push({ element: inputElement({ service, input }), service, input, kind, handler, routes: taken, sources });
    };
    const isFrom = (element: string) => (route: Route) => sourceOf(route) === element;

    for (const handler of handlers) {
      const { input, kind, subjects } = handler;
      if (handler.service !== service || kind === null) continue;
      add(
        input,
        kind,
        kind === 'bucket' ? isFrom(`stream ${input}`) : ({ subject }) => subjects.includes(subject.name),
        handler,
      );
    }
    for (const { service: user, store, use } of bucketUses)
      if (user === own && use === 'watch') add(store.name, 'bucket', isFrom(`stream ${store.name}`));
    for (const { store, consumer } of consumersOf.get(own) ?? []) {
      const element = consumerElement(store, consumer);
      const { size } = new Set(open.filter(isFrom(element)).map(({ subject }) => subject));
      const isShown = size > 0 || inputs.some(({ sources }) => sources.includes(element));
      if (size > MAX_OF_CONSUMER || !isShown) add(`${store.name}/${consumer.name}`, 'consumer', isFrom(element));
    }
    for (const subject of new Set(open.map((route) => route.subject)))
      add(subject.name, 'subjects', (route) => route.subject === subject);
    return inputs;
  });
}

/** The consumer or bucket through which a route reaches its reader; `null` for core NATS. */
function sourceOf({ stores, consumer }: Route): ElementId | null {
  const last = stores.at(-1);
  return last === undefined ? null : consumer === null ? `stream ${last.name}` : consumerElement(last, consumer);
}
