import { isJetlabError } from '#basics/errors/errors.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { FOR_CONTROLLER, readNack } from '#features/codegen/model/config/read-nack.ts';
import { consumerName, type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import { kvBucketOf, kvStreamName, kvSubjectPrefix } from '#features/kv/model/kv-key.ts';
import { designOf, fields, items, text, type Fields, type ImportFormat, type ReadLine } from '../../imported-design.ts';
import { placed, reason, remark, type NamedLine, type Reason, type Remark } from '../../remarks/remark.ts';
import { fieldRemarks } from '../../remarks/unused-fields.ts';
import {
  assumedControl,
  openFields,
  resourceFields,
  resourcesIn,
  titleOf,
  type Resource,
} from '../../source/kubernetes.ts';
import { faultOfKv, kvStream, objectStream, withoutOptions } from '../../values/buckets.ts';
import { withoutIgnored } from '../../values/ignored-by-tools.ts';

/**
 * Imports the streams, consumers and buckets of NACK, the JetStream controller for Kubernetes. Leaves out other
 * resources, and resources of a Helm template whose names come from the chart.
 */
export const importNack: ImportFormat = (source) => {
  const inFile = resourcesIn(source, /jetstream\.nats\.io\//, /./, USED);
  if (inFile === null) return null;
  const { resources, misfits: remarks } = inFile;
  const lines: ReadLine[] = [];
  const streams: PlannedStream[] = [];
  const consumers: PlannedConsumer[] = [];
  for (const resource of resources) {
    const put = (is: ReadLine['is'], became: string, why: Reason[]): void =>
      void lines.push({ part: '', line: resource.line, found: titleOf(resource), is, became, why });
    const why = openFields(resource);
    try {
      const read = missingIn(resource) ?? ofOtherAccount(resource, resources) ?? assetOf(resource, remarks, why);
      if ('code' in read) {
        put('left out', '', [read]);
        continue;
      }
      remarks.push(...refusedDurations(resource));
      if ('consumer' in read) {
        consumers.push(read.consumer);
        put('consumer', `${read.consumer.stream}/${consumerName(read.consumer)}`, why);
      } else {
        streams.push(read.stream);
        put('stream', read.stream.name, why);
      }
    } catch (error) {
      if (!isJetlabError(error, 'invalid-config')) throw error;
      put('left out', '', [reason('nack-invalid', { problem: error.message })]);
    }
  }
  remarks.push(...inFile.unread, ...ofController(resources));
  if (streams.length + consumers.length > 0) remarks.push(...assumedControl(source));
  const design = designOf({ name: source.name, streams, consumers });
  return { kind: 'NACK resources', design, remarks, lines, objects: inFile.objects };
};

/** The fields that this importer reads. */
const USED = resourceFields(['*/**']);

/** Reports the fields of the specs that only tell NACK's controller how to connect. */
function ofController(resources: readonly Resource[]): Remark[] {
  const lines: NamedLine[] = [];
  for (const { apiVersion, spec, lineOf } of resources)
    for (const field of Object.keys(spec).filter((name) => FOR_CONTROLLER.includes(name)))
      if (apiVersion.startsWith('jetstream.nats.io/')) lines.push([`spec.${field}`, lineOf(field)]);
  return fieldRemarks(lines);
}

/** Matches a duration that Go can parse. Go has no unit for days. */
const GO_DURATION = /^(?:0|(?:[\d.]+(?:ns|us|µs|ms|s|m|h))*)$/;
const DURATIONS =
  /^(?:maxAge|duplicateWindow|ackWait|backoff|heartbeatInterval|inactiveThreshold|maxRequestExpires|ttl|pinnedTtl|subjectDeleteMarkerTtl)$/;

/** Reports durations such as `7d`, which Jetlab accepts and NACK refuses. */
function refusedDurations({ spec, lineOf }: Resource): Remark[] {
  return Object.entries(spec).flatMap(([field, value]) => {
    const durations = DURATIONS.test(field) ? [value].flat() : [fields(value)['inactiveThreshold']];
    const odd = durations.find((one) => typeof one === 'string' && !GO_DURATION.test(one));
    return odd === undefined ? [] : remark('nack-duration', lineOf(field), { field, value: String(odd) });
  });
}

/** Fields without which a resource is useless. */
const NEEDED = ['name', 'subjects', 'bucket', 'streamName', 'durableName'];

/**
 * For each kind, the fields of which a complete resource has at least one. A resource with none is probably a patch.
 */
const IDENTIFYING = new Map([
  ['Stream', ['name', 'subjects', 'mirror', 'sources']],
  ['Consumer', ['streamName']],
]);

/** Why the resource cannot be imported from the template alone; `null` if it can. */
function missingIn({ open, spec }: Resource): Reason | null {
  const hasOwnName = Boolean(spec['name'] ?? spec['bucket'] ?? spec['durableName']);
  const field = [...NEEDED, ...(hasOwnName ? [] : ['metadata.name'])].find((item) => open.has(item));
  return field === undefined ? null : reason('nack-in-chart', { field });
}

/** Why a consumer of a stream in another account is left out; `null` for any other resource. */
function ofOtherAccount({ kind, spec }: Resource, resources: readonly Resource[]): Reason | null {
  if (kind !== 'Consumer' || !spec['account']) return null;
  const stream = resources.find(
    (one) => one.kind === 'Stream' && (one.spec['name'] ?? one.name) === spec['streamName'],
  );
  const owner = text(stream?.spec['account']);
  if (!owner || owner === spec['account']) return null;
  return reason('nack-other-account', { stream: String(spec['streamName']), owner });
}

/** The fields whose values must be strings. If such a value has no quotes, YAML reads `007` as 7 and `1.10` as 1.1. */
const TEXTS = [
  ...NEEDED,
  'description',
  'filterSubject',
  'filterSubjects',
  'deliverSubject',
  'deliverGroup',
  'deliverPolicy',
  'metadata',
];

/** Matches the fields in `TEXTS` that hold a list or a map of strings. */
const SEVERAL = /ubjects$|^metadata$/;

function hasNonText(value: unknown): boolean {
  if (value !== null && typeof value === 'object') return Object.values(value).some(hasNonText);
  return typeof value === 'number' || typeof value === 'boolean';
}

type Asset = { stream: PlannedStream } | { consumer: PlannedConsumer };

/**
 * Converts a resource to a stream or consumer, or returns why it is left out.
 *
 * @param why an output: gets what a bucket lacks
 * @throws JetlabError `invalid-config`
 */
function assetOf(resource: Resource, remarks: Remark[], why: Reason[]): Asset | Reason {
  const { apiVersion, kind, spec, open, line } = resource;
  const name = resource.name || (text(spec['name'] ?? spec['durableName']) ?? '');
  if (kind === 'Kustomization') return reason('kustomization');
  if (!apiVersion.startsWith('jetstream.nats.io/')) return reason('nack-foreign');
  const single = TEXTS.find((field) => !SEVERAL.test(field) && typeof (spec[field] ?? '') === 'object');
  if (single !== undefined)
    return reason('nack-wrong-type', { field: single, expected: 'one text, also for Kubernetes' });
  const nested = Object.keys(spec).find(
    (field) => DURATIONS.test(field) && [spec[field]].flat(Infinity).some((one) => one === fields(one)),
  );
  if (nested !== undefined) return reason('nack-wrong-type', { field: nested, expected: 'a duration, and not a map' });
  const unquoted = TEXTS.find((field) => hasNonText(spec[field]));
  if (unquoted !== undefined) return reason('nack-unquoted', { field: unquoted });
  const identifying = IDENTIFYING.get(kind) ?? [];
  if (identifying.length > 0 && !identifying.some((field) => field in spec || open.has(field)))
    return reason('nack-patch', { field: identifying.slice(0, 1) });
  if (kind === 'KeyValue' || kind === 'ObjectStore') return bucketOf(resource, remarks, why);
  const read = readNack({ apiVersion, kind, spec }, reportNested(resource, remarks));
  if (read === null) return reason('nack-other-kind');
  if (read.kind === 'stream') {
    const own = text(spec['name']) ?? name;
    if (read.stream !== null) remarks.push(remark('nack-stream-name', resource.lineOf('streamName')));
    if (text(spec['name']) === undefined)
      remarks.push(remark('name-of-resource', line, { name, field: 'spec.name', kind: 'stream' }));
    if (spec['storage'] === undefined && !open.has('storage'))
      remarks.push(remark('nack-default', line, { name, field: 'storage', value: 'memory' }));
    // Leave out `max_age` if `maxAge` is empty, which in NACK means no limit.
    const { max_age: age, ...config } = read.config;
    if (isUnreadable('storage', resource, remarks)) delete config['storage'];
    return { stream: { ...config, ...(Boolean(spec['maxAge']) && { max_age: age as number }), name: own } };
  }
  if (!read.stream) return reason('nack-no-stream');
  const ignored: Reason[] = [];
  const given: Fields = { ack_policy: 'none', ...read.config };
  if (isUnreadable('ackPolicy', resource, remarks)) delete given['ack_policy'];
  const isOpen = open.has('deliverPolicy') || open.has('priorityPolicy');
  const config: Fields = isOpen ? given : withoutIgnored('NACK', given, ignored);
  remarks.push(...ignored.map(({ about }) => placed({ code: 'nack-ignored', about: { ...about, name } }, line)));
  if (spec['deliverPolicy'] && config['deliver_policy'] === undefined)
    remarks.push(remark('nack-deliver-policy', line, { policy: String(spec['deliverPolicy']), name }));
  if (text(spec['durableName']) === undefined) remarks.push(remark('nack-no-durable', line, { name }));
  if (spec['ackPolicy'] === undefined && !open.has('ackPolicy'))
    remarks.push(remark('nack-default', line, { name, field: 'ackPolicy', value: 'none' }));
  if (spec['ackWait'] === '' || spec['ackWait'] === undefined) delete config['ack_wait'];
  if (spec['ackWait'] === undefined && config['ack_policy'] !== 'none' && !open.has('ackWait'))
    remarks.push(remark('nack-ack-wait', line, { name }));
  return { consumer: { ...config, stream: read.stream } };
}

/** Whether a field is empty or comes from the chart, so that NACK's default does not apply. Reports an empty one. */
function isUnreadable(field: string, resource: Resource, remarks: Remark[]): boolean {
  const isEmpty = resource.spec[field] === '';
  if (isEmpty) remarks.push(remark('nack-empty', resource.lineOf(field), { field, title: titleOf(resource) }));
  return isEmpty || resource.open.has(field);
}

/** Returns a function that adds a remark for an unknown field inside a known one. */
function reportNested(resource: Resource, remarks: Remark[]): (path: readonly string[]) => void {
  const { lineOf } = resource;
  const of = titleOf(resource);
  return (path) => remarks.push(remark('nack-inner-field', lineOf(path[0] ?? ''), { path: path.join('.'), of }));
}

const OF_BUCKETS = [
  'bucket',
  'description',
  'history',
  'ttl',
  'limitMarkerTtl',
  'maxValueSize',
  'maxBytes',
  'storage',
  'replicas',
  'compression',
  'metadata',
];
/** Fields that a bucket passes on to its stream. */
const OF_STREAMS = ['mirror', 'sources', 'placement', 'republish'];

/**
 * The stream of a bucket, or why it is left out.
 *
 * @throws JetlabError `invalid-config` for an unknown field
 */
function bucketOf(resource: Resource, remarks: Remark[], why: Reason[]): Asset | Reason {
  const { apiVersion, kind, spec: given, line } = resource;
  const name = resource.name || (text(given['bucket']) ?? '');
  const spec: Fields = {};
  for (const [field, value] of Object.entries(given)) {
    const about = { field, name, kind, value: JSON.stringify(value) };
    const expected = expectedOfBucket(field, value);
    const ofOtherKind = kind === 'KeyValue' ? ['metadata'] : ['history', 'maxValueSize', 'limitMarkerTtl'];
    if (value === null || value === '') spec[field] = value;
    else if (ofOtherKind.includes(field)) remarks.push(remark('nack-other-bucket', line, about));
    else if (expected === null) spec[field] = value;
    else remarks.push(remark('wrong-value', line, { ...about, path: field, expected }));
  }
  const number = (field: string): number | undefined => (typeof spec[field] === 'number' ? spec[field] : undefined);
  const duration = (field: string): number | undefined => {
    const written = text(spec[field]);
    return written === undefined ? number(field) : parseDuration(written);
  };
  const others = Object.fromEntries(Object.entries(spec).filter(([field]) => !OF_BUCKETS.includes(field)));
  const known = readNack({ apiVersion, kind: 'Stream', spec: others }, reportNested(resource, remarks))?.config ?? {};
  const shared = Object.fromEntries(Object.entries(known).filter(([field]) => OF_STREAMS.includes(field)));
  const options = {
    description: text(spec['description']),
    history: number('history'),
    ttl: duration('ttl'),
    markerTtl: duration('limitMarkerTtl'),
    maxValueSize: number('maxValueSize'),
    maxBytes: number('maxBytes'),
    storage: spec['storage'] === 'memory' ? ('memory' as const) : ('file' as const),
    replicas: number('replicas'),
    compression: spec['compression'] === true,
  };
  const bucket = text(spec['bucket']) ?? name;
  const fault = kind === 'KeyValue' ? faultOfKv(bucket, options) : null;
  if (fault !== null) return fault;
  const unread = OF_BUCKETS.filter((field) => resource.open.has(field) || (field in given && !(field in spec)));
  if (unread.length > 0) remarks.push(remark('bucket-defaults', line, { stream: bucket }));
  const hasHistory = 'history' in given || resource.open.has('history');
  if (kind === 'KeyValue' && hasHistory && options.history === undefined) why.push(reason('unknown-history'));
  if (text(spec['bucket']) === undefined)
    remarks.push(remark('name-of-resource', line, { name, field: 'spec.bucket', kind: 'bucket' }));
  const unused = Object.keys(others).filter((field) => ![...OF_STREAMS, ...FOR_CONTROLLER].includes(field));
  if (unused.length > 0) remarks.push(remark('nack-bucket-fields', line, { unused }));
  if (kind === 'KeyValue' && items(spec['sources']).some((origin) => 'subjectTransforms' in fields(origin)))
    remarks.push(remark('nack-transforms', line, { bucket }));
  const metadata = spec['metadata'] === undefined ? {} : { metadata: spec['metadata'] as Record<string, string> };
  if (kind === 'KeyValue')
    return { stream: copyingKv(bucket, { ...withoutOptions(kvStream(bucket, options), unread), ...shared }) };
  return { stream: { ...withoutOptions(objectStream(bucket, options), unread), ...shared, ...metadata } };
}

/** What a field of a bucket must be instead of this value; `null` if the bucket can take it. */
function expectedOfBucket(field: string, value: unknown): string | null {
  if (/^(?:history|maxValueSize|maxBytes|replicas)$/.test(field) && !Number.isInteger(value)) return 'a whole number';
  if (/^(?:mirror|sources)$/.test(field) && ![value].flat().every((origin) => text(fields(origin)['name'])))
    return 'origins that each have a name';
  if (field === 'limitMarkerTtl' && typeof value !== 'string' && !(typeof value === 'number' && value % 1e9 === 0))
    return 'a duration, or whole seconds in nanoseconds';
  if (field === 'ttl' && typeof value !== 'string' && value !== 0) return 'a duration with a unit';
  if (field === 'storage' && value !== 'file' && value !== 'memory') return 'file or memory';
  return field === 'compression' && typeof value !== 'boolean' ? 'true or false' : null;
}

/**
 * Completes the stream of a KV bucket that has a mirror or sources, as the Go client does: replaces bucket names with
 * stream names, and maps the keys of sources to this bucket's subjects.
 */
function copyingKv(bucket: string, stream: PlannedStream): PlannedStream {
  const { mirror, sources, ...own } = stream as PlannedStream & { mirror?: Origin; sources?: Origin[] };
  const streamOf = (name: string): string => (kvBucketOf(name) === null ? kvStreamName(name) : name);
  if (mirror !== undefined) {
    const { subjects: _, ...copy } = own;
    return { ...copy, mirror: { ...mirror, name: streamOf(mirror.name) }, mirror_direct: true, duplicate_window: 0 };
  }
  if (sources === undefined) return own;
  const renamed = sources.map((source) => {
    const src = `${kvSubjectPrefix(kvBucketOf(source.name) ?? source.name)}>`;
    return {
      ...source,
      name: streamOf(source.name),
      subject_transforms: [{ src, dest: `${kvSubjectPrefix(bucket)}>` }],
    };
  });
  return { ...own, sources: renamed, duplicate_window: 0 };
}

interface Origin {
  name: string;
}
