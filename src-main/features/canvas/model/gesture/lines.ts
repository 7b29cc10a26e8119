import { originsOf } from '#features/design/model/system/routes.ts';
import {
  consumerElement,
  inputElement,
  kindAndName,
  serviceOfInput,
  type ElementId,
  type System,
} from '#features/design/model/system/system.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';

/** Returns all lines that the canvas draws for a system, without duplicates. */
export function linesOf(system: System): Line[] {
  const lines = new Map<string, Line>();
  const add = (from: ElementId, to: ElementId): void => void lines.set(`${from}\n${to}`, { from, to });
  for (const { publisher, subject, stores, consumer, reader } of system.routes) {
    const own: ElementId = `subject ${subject.name}`;
    const [first, last] = [stores[0], stores.at(-1)];
    if (publisher) add(`service ${publisher.name}`, own);
    if (first) add(own, `stream ${first.name}`);
    if (last && consumer) add(own, consumerElement(last, consumer));
    else if (reader) add(last ? `stream ${last.name}` : own, `service ${reader.name}`);
  }
  const names = new Set(system.stores.map(({ name }) => name));
  for (const store of system.stores) {
    for (const { name, isExternal } of originsOf(store.config))
      if (!isExternal && names.has(name)) add(`stream ${name}`, `stream ${store.name}`);
    for (const consumer of store.consumers)
      if (consumer.service) add(consumerElement(store, consumer), `service ${consumer.service.name}`);
  }
  for (const { from, to } of system.mappings) add(`subject ${from.name}`, `subject ${to.name}`);
  for (const { service, store, use } of system.bucketUses) {
    if (use === 'put') add(`service ${service.name}`, `stream ${store.name}`);
    else add(`stream ${store.name}`, `service ${service.name}`);
  }
  for (const handler of system.handlers)
    for (const { verb, target } of handler.outputs)
      add(inputElement(handler), `${verb === 'puts' ? 'stream' : 'subject'} ${target}`);
  return [...lines.values()];
}

/** Describes a line as a sentence without a full stop: "checkout publishes orders.created". */
export function describeLine(line: Line): string {
  const [from, to] = [shownName(line.from), shownName(line.to)];
  switch (`${kindAndName(line.from)[0]} ${kindAndName(line.to)[0]}`) {
    case 'service subject':
      return `${from} publishes ${to}`;
    case 'service stream':
      return `${from} puts into ${to}`;
    case 'input subject':
      return `${serviceOfInput(line.from)} sends ${to} for each ${from}`;
    case 'input stream':
      return `${serviceOfInput(line.from)} puts into ${to} for each ${from}`;
    case 'subject stream':
      return `${to} stores ${from}`;
    case 'subject consumer':
      return `the consumer ${to} gets ${from}`;
    case 'subject service':
      return `${to} subscribes to ${from} over core NATS`;
    case 'subject subject':
      return `${from} is mapped to ${to}`;
    case 'consumer service':
      return `${to} reads the consumer ${kindAndName(line.from)[1]}`;
    case 'stream stream':
      return `${to} copies ${from}`;
    case 'stream service':
      return `${to} watches ${from}`;
    default:
      return `${from} leads to ${to}`;
  }
}

function shownName(element: ElementId): string {
  const [kind, name] = kindAndName(element);
  if (kind === 'input') return name.slice(0, name.indexOf(' '));
  if (kind === 'consumer') return name.slice(name.indexOf('/') + 1);
  return kind === 'stream' ? name.replace(/^(?:KV|OBJ)_/, '') : name;
}
