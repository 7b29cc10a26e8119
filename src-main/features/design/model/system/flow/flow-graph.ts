import { formatCountOf } from '#basics/text/count.ts';
import type { Line } from '../../wiring/offer.ts';
import { lineKey, rateOf, rateText, type Card, type Link, type Part } from '../drawing.ts';
import { inputsOf } from '../inputs.ts';
import { originsOf } from '../routes.ts';
import type { ElementId, Route, Subject, System } from '../system.ts';
import { flowServiceCard, flowStoreCard, flowSubjectCard } from './flow-cards.ts';

/** Where a line meets a card: at a row, or else at the header. */
export interface Port {
  card: Card;
  row: Part | null;
}

/** A line between two cards before it has a path. It can begin at several rows, or end at several. */
export interface Edge extends Omit<Link, 'path' | 'middle'> {
  starts: [Port, ...Port[]];
  ends: [Port, ...Port[]];
  /** What it carries, in a word. */
  carries: string;
}

interface Step {
  from: Port;
  to: Port;
  /** The first is the one whose rate is measured. */
  lines: Line[];
  routes: readonly Route[];
  isCore: boolean;
  /** The planned rate that it adds to its edge. */
  rate: number | null;
}

/** The cards and lines of the layout by flow, without positions. */
export function flowGraphOf(system: System, isMeasured: boolean): { cards: Card[]; edges: Edge[] } {
  const inputs = inputsOf(system);
  const ofService = Map.groupBy(inputs, ({ service }) => service);
  const services = system.services.map((service) =>
    flowServiceCard(service, ofService.get(service.name) ?? [], system, isMeasured),
  );
  const outputs = Map.groupBy(
    services.flatMap((card) => card.parts.flatMap((row): Port[] => (row.line ? [{ card, row }] : []))),
    ({ row }) => row?.line?.to,
  );
  const isShown = (subject: Subject) =>
    !outputs.has(`subject ${subject.name}`) || system.mappings.some(({ to }) => to === subject);
  const cards = [
    ...system.subjects.filter(isShown).map(flowSubjectCard),
    ...services,
    ...system.stores.map((store) => flowStoreCard(store, isMeasured)),
  ];
  const ports = new Map(
    cards.flatMap((card) => [null, ...card.parts].map((row) => [(row ?? card).key, { card, row }])),
  );

  const steps: Step[] = [];
  const add = (from: Port | undefined, to: Port | undefined, step: Omit<Step, 'from' | 'to'>): void => {
    if (from && to) steps.push({ from, to, ...step });
  };
  const inputOf = new Map(inputs.flatMap((input) => input.routes.map((route) => [route, input])));
  const routesOf = Map.groupBy(system.routes, ({ subject }) => subject);

  for (const subject of system.subjects) {
    const element: ElementId = `subject ${subject.name}`;
    const origins = [...(outputs.get(element) ?? []), ...[ports.get(element) ?? []].flat()];
    // The rate of a subject is not split among its publishers here, so only a single one shows it.
    const rate = origins.length === 1 ? subject.rate : null;
    const mapped = system.mappings.filter(({ from }) => from === subject);
    const all = routesOf.get(subject) ?? [];
    const ends = Map.groupBy(mapped.length > 0 ? [] : all, (route) =>
      route.stores[0] ? `stream ${route.stores[0].name}` : inputOf.get(route)?.element,
    );
    for (const from of origins) {
      const own = from.row?.line ? [from.row.line, { from: from.card.key as ElementId, to: element }] : [];
      const ofPublisher = (routes: readonly Route[]) =>
        routes.filter(({ publisher }) => !from.row || `service ${publisher?.name}` === from.card.key);
      for (const { to } of mapped)
        add(from, ports.get(`subject ${to.name}`), {
          lines: [...own, { from: element, to: `subject ${to.name}` }],
          routes: ofPublisher(all),
          isCore: true,
          rate,
        });
      for (const [key = '', routes] of ends) {
        const to = ports.get(key);
        add(from, to, {
          lines: [...own, { from: element, to: to?.card.key as ElementId }],
          routes: ofPublisher(routes),
          isCore: !key.startsWith('stream '),
          rate,
        });
      }
    }
  }
  for (const { name, config } of system.stores) {
    const to: ElementId = `stream ${name}`;
    for (const from of outputs.get(to) ?? []) {
      const lines = [from.row?.line ?? [], { from: from.card.key as ElementId, to }].flat();
      add(from, ports.get(to), { lines, routes: [], isCore: false, rate: null });
    }
    for (const origin of originsOf(config).filter(({ isExternal }) => !isExternal)) {
      const routes = system.routes.filter(({ stores }) =>
        stores.some((store, at) => store.name === name && stores[at - 1]?.name === origin.name),
      );
      add(ports.get(`stream ${origin.name}`), ports.get(to), {
        lines: [{ from: `stream ${origin.name}`, to }],
        routes,
        isCore: false,
        rate: rateOn(routes),
      });
    }
  }
  for (const { element, service, sources, routes: all } of inputs) {
    for (const from of sources) {
      const routes = all.filter(({ elements }) => elements.includes(from));
      add(ports.get(from), ports.get(element), {
        lines: [{ from, to: `service ${service}` }],
        routes,
        isCore: false,
        rate: rateOn(routes),
      });
    }
  }

  // The outputs of a service that reach one place share a line, and so do the inputs that one consumer delivers.
  const keyOf = ({ from, to }: Step): string =>
    from.row?.line
      ? `${from.card.key}\n${(to.row ?? to.card).key}`
      : `${(from.row ?? from.card).key}\n${from.card.kind === 'subject' ? (to.row ?? to.card).key : to.card.key}`;
  return {
    cards,
    edges: [...Map.groupBy(steps, keyOf)].map(([key, own]) => edgeOf(key, own as [Step, ...Step[]], isMeasured)),
  };
}

function rateOn(routes: readonly Route[]): number | null {
  return rateOf(new Set(routes.map(({ subject }) => subject)));
}

function edgeOf(key: string, steps: [Step, ...Step[]], isMeasured: boolean): Edge {
  const [{ from, to, isCore }] = steps;
  const distinct = (side: 'from' | 'to') =>
    [...new Map(steps.map((step) => [step[side].row, step[side]])).values()] as [Port, ...Port[]];
  const once = (lines: readonly Line[]): Line[] => [...new Map(lines.map((line) => [lineKey(line), line])).values()];
  const routes = steps.flatMap((step) => step.routes);
  const subjects = [...new Set(routes.map(({ subject }) => subject))];
  const rates = steps.flatMap((step) => step.rate ?? []);
  const rate = rateText(rates.length === 0 ? null : rates.reduce((sum, each) => sum + each));
  const carries = subjects.length > 1 ? formatCountOf(subjects.length, 'subject') : (subjects[0]?.name ?? '');
  return {
    key,
    from: (from.row ?? from.card).key,
    to: (to.row ?? to.card).key,
    starts: distinct('from'),
    ends: distinct('to'),
    routes,
    lines: once(steps.flatMap(({ lines }) => lines)),
    metered: once(steps.flatMap(({ lines }) => lines.slice(0, 1))),
    carries,
    rate: isMeasured ? '' : rate,
    title: [carries, rate].filter(Boolean).join(', '),
    width: 1.5,
    isCore,
    isRequest: isCore && subjects.length > 0 && subjects.every(({ planned }) => planned.kind === 'request'),
    isCritical: subjects.some(({ planned }) => planned.durability === 'loss-critical'),
  };
}
