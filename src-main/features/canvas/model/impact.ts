import { formatCountOf } from '#basics/text/count.ts';
import { replicasOf } from '#features/design/model/advice/cost.ts';
import { ownPublishers } from '#features/design/model/flow/rates.ts';
import { listed } from '#features/design/model/system/cards.ts';
import type { Emphasis, Tone } from '#features/design/model/system/draw.ts';
import { inputsOf, type Input } from '#features/design/model/system/inputs.ts';
import {
  consumerElement,
  type BucketUse,
  type ElementId,
  type Route,
  type Subject,
  type System,
} from '#features/design/model/system/system.ts';

/** A hypothetical outage that the user chooses. */
export type Outage =
  /** An outage of services or streams. */
  | { elements: readonly ElementId[] }
  /** An outage of a node; `null` means any single node. `placed` has the current placement of the cluster's streams. */
  | { node: string | null; placed: readonly { name: string; leader: string | null; replicas: readonly string[] }[] };

export interface Impact extends Emphasis {
  /** The effects of the outage, worst first. Empty if nothing depends on the failed part. */
  effects: { tone: Tone; text: string }[];
}

/**
 * Computes the effects of an outage on the system map. They reach as far as `handles` says what a service does with
 * its inputs.
 */
export function impactOf(system: System, outage: Outage): Impact {
  const impact = {
    routes: new Map<Route, Tone>(),
    elements: new Map<ElementId, Tone | 'lit'>(),
    effects: [] as Impact['effects'],
  };
  const mark = (element: ElementId, tone: Tone): void => {
    if (impact.elements.get(element) !== 'down') impact.elements.set(element, tone);
  };
  const stopped = new Set('elements' in outage ? outage.elements : []);
  if ('node' in outage) {
    for (const { tone, streams, text } of nodeEffects(system, outage)) {
      if (streams.length > 0) impact.effects.push({ tone, text: `${listed(streams)}: ${text}` });
      for (const name of streams) {
        mark(`stream ${name}`, tone);
        if (tone === 'down') stopped.add(`stream ${name}`);
      }
    }
  }
  for (const element of stopped) mark(element, 'down');
  const isUp = (kind: 'service' | 'stream', element: { name: string } | null | undefined): boolean =>
    !element || !stopped.has(`${kind} ${element.name}`);
  const sent = stillSent(system, stopped);
  const answered = new Set(
    system.routes.filter((route) => route.reader && isUp('service', route.reader)).map((route) => route.subject),
  );
  let open = system.routes;
  /**
   * Adds an effect for the routes that match `is` and that no earlier effect covers. `side` says whether the publisher
   * or the reader of each route is affected.
   */
  const notify = (
    tone: Tone,
    side: 'publisher' | 'reader',
    is: (route: Route) => boolean,
    text: (who: string, what: string) => string,
    goesOn = false,
  ): void => {
    const own = open.filter(is);
    if (own.length === 0) return;
    if (!goesOn) open = open.filter((route) => !is(route));
    const names = [...new Set(own.flatMap((route) => route[side]?.name ?? []))];
    const subjects = [...new Set(own.map((route) => route.subject.name))];
    for (const route of own) {
      const last = route.stores.at(-1);
      if (impact.routes.get(route) !== 'down') impact.routes.set(route, tone);
      mark(`subject ${route.subject.name}`, tone);
      if (last && route.consumer && side === 'reader') mark(consumerElement(last, route.consumer), tone);
      for (const element of route.elements) if (!impact.elements.has(element)) impact.elements.set(element, 'lit');
    }
    for (const name of names) mark(`service ${name}`, 'late');
    const what = subjects.length <= 3 ? listed(subjects) : formatCountOf(subjects.length, 'subject');
    impact.effects.push({ tone, text: text(listed(names), what) });
  };
  const hasReader = (route: Route): boolean => route.reader !== null || route.consumer !== null;
  notify(
    'down',
    'reader',
    (route) => !sent.has(route.subject),
    (who, what) => `Nobody publishes ${what}.${who && ` That leaves ${who} without them.`}`,
  );
  open = open.filter((route) => isUp('service', route.publisher));
  notify(
    'down',
    'publisher',
    (route) => !isUp('stream', route.stores[0]),
    (who, what) => `No stream stores ${what}. ${who ? `Publishes of ${who}` : 'Publishes'} get no ack.`,
    true,
  );
  notify(
    'down',
    'reader',
    (route) => hasReader(route) && route.stores.some((store) => !isUp('stream', store)),
    (who, what) => `${who ? `The consumers of ${who}` : 'Consumers'} get no new messages of ${what}.`,
  );
  open = open.filter((route) => !isUp('service', route.reader));
  notify(
    'down',
    'publisher',
    (route) => route.subject.planned.kind === 'request' && !answered.has(route.subject),
    (who, what) => `Nobody answers ${what}. ${who ? `Requests of ${who}` : 'Requests'} fail.`,
  );
  open = open.filter((route) => route.subject.planned.kind !== 'request');
  notify(
    'down',
    'reader',
    (route) => route.stores.length === 0,
    (who, what) => `Messages of ${what} do not wait for ${who}: they come by core NATS, without a consumer.`,
  );
  notify(
    'late',
    'reader',
    () => true,
    (who, what) => `Messages of ${what} wait for ${who}, as long as the limits of their streams allow.`,
  );
  for (const { tone, text, elements } of bucketEffects(system, stopped)) {
    impact.effects.push({ tone, text });
    for (const element of elements) mark(element, 'late');
  }
  impact.effects.sort((a, b) => Number(a.tone === 'late') - Number(b.tone === 'late'));
  return impact;
}

/** The subjects that are still published: by a running service by itself, or by a handler that still gets its input. */
function stillSent(system: System, stopped: ReadonlySet<ElementId>): Set<Subject> {
  const sent = new Set(
    system.subjects.filter(({ planned }) => {
      const own = ownPublishers(planned, system.handlers);
      return !planned.publishers?.length || own.some((name) => !stopped.has(`service ${name}`));
    }),
  );
  const gets = ({ kind, routes }: Input): boolean =>
    kind === 'bucket' ||
    routes.some(
      ({ subject, stores }) => sent.has(subject) && stores.every(({ name }) => !stopped.has(`stream ${name}`)),
    );
  const running = inputsOf(system).filter(
    ({ service, handler }) => handler !== null && !stopped.has(`service ${service}`),
  );
  for (let before = -1; sent.size > before;) {
    before = sent.size;
    const targets = new Set(
      running.filter(gets).flatMap(({ handler }) => handler?.outputs.map(({ target }) => target) ?? []),
    );
    for (const subject of system.subjects) if (targets.has(subject.name)) sent.add(subject);
  }
  return sent;
}

/** The effects on the services that put into a bucket or watch it. */
function bucketEffects({ bucketUses }: System, stopped: ReadonlySet<ElementId>) {
  return [...Map.groupBy(bucketUses, ({ store }) => store)].flatMap(([{ name, label }, uses]) => {
    const users = (use: BucketUse['use'], isStopped: boolean): string[] =>
      uses
        .filter((own) => own.use === use && stopped.has(`service ${own.service.name}`) === isStopped)
        .map(({ service }) => service.name);
    const effect = (tone: Tone, names: readonly string[], text: string) => {
      const elements: ElementId[] = [`stream ${name}`, ...names.map((service) => `service ${service}` as const)];
      return names.length === 0 ? [] : [{ tone, text, elements }];
    };
    const [writers, watchers, absent] = [users('put', false), users('watch', false), users('watch', true)];
    if (stopped.has(`stream ${name}`)) {
      return [
        ...effect('down', writers, `Puts of ${listed(writers)} into ${label} fail.`),
        ...effect('down', watchers, `No changes of ${label} reach ${listed(watchers)}.`),
      ];
    }
    const unchanged = `Nobody puts into ${label}.${watchers.length === 0 ? '' : ` That leaves ${listed(watchers)} with old values.`}`;
    return [
      ...(writers.length === 0 && users('put', true).length > 0
        ? effect('down', [...users('put', true), ...watchers], unchanged)
        : []),
      ...effect('late', absent, `The latest values of ${label} wait for ${listed(absent)}.`),
    ];
  });
}

/** The effects of losing one node while all other nodes run. */
function nodeEffects({ stores }: System, { node, placed }: Extract<Outage, { node: unknown }>) {
  const live = new Map(node === null ? [] : placed.map((item) => [item.name, item]));
  const fates = Map.groupBy(stores, ({ name, config }) => {
    const there = live.get(name);
    if (!there) return replicasOf(config) < 3 ? 'may-stop' : 'may-pause';
    if (!there.replicas.includes(node ?? '')) return 'untouched';
    return there.replicas.length < 3 ? 'stops' : there.leader === node ? 'pauses' : 'untouched';
  });
  const named = (fate: Parameters<typeof fates.get>[0]): string[] => (fates.get(fate) ?? []).map((store) => store.name);
  const unplaced = node === null ? '' : 'not in this cluster yet. ';
  return [
    { tone: 'down', streams: named('stops'), text: `no quorum without ${node ?? ''}, with fewer than three replicas.` },
    {
      tone: 'down',
      streams: named('may-stop'),
      text: `${unplaced}${unplaced ? 'With' : 'with'} fewer than three replicas, a stream stops if the node holds one. What follows supposes that.`,
    },
    {
      tone: 'late',
      streams: named('pauses'),
      text: 'a pause of some seconds, until another node leads. No acked message is lost.',
    },
    {
      tone: 'late',
      streams: named('may-pause'),
      text: `${unplaced}${unplaced ? 'A' : 'a'} stream pauses for some seconds if the node leads it. No acked message is lost.`,
    },
  ] as const;
}
