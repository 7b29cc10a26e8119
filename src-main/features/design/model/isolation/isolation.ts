import { subjectsCollide } from '#basics/subject/subject.ts';
import { type PlannedRole } from '#broker/cluster/access/model/roles.ts';
import {
  consumerFilters,
  consumerName,
  rolesOf,
  streamSubjects,
  subscriberName,
  type Design,
  type PlannedSubject,
} from '../document.ts';
import { withFlows } from '../flow/with-flows.ts';
import { toPattern } from '../tokens.ts';
import type { Access } from './access.ts';
import { accountOf } from './accounts.ts';
import { destinationsOf, type Destination } from './destinations.ts';
import { receives, sends, type Path } from './reach.ts';

export interface Pair {
  who: string;
  whose: string;
  reads: Reached;
  writes: Reached;
}

export interface Reached {
  planned: number;
  /** Number of accesses beyond those that the design plans. */
  more: number;
  /** A sample of the accesses, unplanned ones first. */
  accesses: Access[];
}

export interface Isolation {
  roles: { name: string; account: string; subjects: number }[];
  /**
   * The pairs of roles in which one can read or write the other's subjects. The roles of every other pair are isolated
   * from each other.
   */
  pairs: Pair[];
  /** Publishers and subscribers without a role. Their permissions are unknown. */
  withoutRole: string[];
}

/** Maximum number of listed accesses for one pair and direction. */
const MAX_LISTED = 20;

/**
 * Computes, for each pair of roles, whether one can read or write the other's subjects, through permissions, mappings,
 * imports or inboxes.
 */
export function isolationOf(written: Design): Isolation {
  const design = withFlows(written);
  const { roles } = design;
  const owned = ownedSubjects(design);
  const pairs: Pair[] = [];
  const destinations = new Map<string, Destination[]>();
  const destinationsFor = (account: string, pattern: string): Destination[] => {
    const key = `${account} ${pattern}`;
    const known = destinations.get(key) ?? destinationsOf(design, account, pattern);
    destinations.set(key, known);
    return known;
  };
  for (const who of roles) {
    for (const whose of roles) {
      if (who === whose) continue;
      const accesses = (owned.get(whose) ?? []).flatMap((subject) =>
        accessesTo(design, who, whose, subject, destinationsFor(accountOf(design, whose), toPattern(subject.subject))),
      );
      accesses.push(...toInbox(design, who, whose));
      if (accesses.length === 0) continue;
      pairs.push({
        who: who.name,
        whose: whose.name,
        reads: reached(accesses, 'read'),
        writes: reached(accesses, 'write'),
      });
    }
  }
  return {
    roles: roles.map((role) => ({
      name: role.name,
      account: accountOf(design, role),
      subjects: owned.get(role)?.length ?? 0,
    })),
    pairs,
    withoutRole: servicesWithoutRole(design),
  };
}

function reached(accesses: readonly Access[], does: Access['does']): Reached {
  const own = accesses.filter((access) => access.does === does);
  const more = own.filter((item) => !item.isPlanned);
  const planned = own.filter((item) => item.isPlanned);
  return { planned: planned.length, more: more.length, accesses: [...more, ...planned].slice(0, MAX_LISTED) };
}

/**
 * Maps each role to the subjects that it owns. A request or command belongs to the service that handles it, and any
 * other subject to its publisher. A role without planned subjects owns the other subjects that it may
 * publish.
 */
function ownedSubjects(design: Design): Map<PlannedRole, PlannedSubject[]> {
  const owned = new Map<PlannedRole, PlannedSubject[]>();
  for (const planned of design.subjects) {
    const { kind, publishers = [], subscribers = [] } = planned;
    const receivers = subscribers.map(subscriberName);
    const isAnswered = kind === 'request' || kind === 'command';
    const [first, second] = isAnswered ? [receivers, publishers] : [publishers, receivers];
    const owners = new Set((first.length > 0 ? first : second).flatMap((service) => rolesOf(design.roles, service)));
    for (const role of owners) owned.set(role, [...(owned.get(role) ?? []), planned]);
  }
  const taken = new Set([...owned.values()].flat().map(({ subject }) => toPattern(subject)));
  for (const role of design.roles) {
    if (owned.has(role)) continue;
    const subjects = (role.publish?.allow ?? []).filter(
      (entry) => !taken.has(entry) && !/^(?:[$*>]|_INBOX|_R_)/.test(entry),
    );
    owned.set(
      role,
      subjects.map((subject) => ({ subject })),
    );
  }
  return owned;
}

function accessesTo(
  design: Design,
  who: PlannedRole,
  whose: PlannedRole,
  { subject, publishers = [], subscribers = [] }: PlannedSubject,
  destinations: readonly Destination[],
): Access[] {
  const account = accountOf(design, who);
  const isMember = (service: string): boolean => rolesOf(design.roles, service).includes(who);
  const accesses: Access[] = [];
  const add = (does: Access['does'], via: Access['via'], path: Path, stream: string | null = null): void => {
    const isPlanned = does === 'read' ? subscribers.map(subscriberName).some(isMember) : publishers.some(isMember);
    accesses.push({
      who: who.name,
      whose: whose.name,
      does,
      subject,
      on: path.subject,
      queue: path.queue,
      by: path.by,
      via,
      stream,
      isPlanned,
    });
  };
  for (const destination of destinations) {
    const path = destination.account === account ? receives(who, destination.subject) : null;
    if (path === null) continue;
    add('read', destination.via, path);
    break;
  }
  const ownDestinations = destinations.filter(
    (destination) => destination.account === accountOf(design, whose) && destination.via !== 'import',
  );
  const write = writes(design, who, account, ownDestinations);
  if (write !== null) add('write', write.via, write.path);
  if (!accesses.some((access) => access.does === 'read')) {
    const stored = throughStream(design, who, account, ownDestinations);
    if (stored !== null) add('read', 'stream', stored.path, stored.stream);
  }
  return accesses;
}

function writes(
  design: Design,
  who: PlannedRole,
  account: string,
  destinations: readonly Destination[],
): { path: Path; via: Access['via'] } | null {
  for (const destination of destinations) {
    if (destination.account === account) {
      const path = sends(who, destination.subject);
      if (path !== null) return { path: path, via: destination.via };
      continue;
    }
    for (const { service, to } of design.accounts?.find((candidate) => candidate.name === account)?.imports ?? []) {
      if (service?.account !== destination.account) continue;
      const path = sends(who, to ?? service.subject);
      const arrives = path === null ? [] : destinationsOf(design, account, path.subject);
      const isThere = arrives.some(
        (arrive) => arrive.account === destination.account && subjectsCollide(arrive.subject, destination.subject),
      );
      if (path !== null && isThere) return { path: path, via: 'import' };
    }
  }
  return null;
}

/**
 * Finds whether a role can read a subject's stored messages through the JetStream API. That API returns every message
 * of a stream, regardless of the role's subscribe permissions.
 */
function throughStream(
  design: Design,
  who: PlannedRole,
  account: string,
  destinations: readonly Destination[],
): { path: Path; stream: string } | null {
  // A design's streams are all in its first account, so a role of another account cannot reach them.
  if (account !== accountOf(design, {})) return null;
  for (const stream of design.streams) {
    const isStored = destinations.some(
      (destination) =>
        destination.account === account &&
        streamSubjects(stream).some((item) => subjectsCollide(item, destination.subject)),
    );
    if (!isStored) continue;
    const consumers = design.consumers.filter((consumer) => {
      const filters = consumerFilters(consumer);
      const isRead = destinations.some(
        (destination) => filters.length === 0 || filters.some((filter) => subjectsCollide(filter, destination.subject)),
      );
      return consumer.stream === stream.name && isRead;
    });
    const requests = [
      `STREAM.MSG.GET.${stream.name}`,
      ...(stream['allow_direct'] === true ? [`DIRECT.GET.${stream.name}`] : []),
      ...consumers.map((consumer) => `CONSUMER.MSG.NEXT.${stream.name}.${consumerName(consumer)}`),
    ];
    for (const request of requests) {
      const path = sends(who, `$JS.API.${request}`);
      if (path !== null) return { path: path, stream: stream.name };
    }
  }
  return null;
}

/**
 * Finds how `who` can read the replies meant for `whose`. Clients receive replies on subjects below `_INBOX`, unless
 * they are configured with another prefix.
 */
function toInbox(design: Design, who: PlannedRole, whose: PlannedRole): Access[] {
  if (accountOf(design, who) !== accountOf(design, whose)) return [];
  const own = (whose.subscribe?.allow ?? []).flatMap((entry) =>
    entry.startsWith('_INBOX') ? [entry.split(/\s/)[0] ?? ''] : [],
  );
  const inboxes = own.length > 0 ? own : receives(whose, '_INBOX.>') === null ? [] : ['_INBOX.>'];
  const shared = { who: who.name, whose: whose.name, via: 'inbox' as const, stream: null, isPlanned: false };
  return inboxes.slice(0, 1).flatMap((subject): Access[] => {
    const [read, write] = [receives(who, subject), sends(who, subject)];
    return [
      ...(read === null
        ? []
        : [{ ...shared, does: 'read' as const, subject, on: read.subject, queue: read.queue, by: read.by }]),
      ...(write === null
        ? []
        : [{ ...shared, does: 'write' as const, subject, on: write.subject, queue: null, by: write.by }]),
    ];
  });
}

function servicesWithoutRole(design: Design): string[] {
  const services = new Set(
    design.subjects.flatMap(({ publishers = [], subscribers = [] }) => [
      ...publishers,
      ...subscribers.map(subscriberName),
    ]),
  );
  return [...services].filter((service) => rolesOf(design.roles, service).length === 0);
}
