import { ackSubjects, flowControlSubjects } from '#basics/nats/reply-subjects.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import {
  consumerName,
  rolesOf,
  streamSubjects,
  subscriberName,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '../document.ts';
import { replaceItems, type Change } from '../edit/change.ts';
import { withFlows } from '../flow/with-flows.ts';
import { consumerPath, readersOf } from '../system/consumer-readers.ts';
import { toPattern } from '../tokens.ts';
import { accountOf } from './accounts.ts';

/**
 * Returns the subjects that the services of a role need according to the design: the subjects that they publish or
 * receive, the inbox for replies to their requests, and the JetStream API subjects of their consumers and buckets.
 */
export function neededSubjects(written: Design, name: string): { publish: string[]; subscribe: string[] } {
  const design = withFlows(written);
  const isMember = (service: string): boolean => rolesOf(design.roles, service).some((role) => role.name === name);
  const subjects = (isOurs: (planned: Design['subjects'][number]) => boolean): string[] =>
    design.subjects.filter(isOurs).map((subject) => toPattern(subject.subject));
  const { services = [] } = design;
  const readers = readersOf(design);
  const hasStoredReads = (service: string): boolean => services.some((own) => own.name === service && own.reads);
  const buckets = services
    .filter((service) => isMember(service.name))
    .flatMap(({ puts = [], watches = [] }) =>
      design.streams.flatMap((stream) => [
        ...(puts.includes(stream.name) ? putSubjects(stream) : []),
        ...(watches.includes(stream.name) ? watchSubjects(stream) : []),
      ]),
    );
  const consumers = design.consumers.filter((consumer) => {
    const [reader, own] = [readers.get(consumerPath(consumer)), consumerName(consumer)];
    return (reader != null && isMember(reader)) || (isMember(own) && !hasStoredReads(own));
  });
  const api = consumers.flatMap(readSubjects);
  const deliveries = consumers.flatMap(({ deliver_subject: to }) => (typeof to === 'string' && to !== '' ? to : []));
  const { allow = [] } = design.roles.find((role) => role.name === name)?.subscribe ?? {};
  // If the role has a subscribe allow list, keep its `_INBOX` entries; otherwise allow `_INBOX.>`.
  const inbox = allow.length === 0 ? ['_INBOX.>'] : allow.filter((entry) => entry.startsWith('_INBOX'));
  return {
    publish: [...new Set([...subjects((planned) => (planned.publishers ?? []).some(isMember)), ...api, ...buckets])],
    subscribe: [
      ...new Set([
        ...subjects((planned) => (planned.subscribers ?? []).map(subscriberName).some(isMember)),
        ...deliveries,
        ...inbox,
      ]),
    ],
  };
}

/** Returns the subjects on which the reader of a consumer publishes. */
function readSubjects(consumer: PlannedConsumer): string[] {
  const [stream, name] = [consumer.stream, consumerName(consumer)];
  return [
    `$JS.API.CONSUMER.INFO.${stream}.${name}`,
    ...(consumer.deliver_subject ? [] : [`$JS.API.CONSUMER.MSG.NEXT.${stream}.${name}`]),
    ...ackSubjects(stream, name),
    ...(consumer.flow_control ? flowControlSubjects(stream, name) : []),
  ];
}

function putSubjects(bucket: PlannedStream): string[] {
  // For an object store, add the get and purge subjects, because a put reads the metadata of the object's earlier
  // version and purges its chunks.
  const replacing = bucket.name.startsWith('OBJ_')
    ? [...getSubjects(bucket), `$JS.API.STREAM.PURGE.${bucket.name}`]
    : [];
  return [...streamSubjects(bucket), ...openSubjects(bucket), ...replacing];
}

/**
 * Returns the subjects on which a bucket's watcher publishes. It creates an ordered consumer with a random name, and
 * answers that consumer's flow control messages.
 */
function watchSubjects(bucket: PlannedStream): string[] {
  const consumers = ['CREATE', 'INFO', 'DELETE'].map((verb) => `$JS.API.CONSUMER.${verb}.${bucket.name}.>`);
  return [...openSubjects(bucket), ...getSubjects(bucket), ...consumers, ...flowControlSubjects(bucket.name)];
}

function openSubjects({ name }: PlannedStream): string[] {
  return ['$JS.API.INFO', `$JS.API.STREAM.INFO.${name}`];
}

function getSubjects({ name }: PlannedStream): string[] {
  return [`$JS.API.DIRECT.GET.${name}.>`, `$JS.API.STREAM.MSG.GET.${name}`];
}

/** Returns the edit that limits a role's permissions to the subjects that its services need according to the design. */
export function limitRole(design: Design, name: string): Change {
  const at = design.roles.findIndex((role) => role.name === name);
  const role = design.roles[at];
  if (role === undefined) return { title: 'Change nothing', steps: [] };
  return { title: `Limit ${name} to the plan`, steps: replaceItems('roles', new Map([[at, limited(design, role)]])) };
}

/**
 * Returns the edit that adds a role for each of these services. Each role allows only the subjects that its service
 * needs according to the design, and has a separate inbox prefix.
 */
export function addServiceRoles(design: Design, services: readonly string[]): Change {
  // Give each role its own inbox prefix. With the default prefix, each role could read the replies to all others.
  const added = services.map((name) => ({
    name,
    description: `Its clients need the option inboxPrefix: ${inboxPrefix(name)}`,
    subscribe: { allow: [`${inboxPrefix(name)}.>`] },
  }));
  const next = { ...design, roles: [...design.roles, ...added] };
  const insert = added.map((role) => limited(next, role));
  return {
    title: `Add ${formatCountOf(services.length, 'role')}`,
    steps: [{ list: 'roles', at: design.roles.length, remove: 0, insert }],
  };
}

function limited(design: Design, role: PlannedRole): PlannedRole {
  const { publish, subscribe } = neededSubjects(design, role.name);
  const responders = withFlows(design).subjects.flatMap(({ kind, subscribers = [] }) =>
    kind === 'request' || kind === 'command' ? subscribers.map(subscriberName) : [],
  );
  const responds = responders.some((service) => rolesOf(design.roles, service).includes(role));
  return {
    ...(responds && { allow_responses: true }),
    ...role,
    // An empty allow list would allow everything, so deny everything instead.
    publish: publish.length === 0 ? { deny: ['>'] } : { allow: publish },
    subscribe: subscribe.length === 0 ? { deny: ['>'] } : { allow: subscribe },
  };
}

/**
 * Returns the edit that gives each role an inbox prefix that no other role may read. The role's clients must then be
 * configured with that prefix.
 */
export function ownInboxes(design: Design): Change {
  const next = new Map<number, PlannedRole>();
  for (const [at, role] of design.roles.entries()) {
    const allow = role.subscribe?.allow;
    const isShared = design.roles.some(
      (other) => other !== role && accountOf(design, other) === accountOf(design, role),
    );
    if (allow === undefined || !allow.includes('_INBOX.>') || !isShared) continue;
    const own = `${inboxPrefix(role.name)}.>`;
    const subscribe = { ...role.subscribe, allow: allow.map((entry) => (entry === '_INBOX.>' ? own : entry)) };
    next.set(at, { ...role, subscribe });
  }
  return { title: 'Give each role its own inbox', steps: replaceItems('roles', next) };
}

/** Returns the inbox prefix of a role, which its clients must set as their option `inboxPrefix`. */
export function inboxPrefix(role: string): string {
  return `_INBOX_${role.replaceAll(/[^A-Za-z0-9_-]+/g, '_')}`;
}
