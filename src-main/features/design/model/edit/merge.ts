import { withConsumerDefaults } from '#features/config/model/consumer/defaults.ts';
import { withStreamDefaults } from '#features/config/model/stream/defaults.ts';
import {
  consumerFilters,
  consumerName,
  DESIGN_LISTS,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
  type PlannedSubject,
} from '../document.ts';
import { accountName, accountOf } from '../isolation/accounts.ts';
import { readersOf } from '../system/consumer-readers.ts';
import { placeholderNames } from '../tokens.ts';
import { applyChange, changeBetween, type Change } from './change.ts';
import { addSubjects } from './items.ts';
import { conflictingFields, doubtsOfKeep, doubtsOfRate, joinSubject } from './join-subject.ts';
import { completed, differingFields, ItemMerger, type MergeConflict } from './merge-items.ts';
import { keepReaders, USE_FIELDS, withService, withUses } from './service-uses.ts';

/** The change that merges one design into another, and what it cannot take. */
export interface Merge extends Change {
  conflicts: MergeConflict[];
  /** Sentences about what the merged design says that neither design does. */
  assumptions: string[];
}

/** The fields of a design that are not settings. */
const NO_SETTINGS = new Set(['version', 'name', 'accounts', 'environments', 'services', ...DESIGN_LISTS]);

/**
 * Adds everything of `other` to `design`, except its name. A value that `design` has is never replaced: where `other`
 * has another one, the result has a conflict.
 */
export function mergeDesign(design: Design, other: Design): Merge {
  const merger = new ItemMerger();
  const byName = ({ name }: { name: string }): string => name;
  const accounts = merger.whole('account', accountsBefore(design, other), other.accounts ?? [], byName);
  const environments = merger.byField('environment', design.environments ?? [], other.environments ?? [], byName);
  const services = merger.byField('service', design.services ?? [], servicesWithoutUses(other), byName);
  const subjects = merger.merge('subject', design.subjects, other.subjects, ({ subject }) => subject, combineSubjects);
  // An item without `account` is in the first account of its design, and the merged design can begin with another.
  const inItsAccount = <T extends { account?: string | undefined }>(item: T): T =>
    other.accounts?.length && accountOf(other, item) !== accountOf({ accounts }, item)
      ? { ...item, account: accountOf(other, item) }
      : item;
  const items: Design = {
    ...design,
    ...mergeSettings(design, other, merger.conflicts),
    ...(accounts.length > 0 && { accounts }),
    ...(environments.length > 0 && { environments }),
    ...(services.length > 0 && { services }),
    placeholders: merger.whole('placeholder', design.placeholders, other.placeholders, byName),
    subjects: subjects.slice(0, design.subjects.length),
    schemas: merger.whole('schema', design.schemas, other.schemas, byName),
    streams: merger.whole('stream', design.streams, other.streams, byName, effectiveStream),
    // Consumers without a name are the same only if their configurations are.
    consumers: merger.whole(
      'consumer',
      design.consumers,
      other.consumers,
      (consumer) => `${consumer.stream}/${consumerName(consumer) || JSON.stringify(consumer)}`,
      effectiveConsumer,
    ),
    mappings: merger.whole('mapping', design.mappings, other.mappings.map(inItsAccount), (mapping) =>
      [mapping.subject, accountOf({ accounts }, mapping)].filter(Boolean).join(' of '),
    ),
    roles: merger.whole('role', design.roles, other.roles.map(inItsAccount), byName),
    notes: merger.whole('note', design.notes, other.notes, ({ on, text }) => `${on}: ${text}`),
  };
  const merged = applyChange(items, addSubjects(items, subjects.slice(design.subjects.length))).design;
  const used = keepReaders(design, addUses(merged, other), readersOf(other));
  return {
    ...changeBetween(design, used, `Add ${other.name}`),
    conflicts: merger.conflicts,
    assumptions: assumptionsOf(design, other),
  };
}

function combineSubjects(own: PlannedSubject, other: PlannedSubject): { item: PlannedSubject; differing: string[] } {
  if (own === other) return { item: own, differing: [] };
  const joined = joinSubject(own, other);
  return { item: differingFields(own, joined).length === 0 ? own : joined, differing: conflictingFields(own, other) };
}

function effectiveStream(stream: PlannedStream): object {
  return withStreamDefaults({ ...stream, subjects: streamSubjects(stream).toSorted() });
}

function effectiveConsumer(consumer: PlannedConsumer): object {
  const filters = { filter_subject: '', filter_subjects: consumerFilters(consumer).toSorted() };
  return withConsumerDefaults({ ack_policy: 'explicit', name: consumerName(consumer), ...consumer, ...filters });
}

function assumptionsOf(design: Design, other: Design): string[] {
  const [added] = design.accounts?.length ? [] : accountsBefore(design, other);
  const [first] =
    other.accounts?.length || other.roles.length + other.mappings.length === 0 ? [] : (design.accounts ?? []);
  const known = new Map(design.subjects.map((own) => [own.subject, own]));
  return [
    ...(added ? [`The roles and mappings that had no account get the new account ${added.name}.`] : []),
    ...(first ? [`The added roles and mappings have no account, so they are in the first one, ${first.name}.`] : []),
    ...[...spreadTypes(other, design), ...spreadTypes(design, other)].map(
      (name) => `The type of {${name}} also applies to the subjects that had this placeholder without one.`,
    ),
    ...other.subjects.flatMap((planned) => doubtsOfRate(known.get(planned.subject) ?? planned, planned)),
    ...other.subjects.flatMap((planned) => doubtsOfKeep(known.get(planned.subject) ?? planned, planned)),
  ];
}

/** The placeholders that have a type in one design, and that the other one uses without declaring them. */
function spreadTypes(typed: Design, untyped: Design): string[] {
  const used = new Set(untyped.subjects.flatMap(({ subject }) => placeholderNames(subject)));
  for (const { name } of untyped.placeholders) used.delete(name);
  return typed.placeholders.filter(({ name, type }) => used.has(name) && type !== 'string').map(({ name }) => name);
}

/**
 * The accounts of `design`. If it has roles or mappings but no account, and `other` brings accounts, it gets one to
 * hold them.
 */
function accountsBefore(design: Design, other: Design): NonNullable<Design['accounts']> {
  const own = design.accounts ?? [];
  const needsOne = own.length === 0 && other.accounts?.length && design.roles.length + design.mappings.length > 0;
  return needsOne ? [{ name: accountName(design) }] : own;
}

/** The services without the lists that `addUses` joins, which cannot conflict. */
function servicesWithoutUses({ services = [] }: Design): NonNullable<Design['services']> {
  return services.map(({ reads: _reads, puts: _puts, watches: _watches, ...service }) => service);
}

/** Merges fields such as `description`, `lint` and `limits`, and adds to `conflicts` where they differ. */
function mergeSettings(design: Design, other: Design, conflicts: MergeConflict[]): Record<string, unknown> {
  const isMap = (value: unknown): value is object =>
    typeof value === 'object' && value !== null && !Array.isArray(value);
  const settings = Object.entries(other).filter(([name]) => !NO_SETTINGS.has(name));
  return Object.fromEntries(
    settings.map(([name, value]) => {
      const own = design[name];
      if (isMap(own) && isMap(value)) {
        const { item, differing } = completed(own, value);
        if (differing.length > 0) conflicts.push({ kind: 'setting', name, fields: differing });
        return [name, item];
      }
      if (completed({ own }, { own: value }).differing.length > 0)
        conflicts.push({ kind: 'setting', name, fields: [] });
      return [name, own ?? value];
    }),
  );
}

/** Copies the `reads`, `puts` and `watches` entries of the services of `other` into the design's services. */
function addUses(design: Design, other: Design): Design {
  let next = design;
  for (const service of other.services ?? []) {
    for (const field of USE_FIELDS) {
      const uses = service[field];
      if (uses)
        next = withService(next, service.name, (own) =>
          withUses(own, field, [...new Set([...(own[field] ?? []), ...uses])]),
        );
    }
  }
  return next;
}
