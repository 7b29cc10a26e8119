import type { FieldUnit } from '#basics/nats/config-field.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { isBare } from './amounts.ts';

export type Kind = 'stream' | 'consumer';

export interface KnownField {
  name: string;
  label: string;
  unit: FieldUnit;
  choices?: readonly { value: string }[];
  unlimited?: number;
  /** The unit that the key or title names, such as `days` for `max_age_days`. */
  keyUnit?: string;
}

/**
 * Maps the aliases that projects, tables and tools use for a field to its wire name. The aliases are normalized as by
 * `plainName`.
 */
const OTHER_NAMES: Record<Kind, Readonly<Record<string, string>>> = {
  stream: {
    replicas: 'num_replicas',
    replicationfactor: 'num_replicas',
    replica: 'num_replicas',
    r: 'num_replicas',
    ttl: 'max_age',
    maximumage: 'max_age',
    keep: 'max_age',
    age: 'max_age',
    retentionperiod: 'max_age',
    retentionpolicy: 'retention',
    discardpolicy: 'discard',
    storagetype: 'storage',
    subject: 'subjects',
    dupewindow: 'duplicate_window',
    duplicates: 'duplicate_window',
    deduplicationwindow: 'duplicate_window',
    dedupwindow: 'duplicate_window',
    dedupewindow: 'duplicate_window',
    maximummessages: 'max_msgs',
    maxmessages: 'max_msgs',
    maxsize: 'max_bytes',
    maximumbytes: 'max_bytes',
    purpose: 'description',
    maximumpersubject: 'max_msgs_per_subject',
    maxpersubject: 'max_msgs_per_subject',
    maximummessagesize: 'max_msg_size',
    maxmessagesize: 'max_msg_size',
    maximumconsumers: 'max_consumers',
    allowsdirectget: 'allow_direct',
    directget: 'allow_direct',
    streamname: 'name',
    stream: 'name',
    allowsatomicbatchpublish: 'allow_atomic',
    allowsfastbatchpublish: 'allow_batched',
    allowscounters: 'allow_msg_counter',
    allowsschedules: 'allow_msg_schedules',
    persistencemode: 'persist_mode',
    subjectdeletemarkersttl: 'subject_delete_marker_ttl',
    mirrordirectget: 'mirror_direct',
    allowsrollups: 'allow_rollup_hdrs',
    allowrollup: 'allow_rollup_hdrs',
    allowspermessagettl: 'allow_msg_ttl',
    allowsmsgdelete: '!deny_delete',
    allowspurge: '!deny_purge',
  },
  consumer: {
    consumer: 'durable_name',
    durable: 'durable_name',
    consumername: 'durable_name',
    purpose: 'description',
    filter: 'filter_subjects',
    filters: 'filter_subjects',
    subject: 'filter_subjects',
    subjects: 'filter_subjects',
    filtersubject: 'filter_subjects',
    subjectfilter: 'filter_subjects',
    subjectpattern: 'filter_subjects',
    wait: 'ack_wait',
    acktimeout: 'ack_wait',
    acks: 'ack_policy',
    ack: 'ack_policy',
    maxdeliver: 'max_deliver',
    maxdeliveries: 'max_deliver',
    maximumdeliveries: 'max_deliver',
    maxpending: 'max_ack_pending',
    maxackpending: 'max_ack_pending',
    deliver: 'deliver_policy',
    replay: 'replay_policy',
    target: 'deliver_subject',
    queue: 'deliver_group',
    queuegroup: 'deliver_group',
    replicas: 'num_replicas',
    heartbeat: 'idle_heartbeat',
    maxwaiting: 'max_waiting',
    maxwaitingpulls: 'max_waiting',
    deliverysubject: 'deliver_subject',
    deliverqueuegroup: 'deliver_group',
    maxpullexpire: 'max_expires',
    maxpullbatch: 'max_batch',
    maxpullmaxbytes: 'max_bytes',
    memorystorage: 'mem_storage',
    inactivethreshold: 'inactive_threshold',
    samplingrate: 'sample_freq',
  },
};

const FIELDS: Record<Kind, ReadonlyMap<string, KnownField>> = {
  stream: fieldsByName('stream', streamFields),
  consumer: fieldsByName('consumer', consumerFields),
};

function fieldsByName(kind: Kind, fields: readonly KnownField[]): ReadonlyMap<string, KnownField> {
  const named = new Map(
    fields.flatMap((field) => [field.name, field.label].map((name) => [plainName(name), field] as const)),
  );
  for (const [other, name] of Object.entries(OTHER_NAMES[kind])) {
    const field = fields.find((field) => field.name === name.replace('!', ''));
    if (field !== undefined) named.set(other, name.startsWith('!') ? { ...field, name } : field);
  }
  return named;
}

/** Normalizes a field name, so that `Max Ack-Pending:` and `maxAckPending` are equal. */
export function plainName(name: string): string {
  return name
    .toLowerCase()
    .replace(/^default\s+/, '')
    .replaceAll(/[\s_.,:*`'?()/-]/g, '');
}

/** Returns the wire name of the field that a column title or a key refers to; `null` if there is no such field. */
export function fieldNamed(kind: Kind, name: string): string | null {
  return knownField(kind, name)?.name ?? null;
}

/** Looks up a field by its wire name, its label or an alias. Its name begins with `!` for an opposite alias. */
export function knownField(kind: Kind, name: string): KnownField | undefined {
  return FIELDS[kind].get(plainName(name)) ?? fieldWithUnit(kind, name);
}

/**
 * Matches a key or title with a unit of time (second group) or of size (third group): `Max age (days)`, `ack_wait_ms`,
 * `maxAgeSeconds`.
 */
const WITH_UNIT =
  /^(.+?)(?: ?[([]|[ _-]in[ _-]|[ _.-])(?:(ns|nanos|(?:nano|milli)seconds|millis|ms|s|secs?|seconds|mins?|minutes|h|hours|d|days|weeks)|(bytes|[kmgt]i?b))[)\]]?:?$/i;

function fieldWithUnit(kind: Kind, name: string): KnownField | undefined {
  const [, base = '', time, size] = WITH_UNIT.exec(name.replaceAll(/(?<=[a-z])(?=[A-Z])(?!B\b)/g, '_')) ?? [];
  // With a unit of time, a retention is an age and not a policy.
  const field = FIELDS[kind].get(plainName(/^retention$/i.test(base) ? 'max_age' : base));
  const ofTime = time
    ?.toLowerCase()
    .replace(/^nano.*/, 'ns')
    .replace(/^milli.*/, 'ms');
  // In `backoff_min`, it is the least delay.
  const keyUnit =
    field?.unit === 'bytes'
      ? size?.replace(/bytes/i, 'B')
      : field?.unit === 'nanos' || (field?.unit === 'nanos-list' && ofTime !== 'min')
        ? ofTime
        : undefined;
  return field && keyUnit !== undefined ? { ...field, keyUnit } : undefined;
}

/** Adds the unit of a key to a value that is only a number, or a list of numbers. */
export function withKeyUnit({ keyUnit }: KnownField, value: unknown): unknown {
  const one = (item: unknown): unknown =>
    keyUnit !== undefined && isBare(String(item)) ? `${String(item)} ${keyUnit}` : item;
  return Array.isArray(value) ? value.map(one) : one(value);
}
