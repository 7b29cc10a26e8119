import { formatFew } from '#basics/text/count.ts';
import { parseDuration } from '#basics/text/duration.ts';
import type { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { type Design, type PlannedSubject } from '#features/design/model/document.ts';
import { environmentOn, inEnvironment } from '#features/design/model/environment.ts';
import { queueOf } from '#features/design/model/flow/handlers.ts';
import { millisOf } from '#features/design/model/flow/quantities.ts';
import { ownPublishers } from '#features/design/model/flow/rates.ts';
import { asWritten, withFlows } from '#features/design/model/flow/with-flows.ts';
import { firstAccountOnly } from '#features/design/model/isolation/accounts.ts';
import { checkHandlers } from '#features/design/model/lint/handler-rules.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { checkUses } from '#features/design/model/lint/reader-rules.ts';
import { checkRequests } from '#features/design/model/lint/request-rules.ts';
import { Coverage } from '#features/design/model/match/coverage.ts';
import { DEFAULT_SIZE, payloadText } from '#features/design/model/sample-payload.ts';
import { MessageRoutes } from '#features/design/model/system/message-routes.ts';
import { systemOf, type Route, type Store, type System } from '#features/design/model/system/system.ts';
import { UNREAD_KEY, type UnreadFields } from '#features/design/model/text/read-design.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Through } from './balance.ts';
import { playError } from './errors.ts';
import { planConsumer, planStreams, planWatch, type AddNote } from './plan-assets.ts';
import { Instances } from './plan-instances.ts';
import { planStandIns } from './plan-stand-ins.ts';
import type { Publication, PlanConsumer, PlanLine, PlayPlan } from './plan.ts';
import { withSubjectParts } from './subject-parts.ts';

/** The rate, in messages per second, for a subject that has a publisher but declares no rate. */
export const DEFAULT_RATE = 5;
/** How long a caller waits for a reply unless the subject says it: as long as the JavaScript client does. */
const DEFAULT_TIMEOUT_MS = 1_000;
const KEY_PUTS_PER_SECOND = 5;
const OBJECT_PUTS_PER_SECOND = 1;
const OBJECT_SIZE = 4_096;
const MAX_REPLICAS = 5;

/** The cluster of the lab on which a design plays. */
export interface PlaySite {
  nodes: number;
  /** The region to play in; `null` if the lab has only one site. */
  region: string | null;
  /** The limits of the lab. Play has an account of its own, so only `max_payload` applies. */
  limits?: LabLimits | undefined;
}

/**
 * Plans how to play a design on the lab, along the routes of its system map.
 *
 * @throws JetlabError `play-has-errors`
 */
export function planPlay(whole: Design, { nodes, region, limits }: PlaySite): PlayPlan {
  const ofServers = limits ? { ...limits, values: { max_payload: limits.values.max_payload } } : null;
  const errors = lintDesign(whole, null, ofServers).filter(({ severity }) => severity === 'error');
  if (errors.length > 0) {
    throw playError('play-has-errors', { name: whole.name, errors: errors.map(({ text }) => text) });
  }
  const environment = environmentOn(whole, null);
  const planned = inEnvironment(whole, environment);
  const instances = new Instances(firstAccountOnly(planned));
  const { design } = instances;
  const system = systemOf(design);
  const notes: PlayPlan['notes'] = [];
  const note: AddNote = (element, text) => notes.push({ element, text });
  if (environment !== null) note(null, `The streams and consumers have the values of the environment ${environment}.`);
  if ((design.accounts?.length ?? 0) > 1)
    note(null, 'All services play in one account, with the mappings of the first.');
  const maxReplicas = Math.min(nodes, MAX_REPLICAS);
  const streams = planStreams(system.stores, maxReplicas, note);
  if (region !== null) {
    note(null, `The design plays in the region ${region}.`);
    // Pin the streams to the region. Otherwise the server would choose another region if a node of this one is down.
    for (const { config } of streams) config['placement'] = { cluster: region };
  }
  const lines = [
    ...coreLines(system),
    ...consumerLines(system, maxReplicas, note),
    ...watchLines(system),
    ...storeLines(system),
  ].map((line) => instances.mark(line));
  const publications = [
    ...subjectPublications(design, system, new MessageRoutes({ mappings: [], streams }), note),
    ...putPublications(system, note),
  ];
  const mapsTo = Map.groupBy(system.mappings, ({ from }) => from.name);
  const plan: PlayPlan = {
    services: system.services.map(({ name }) => name),
    standIns: planStandIns(design, system, { publications, lines }, note),
    placeholders: design.placeholders,
    mappings: design.mappings.filter(({ to }) => to.length > 0),
    mapsTo: Object.fromEntries([...mapsTo].map(([from, all]) => [from, all.map(({ to }) => to.name)])),
    streams,
    consumers: lines.flatMap(({ consumer }) => consumer ?? []),
    publications,
    lines,
    maxReplicas,
    notes,
    unplayed: [...unplayedParts(planned), ...unmeasuredLimits(system, publications)],
  };
  return withSubjectParts(plan, system);
}

function unplayedParts(design: Design): string[] {
  const first = firstAccountOnly(design);
  // Look for denied permissions only if the design overrides the severity of the lint rule `permission-denies`. By
  // default its violations are errors, so `planPlay` would already have refused the design.
  const denied =
    design.roles.length > 0 && design.lint?.['permission-denies'] !== undefined
      ? lintDesign({ ...design, lint: {} }).filter(({ rule }) => rule === 'permission-denies')
      : [];
  return [
    ...(first === design ? [] : ['The design uses several accounts, and Play has only one.']),
    ...[...checkUses(design), ...checkHandlers(design)].map(({ text }) => text),
    // These are errors, unless the design has lowered their severity.
    ...checkRequests(withFlows(design), new Coverage(design)).map(({ text }) => text),
    ...denied.slice(0, 1).map(({ text }) => `Roles are not played. ${text}`),
    ...first.mappings
      .filter(({ to }) => to.some(({ cluster }) => cluster !== undefined))
      .map(({ subject }) => `The mapping of ${subject} differs by cluster, and Play has only one.`),
  ];
}

function unmeasuredLimits({ subjects, handlers }: System, publications: readonly Publication[]): string[] {
  return subjects.flatMap(({ name, planned }) => {
    // A design without handlers may have had a field of that name before Jetlab knew it.
    if (handlers.length > 0 && (planned[UNREAD_KEY] as UnreadFields | undefined)?.some(([key]) => key === 'within'))
      return `The within of ${name} is no duration such as 500ms.`;
    return planned.within === undefined || publications.some((own) => own.name === name && own.withinMs !== null)
      ? []
      : `Only handlers publish ${name}. State its within on the subject that causes it.`;
  });
}

function subjectPublications(design: Design, system: System, routes: MessageRoutes, note: AddNote): Publication[] {
  const mappedTo = new Set(system.mappings.map(({ to }) => to));
  const unrated: string[] = [];
  const byJetlab: string[] = [];
  const silent: string[] = [];
  const caused: string[] = [];
  const routed = new Set([
    ...system.routes.flatMap(({ subject, stores, reader }) => (stores.length > 0 || reader ? subject : [])),
    ...system.mappings.map(({ from }) => from),
  ]);
  const unread: string[] = [];
  const publications = system.subjects.flatMap((subject) => {
    const { name, planned } = subject;
    const publishers = [...new Set(planned.publishers)];
    const own = ownPublishers(planned, system.handlers);
    const written = asWritten(planned).rate;
    let rate = written ?? DEFAULT_RATE;
    if (publishers.length > 0) {
      if (written === undefined && own.length > 0) unrated.push(name);
      if (written !== undefined && own.length === 0) caused.push(name);
    } else if (mappedTo.has(subject) || routes.isRepublishedTo(toPattern(name))) rate = 0;
    else {
      rate = written ?? 0;
      (rate > 0 ? byJetlab : silent).push(name);
    }
    const isCaused = (service: string | null): boolean => service !== null && !own.includes(service);
    if (rate > 0 && !routed.has(subject)) unread.push(name);
    const text = payloadText(design, planned);
    return (publishers.length > 0 ? publishers : [null]).map((service): Publication => ({
      key: JSON.stringify([service, name]),
      service,
      kind: planned.kind === 'request' ? 'request' : 'message',
      name,
      element: `subject ${name}`,
      perSecond: isCaused(service) ? 0 : rate / Math.max(1, own.length),
      isCaused: isCaused(service),
      isCritical: planned.durability === 'loss-critical',
      isTolerant: planned.durability === 'loss-tolerant',
      timeoutMs: planned.timeout === undefined ? DEFAULT_TIMEOUT_MS : millisOf(planned.timeout),
      withinMs: planned.within === undefined || isCaused(service) ? null : millisOf(planned.within),
      keep: keepOf(planned),
      text,
      size: planned.size ?? DEFAULT_SIZE,
    }));
  });
  const noteAbout = (names: string[], text: string): void => {
    if (names.length > 0) note(names.length === 1 ? `subject ${names[0]}` : null, `${text}: ${formatFew(names)}.`);
  };
  noteAbout(unrated, `No rate is planned, so the stand-ins send ${DEFAULT_RATE} messages a second`);
  noteAbout(caused, 'Only handlers publish these subjects, so their rate does not count');
  noteAbout(byJetlab, 'No publisher is planned, so Jetlab itself sends the planned rate');
  noteAbout(silent, 'Neither a publisher nor a rate is planned, so nothing is sent');
  noteAbout(unread, 'No stream and no reader is planned, so the balance does not count these subjects');
  return publications;
}

function keepOf({ keep = 'forever' }: PlannedSubject): Publication['keep'] {
  if (keep === 'last' || keep === 'forever') return keep;
  return keep === 'done' ? 'forever' : parseDuration(keep) / 1e6 || 'forever';
}

function putPublications({ bucketUses, handlers }: System, note: AddNote): Publication[] {
  return bucketUses
    .filter(({ use }) => use === 'put')
    .map(({ service, store }): Publication => {
      const isKeys = store.kind === 'KV bucket';
      const perSecond = isKeys ? KEY_PUTS_PER_SECOND : OBJECT_PUTS_PER_SECOND;
      const what = isKeys ? `${perSecond} values` : `${perSecond} object`;
      const isCaused = ownPublishers({ subject: store.name, publishers: [service.name] }, handlers).length === 0;
      if (!isCaused) note(`stream ${store.name}`, `${service.name} puts ${what} a second into ${store.label}.`);
      return {
        key: JSON.stringify([service.name, 'put', store.name]),
        service: service.name,
        kind: isKeys ? 'key' : 'object',
        name: store.label,
        element: `stream ${store.name}`,
        perSecond: isCaused ? 0 : perSecond,
        isCaused,
        isCritical: false,
        isTolerant: true,
        timeoutMs: 0,
        withinMs: null,
        // A bucket's values are meant to be replaced and to expire, so their removal is never a loss.
        keep: 0,
        text: null,
        size: isKeys ? 32 : OBJECT_SIZE,
      };
    });
}

/**
 * Returns one line for each pair of a subject and a core NATS subscriber. The members of a queue group share one line.
 */
function coreLines({ routes }: System): PlanLine[] {
  const groupOf = ({ subject, reader }: Route): string | null => queueOf(subject.planned, reader?.name ?? '');
  const byKey = Map.groupBy(
    routes.filter(({ stores, reader }) => stores.length === 0 && reader !== null),
    (route) =>
      `core ${route.subject.name} ${groupOf(route) === null ? 'to' : 'queue'} ${groupOf(route) ?? route.reader?.name}`,
  );
  return [...byKey].map(([key, own]) => ({
    ...lineOf(key, { kind: 'core', queue: own[0] ? groupOf(own[0]) : null }, own, null),
    readers: [...new Set(own.flatMap(({ reader }) => reader?.name ?? []))],
  }));
}

function consumerLines({ stores, routes }: System, maxReplicas: number, note: AddNote): PlanLine[] {
  const routesOf = Map.groupBy(routes, ({ consumer }) => consumer);
  return stores.flatMap(({ name: stream, consumers }) =>
    consumers.map((consumer, at) => {
      const name = consumer.name || `unnamed-${at + 1}`;
      if (consumer.service === null)
        note(`consumer ${stream}/${name}`, `No service reads the consumer ${name}, so its messages wait.`);
      const through: Through = { kind: 'stream', stream, consumer: name };
      const planned = planConsumer(consumer.config, name, maxReplicas, note);
      const line = lineOf(`consumer ${stream}/${name}`, through, routesOf.get(consumer) ?? [], planned);
      return { ...line, readers: consumer.service ? [consumer.service.name] : [] };
    }),
  );
}

function watchLines(system: System): PlanLine[] {
  return system.stores.flatMap((store) => {
    const into = system.routes.filter(({ stores }) => stores.at(-1) === store);
    const watchers = new Set([
      ...system.bucketUses.flatMap((use) => (use.store === store && use.use === 'watch' ? [use.service.name] : [])),
      ...into.flatMap(({ consumer, reader }) => (consumer === null && reader ? [reader.name] : [])),
    ]);
    return [...watchers].map((service) => {
      const through: Through = { kind: 'bucket', stream: store.name };
      const line = lineOf(`watch ${store.name} ${service}`, through, into, planWatch(store, service));
      return { ...line, readers: [service], publishers: [...line.publishers, ...usersOf(system, store, 'put')] };
    });
  });
}

/** Returns one line for each stream, which counts the messages that none of the stream's consumers gets. */
function storeLines(system: System): PlanLine[] {
  const unread = system.routes.filter(({ consumer, reader }) => consumer === null && reader === null);
  const routesOf = Map.groupBy(unread, ({ stores }) => stores.at(-1));
  return system.stores.map((store) => {
    const { name: stream, kind } = store;
    const through: Through = kind === 'stream' ? { kind, stream, consumer: null } : { kind: 'bucket', stream };
    const line = lineOf(`stream ${stream}`, through, routesOf.get(store) ?? [], null);
    const publishers = [...line.publishers, ...usersOf(system, store, 'put')];
    const isPlanned = line.subjects.length + publishers.length > 0 && usersOf(system, store, 'watch').length === 0;
    return { ...line, publishers, isPlanned };
  });
}

function lineOf(key: string, through: Through, routes: readonly Route[], consumer: PlanConsumer | null): PlanLine {
  return {
    key,
    through,
    subjects: [...new Set(routes.map(({ subject }) => subject.name))],
    parts: [],
    readers: [],
    publishers: [...new Set(routes.flatMap(({ publisher }) => publisher?.name ?? []))],
    isCritical: routes.some(({ subject }) => subject.planned.durability === 'loss-critical'),
    consumer,
    instance: null,
    ownSubjects: null,
    isPlanned: true,
  };
}

function usersOf({ bucketUses }: System, store: Store, use: 'put' | 'watch'): string[] {
  return bucketUses.flatMap((item) => (item.store === store && item.use === use ? [item.service.name] : []));
}
