import { z } from 'zod';
import { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { Duration, Share } from './flow/quantities.ts';

export const DESIGN_VERSION = 1;

const names = z.array(z.string());

export const PLACEHOLDER_TYPES = ['enum', 'string', 'slug', 'integer', 'uuid', 'date', 'pattern'] as const;

/** The possible values of `{name}` in a subject. */
export const Placeholder = z.looseObject({
  name: z.string().min(1).describe('Without braces.'),
  type: z.enum(PLACEHOLDER_TYPES),
  values: names.optional().describe('The values of an enum.'),
  pattern: z.string().optional().describe('A regular expression that the whole token matches.'),
  min: z.number().int().optional().describe('Least integer.'),
  max: z.number().int().optional().describe('Greatest integer.'),
  examples: names.optional(),
  distinct: z.number().min(0).optional().describe('How many different values there are at a time.'),
  description: z.string().optional(),
});
export type Placeholder = z.infer<typeof Placeholder>;

export const SUBJECT_KINDS = ['event', 'command', 'request', 'state'] as const;
export const DURABILITIES = ['loss-critical', 'loss-tolerant'] as const;

/**
 * The values of a subject's `keep` field that are not durations. A message is kept `forever`, until a newer message
 * arrives (`last`), or until it has been processed (`done`).
 */
export const KEEP_LABELS = ['forever', 'last', 'done'] as const;
const KEEP = new RegExp(`^(?:${KEEP_LABELS.join('|')}|(?:\\d+(?:\\.\\d+)?(?:ms|[smhdwy]))+)$`);

export function isKeep(text: string): boolean {
  return KEEP.test(text);
}

export const Subscriber = z.union([
  z.string(),
  z.looseObject({ name: z.string(), queue: z.string().optional().describe('The queue group that it joins.') }),
]);
export type Subscriber = z.infer<typeof Subscriber>;

export const PlannedSubject = z.looseObject({
  subject: z.string().min(1).describe('Tokens between dots: literals, placeholders as {region}, * or a last >.'),
  purpose: z.string().optional(),
  kind: z.enum(SUBJECT_KINDS).optional(),
  durability: z.enum(DURABILITIES).optional().describe('Loss-critical is stored, loss-tolerant is core only.'),
  rate: z.number().min(0).optional().describe('Messages per second, over all values of the placeholders.'),
  size: z.number().min(0).optional().describe('Bytes of a usual payload.'),
  keep: z
    .string()
    .regex(KEEP, 'it must be a duration such as 30d, forever, last or done')
    .optional()
    .describe('How long a message must stay: 30d, forever, last (of each subject), or done (until it was processed).'),
  schedule: z
    .string()
    .regex(/^(?:repeats|(?:\d+(?:\.\d+)?(?:ms|[smhdwy]))+)$/, 'it must be a duration such as 30d, or repeats')
    .optional()
    .describe('Set if the messages are schedules: the longest time until one fires, such as 30d, or repeats.'),
  order: z
    .string()
    .min(1)
    .optional()
    .describe('Subjects with the same word here are read in one common order. Name a placeholder, or any word.'),
  timeout: Duration.optional().describe('For a request: how long a caller waits for the reply. 1s unless given.'),
  within: Duration.optional().describe(
    'The time in which 99 % of the messages must be handled, with all that they cause.',
  ),
  schema: z
    .union([z.string(), z.boolean(), z.record(z.string(), z.unknown())])
    .optional()
    .describe('JSON Schema of the payload, or the name of one under schemas.'),
  content_type: z.string().optional().describe('The media type of the payload, if it is not JSON.'),
  example: z.unknown().optional().describe('A payload as it might be.'),
  owner: z.string().optional(),
  publishers: names.optional(),
  subscribers: z.array(Subscriber).optional(),
});
export type PlannedSubject = z.infer<typeof PlannedSubject>;

export const PlannedSchema = z.looseObject({ name: z.string().min(1), schema: z.unknown() });
export type PlannedSchema = z.infer<typeof PlannedSchema>;

/** An environment where the design runs, such as staging. */
export const PlannedEnvironment = z.looseObject({
  name: z.string().min(1),
  connection: z.string().optional().describe('The cluster that gets its values: the name of a connection, or lab.'),
});
export type PlannedEnvironment = z.infer<typeof PlannedEnvironment>;

const environments = z
  .record(z.string(), z.record(z.string(), z.unknown()))
  .optional()
  .describe('By the name of an environment, the fields that have another value there.');

/** A complete stream configuration, with wire names and units. */
export const PlannedStream = z.looseObject({ name: z.string().min(1), subjects: names.optional(), environments });
export type PlannedStream = z.infer<typeof PlannedStream>;

/** A consumer's configuration with the name of its stream. */
export const PlannedConsumer = z.looseObject({
  stream: z.string().min(1),
  name: z.string().optional(),
  durable_name: z.string().optional(),
  filter_subject: z.string().optional(),
  filter_subjects: names.optional(),
  environments,
});
export type PlannedConsumer = z.infer<typeof PlannedConsumer>;

const Shared = z.looseObject({ account: z.string(), subject: z.string().min(1) });

/** An account of the server: its clients see only its own subjects, and those that it imports. */
export const PlannedAccount = z.looseObject({
  name: z.string().min(1),
  exports: z
    .array(
      z.looseObject({
        stream: z.string().optional().describe('Subjects whose messages other accounts may receive.'),
        service: z.string().optional().describe('Subjects to which other accounts may send requests.'),
        accounts: names.optional().describe('The accounts that may import it; every account unless given.'),
      }),
    )
    .optional(),
  imports: z
    .array(
      z.looseObject({
        stream: Shared.optional(),
        service: Shared.optional(),
        to: z.string().optional().describe('Its subject in this account; the same one unless given.'),
        prefix: z.string().optional().describe('Tokens before the subject of an imported stream.'),
      }),
    )
    .optional(),
});
export type PlannedAccount = z.infer<typeof PlannedAccount>;

export const Note = z.looseObject({
  on: z.string().describe('A subject, a branch, or stream:, consumer:, role: and a name. Empty for the whole.'),
  text: z.string(),
});
export type Note = z.infer<typeof Note>;

const amount = {
  share: Share.optional().describe('The share of the inputs that cause it, such as 10%.'),
  count: z.number().min(0).max(10_000).optional().describe('How many of them one input causes.'),
};
const subjectOutputs = z.array(z.union([z.string(), z.looseObject({ subject: z.string(), ...amount })]));

/** What a service does for each message of one input. */
export const PlannedHandler = z.looseObject({
  input: z.string().min(1).describe('A subject, a wildcard, a consumer as STREAM/consumer, or a bucket as KV_name.'),
  work: Duration.optional().describe('How long it works on a message, without the time of its requests.'),
  fails: Share.optional().describe('The share of the deliveries on which it fails, such as 2%.'),
  requests: subjectOutputs.optional().describe('The requests that it sends first. It waits for each reply.'),
  publishes: subjectOutputs.optional().describe('What it publishes after its work.'),
  puts: z
    .array(z.union([z.string(), z.looseObject({ bucket: z.string(), ...amount })]))
    .optional()
    .describe('The buckets that it writes to after its work, by their streams.'),
});
export type PlannedHandler = z.infer<typeof PlannedHandler>;

/** The details of a service, such as its owner, that cannot be derived from the subjects that it publishes or reads. */
export const PlannedService = z.looseObject({
  name: z.string().min(1),
  description: z.string().optional(),
  owner: z.string().optional().describe('Unless given, the owner of most subjects that it publishes.'),
  external: z.boolean().optional().describe('A system of others, such as a payment provider.'),
  instances: z.number().int().min(1).optional().describe('How many of it run. 1 unless given.'),
  concurrency: z
    .number()
    .int()
    .min(1)
    .max(10_000)
    .optional()
    .describe('How many messages an instance handles at once. 1 unless given.'),
  consumers: names.optional().describe('Names of its consumers, where they do not begin or end with its own name.'),
  reads: names
    .optional()
    .describe('All consumers that it reads, each as STREAM/consumer. With this field, no name is matched.'),
  puts: names.optional().describe('The buckets that it writes to, by their streams: KV_prices, OBJ_images.'),
  watches: names.optional().describe('The buckets that it watches, by their streams.'),
  per_instance: names
    .optional()
    .describe('What each instance has for itself: a consumer as STREAM/consumer, or a value of a {placeholder}.'),
  handles: z.array(PlannedHandler).optional().describe('What it does for each input.'),
});
export type PlannedService = z.infer<typeof PlannedService>;

/** What the user has arranged on the system map. */
export const MapArrangement = z.looseObject({
  groups: z
    .record(z.string(), names)
    .optional()
    .describe('The members of each group, such as "service checkout" or "domain orders".'),
  places: z
    .record(z.string(), z.array(z.number().min(0).max(100)).length(2))
    .optional()
    .describe('The middle of each box that was moved, in percent of the width and the height of the map.'),
});
export type MapArrangement = z.infer<typeof MapArrangement>;

export const SEVERITIES = ['error', 'warning', 'note', 'off'] as const;

/** Limits for the lint rules. */
export const DesignLimits = z.looseObject({
  max_payload: z.number().int().min(1).optional().describe('Bytes; the server takes 1 MiB unless configured.'),
  min_tokens: z.number().int().min(1).optional(),
  max_tokens: z.number().int().min(1).optional(),
  distinct: z.number().min(1).optional().describe('Distinct subjects that one stream may hold.'),
});
export type DesignLimits = z.infer<typeof DesignLimits>;

/**
 * A design: the plan of a namespace of subjects. The object in memory has the same structure as the file, so a path in
 * one is valid in the other. Lists keep the user's order. Unknown fields are kept and written back.
 *
 * Stream and consumer configurations have wire names and wire units. The file may write durations as `7d`.
 */
export const Design = z.looseObject({
  version: z.number().int(),
  name: z.string(),
  description: z.string().optional(),
  lint: z.record(z.string(), z.enum(SEVERITIES)).optional().describe('Severity of a rule by its id.'),
  limits: DesignLimits.optional(),
  accounts: z.array(PlannedAccount).optional().describe('Only if the roles are in several accounts.'),
  environments: z.array(PlannedEnvironment).optional(),
  services: z.array(PlannedService).optional(),
  map: MapArrangement.optional(),
  placeholders: z.array(Placeholder),
  subjects: z.array(PlannedSubject),
  schemas: z.array(PlannedSchema),
  streams: z.array(PlannedStream),
  consumers: z.array(PlannedConsumer),
  mappings: z.array(PlannedMapping),
  roles: z.array(PlannedRole),
  notes: z.array(Note),
});
export type Design = z.infer<typeof Design>;

/** The lists of a design, in the order of the file. */
export const DESIGN_LISTS = [
  'placeholders',
  'subjects',
  'schemas',
  'streams',
  'consumers',
  'mappings',
  'roles',
  'notes',
] as const;
export type DesignList = (typeof DESIGN_LISTS)[number];
export type ItemOf<L extends DesignList> = Design[L][number];

/** The fields of a design that are not lists. */
export type DesignField =
  | 'version'
  | 'name'
  | 'description'
  | 'lint'
  | 'limits'
  | 'accounts'
  | 'environments'
  | 'services'
  | 'map';

export function emptyDesign(name: string): Design {
  return {
    version: DESIGN_VERSION,
    name,
    placeholders: [],
    subjects: [],
    schemas: [],
    streams: [],
    consumers: [],
    mappings: [],
    roles: [],
    notes: [],
  };
}

/**
 * Whether a field of a planned stream or consumer is sent to the server. Comments (`#…`) and `environments` are not.
 */
export function isServerField(field: string): boolean {
  return !field.startsWith('#') && field !== 'environments';
}

export function subscriberName(subscriber: Subscriber): string {
  return typeof subscriber === 'string' ? subscriber : subscriber.name;
}

/** Returns the subscriber's queue group, or `null` if it has none. */
export function subscriberQueue(subscriber: Subscriber): string | null {
  return typeof subscriber === 'string' ? null : (subscriber.queue ?? null);
}

/** The consumer's `durable_name` or `name`; empty if it has neither, so that the server chooses one. */
export function consumerName(consumer: PlannedConsumer): string {
  return consumer.durable_name ?? consumer.name ?? '';
}

/** Filters of a consumer. Without a filter it gets every subject of its stream. */
export function consumerFilters(consumer: PlannedConsumer): readonly string[] {
  if (consumer.filter_subjects !== undefined && consumer.filter_subjects.length > 0) return consumer.filter_subjects;
  return consumer.filter_subject === undefined || consumer.filter_subject === '' ? [] : [consumer.filter_subject];
}

/**
 * Returns the subjects of a stream. A stream that has no subjects and copies no other stream uses its name as its
 * subject.
 */
export function streamSubjects(stream: PlannedStream): readonly string[] {
  if (stream.subjects !== undefined && stream.subjects.length > 0) return stream.subjects;
  return stream['mirror'] != null || stream['sources'] != null ? [] : [stream.name];
}

/** Returns the roles that list the service as a member, or else the role that has the service's name. */
export function rolesOf(roles: readonly PlannedRole[], service: string): PlannedRole[] {
  const member = roles.filter((role) => role.members?.includes(service));
  return member.length > 0 ? member : roles.filter((role) => role.name === service);
}
