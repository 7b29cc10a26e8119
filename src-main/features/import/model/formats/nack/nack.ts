import { isJetlabError } from '#domain/errors.ts';
import { parseDuration } from '#domain/text/duration.ts';
import { FOR_CONTROLLER, readNack } from '#features/codegen/model/config/read-nack.ts';
import { consumerName, type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import { kvBucketOf, kvStreamName, kvSubjectPrefix } from '#features/kv/model/kv-key.ts';
import { designOf, fields, items, text, type Fields, type ImportFormat, type ReadLine } from '../../imported-design.ts';
import { assumed, leftOut, type Remark } from '../../remarks/remark.ts';
import { fieldRemarks, type FieldPlace } from '../../remarks/unused-fields.ts';
import {
  assumedControl,
  describeOpen,
  KUSTOMIZE,
  resourceFields,
  resourcesIn,
  titleOf,
  type Resource,
} from '../../source/kubernetes.ts';
import {
  assumedBucketDefaults,
  faultOfKv,
  kvStream,
  objectStream,
  UNKNOWN_HISTORY,
  withoutOptions,
} from '../../values/buckets.ts';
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
    const what = titleOf(resource);
    const put = (is: ReadLine['is'], became: string, why: string): void =>
      void lines.push({ part: '', line: resource.line, found: what, is, became, why });
    const missing = missingIn(resource) ?? ofOtherAccount(resource, resources);
    try {
      const read = missing === null ? assetOf(resource, remarks) : missing;
      if (typeof read === 'string') put('left out', '', read);
      else {
        remarks.push(...refusedDurations(resource));
        const why = describeOpen(resource);
        if ('consumer' in read) {
          consumers.push(read.consumer);
          put('consumer', `${read.consumer.stream}/${consumerName(read.consumer)}`, why);
        } else {
          streams.push(read.stream);
          put('stream', read.stream.name, why);
        }
      }
    } catch (error) {
      if (!isJetlabError(error, 'invalid-config')) throw error;
      put('left out', '', `${error.message} The design lacks the whole resource.`);
    }
  }
  remarks.push(...inFile.unread, ...ofController(resources));
  if (streams.length + consumers.length > 0) remarks.push(...assumedControl(source));
  return {
    kind: 'NACK resources',
    design: designOf({ name: source.name, streams, consumers }),
    remarks,
    lines,
    objects: inFile.objects,
  };
};

/** The fields that this importer reads. */
const USED = resourceFields(['*/**']);

/** Reports the fields of the specs that only tell NACK's controller how to connect. */
function ofController(resources: readonly Resource[]): Remark[] {
  const lines: FieldPlace[] = [];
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
    const text = `Jetlab takes ${field} ${String(odd)}. NACK refuses it, because it knows only units such as h, m and s.`;
    return odd === undefined ? [] : assumed(text, lineOf(field));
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
function missingIn({ open, spec }: Resource): string | null {
  const hasOwnName = Boolean(spec['name'] ?? spec['bucket'] ?? spec['durableName']);
  const field = [...NEEDED, ...(hasOwnName ? [] : ['metadata.name'])].find((item) => open.has(item));
  return field === undefined
    ? null
    : `Only the chart has its ${field}: ${open.get(field)?.replace(/^\.$/, '{{ . }}') ?? ''}.`;
}

/**
 * If a consumer refers to a stream that is defined in another account, returns a sentence that says so; otherwise
 * `null`.
 */
function ofOtherAccount({ kind, spec }: Resource, resources: readonly Resource[]): string | null {
  if (kind !== 'Consumer' || !spec['account']) return null;
  const stream = resources.find(
    (one) => one.kind === 'Stream' && (one.spec['name'] ?? one.name) === spec['streamName'],
  );
  const owner = text(stream?.spec['account']);
  return !owner || owner === spec['account']
    ? null
    : `The design has the stream ${String(spec['streamName'])} of ${owner}.`;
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

/**
 * Converts a resource to a stream or consumer, or returns a sentence that says why it is left out.
 *
 * @throws JetlabError `invalid-config`
 */
function assetOf(
  resource: Resource,
  remarks: Remark[],
): { stream: PlannedStream } | { consumer: PlannedConsumer } | string {
  const { apiVersion, kind, spec } = resource;
  const name = resource.name || (text(spec['name'] ?? spec['durableName']) ?? '');
  if (kind === 'Kustomization') return KUSTOMIZE;
  if (!apiVersion.startsWith('jetstream.nats.io/')) return 'It is not a resource of NACK.';
  const single = TEXTS.find((field) => !SEVERAL.test(field) && typeof (spec[field] ?? '') === 'object');
  if (single !== undefined) return `Its ${single} must be one text, also for Kubernetes.`;
  const nested = Object.keys(spec).find(
    (field) => DURATIONS.test(field) && [spec[field]].flat(Infinity).some((one) => one === fields(one)),
  );
  if (nested !== undefined) return `Its ${nested} must be a duration, and not a map.`;
  const unquoted = TEXTS.find((field) => hasNonText(spec[field]));
  if (unquoted !== undefined) return `Its ${unquoted} must be text, also for Kubernetes. Put the value in quotes.`;
  const identifying = IDENTIFYING.get(kind) ?? [];
  if (identifying.length > 0 && !identifying.some((field) => field in spec || resource.open.has(field)))
    return `It has no ${identifying[0]}, so it looks like a patch of another resource. ${KUSTOMIZE}`;
  if (kind === 'KeyValue' || kind === 'ObjectStore') {
    const stream = bucketOf(resource, remarks);
    return typeof stream === 'string' ? stream : { stream };
  }
  const read = readNack({ apiVersion, kind, spec }, reportNested(resource, remarks));
  if (read === null) return 'Jetlab does not read this kind.';
  if (read.kind === 'stream') {
    const own = text(spec['name']) ?? name;
    if (read.stream !== null) remarks.push(leftOut('A Stream has no streamName.', resource.lineOf('streamName')));
    if (text(spec['name']) === undefined)
      remarks.push(assumed(`${name} has no spec.name, so the stream gets the name of the resource.`, resource.line));
    if (spec['storage'] === undefined && !resource.open.has('storage'))
      remarks.push(assumed(`${name} sets no storage. NACK then uses memory, and so does the design.`, resource.line));
    // Leave out `max_age` if `maxAge` is empty, which in NACK means no limit.
    const { max_age: age, ...config } = read.config;
    if (isUnreadable('storage', resource, remarks)) delete config['storage'];
    return { stream: { ...config, ...(Boolean(spec['maxAge']) && { max_age: age as number }), name: own } };
  }
  if (!read.stream) return 'Its streamName is empty.';
  const ignored: string[] = [];
  const given: Fields = { ack_policy: 'none', ...read.config };
  if (isUnreadable('ackPolicy', resource, remarks)) delete given['ack_policy'];
  const isOpen = resource.open.has('deliverPolicy') || resource.open.has('priorityPolicy');
  const config: Fields = isOpen ? given : withoutIgnored('NACK', given, ignored);
  remarks.push(...ignored.map((problem) => leftOut(`${name} sets ${problem}.`, resource.line)));
  if (spec['deliverPolicy'] && config['deliver_policy'] === undefined)
    remarks.push(
      leftOut(`NACK has no deliverPolicy ${String(spec['deliverPolicy'])}, which ${name} sets.`, resource.line),
    );
  if (text(spec['durableName']) === undefined)
    remarks.push(leftOut(`${name} sets no durableName, so the consumer has no name.`, resource.line));
  if (spec['ackPolicy'] === undefined && !resource.open.has('ackPolicy'))
    remarks.push(assumed(`${name} sets no ackPolicy. NACK then uses none, and so does the design.`, resource.line));
  if (spec['ackWait'] === '') delete config['ack_wait'];
  if (spec['ackWait'] === undefined) {
    delete config['ack_wait'];
    if (config['ack_policy'] !== 'none' && !resource.open.has('ackWait'))
      remarks.push(
        assumed(
          `${name} sets no ackWait. NACK then uses 1 ns, but the design has the 30 s of the server.`,
          resource.line,
        ),
      );
  }
  return { consumer: { ...config, stream: read.stream } };
}

/** Whether a field is empty or comes from the chart, so that NACK's default does not apply. Reports an empty one. */
function isUnreadable(field: string, resource: Resource, remarks: Remark[]): boolean {
  const isEmpty = resource.spec[field] === '';
  if (isEmpty) remarks.push(leftOut(`${field} of ${titleOf(resource)} is empty.`, resource.lineOf(field)));
  return isEmpty || resource.open.has(field);
}

/** Returns a function that adds a remark for an unknown field inside a known one. */
function reportNested(resource: Resource, remarks: Remark[]): (path: readonly string[]) => void {
  return (path) => {
    const text = `Jetlab does not know the field ${path.join('.')} of ${titleOf(resource)}.`;
    remarks.push(leftOut(text, resource.lineOf(path[0] ?? '')));
  };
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
 * The stream of a bucket, or a sentence that says why it is left out.
 *
 * @throws JetlabError `invalid-config` for an unknown field
 */
function bucketOf(resource: Resource, remarks: Remark[]): PlannedStream | string {
  const { apiVersion, kind, name, spec: given, line } = resource;
  const spec: Fields = {};
  for (const [field, value] of Object.entries(given)) {
    const problem = problemOfBucket(kind, field, value);
    if (problem === null) spec[field] = value;
    else remarks.push(leftOut(`${field} of ${name} is ${JSON.stringify(value)}, but ${problem}.`, line));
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
  if (unread.length > 0) remarks.push(assumedBucketDefaults(bucket, line));
  const hasHistory = 'history' in given || resource.open.has('history');
  if (kind === 'KeyValue' && hasHistory && options.history === undefined)
    remarks.push(leftOut(`Jetlab left out ${UNKNOWN_HISTORY}.`, line));
  if (text(spec['bucket']) === undefined)
    remarks.push(assumed(`${name} names no bucket, so it gets its own name.`, line));
  const unused = Object.keys(others).filter((field) => ![...OF_STREAMS, ...FOR_CONTROLLER].includes(field));
  if (unused.length > 0) remarks.push(leftOut(`A bucket has no ${unused.join(', ')}.`, line));
  if (kind === 'KeyValue' && items(spec['sources']).some((origin) => 'subjectTransforms' in fields(origin)))
    remarks.push(leftOut(`The sources of ${bucket} map all keys, without their subjectTransforms.`, line));
  const metadata = spec['metadata'] === undefined ? {} : { metadata: spec['metadata'] as Record<string, string> };
  return kind === 'KeyValue'
    ? copyingKv(bucket, { ...withoutOptions(kvStream(bucket, options), unread), ...shared })
    : { ...withoutOptions(objectStream(bucket, options), unread), ...shared, ...metadata };
}

/** Why a bucket cannot take this value; `null` if it can. */
function problemOfBucket(kind: string, field: string, value: unknown): string | null {
  if (value === null || value === '') return null;
  const ofOtherKind = kind === 'KeyValue' ? ['metadata'] : ['history', 'maxValueSize', 'limitMarkerTtl'];
  if (ofOtherKind.includes(field)) return `Jetlab does not read it for the kind ${kind}`;
  if (/^(?:history|maxValueSize|maxBytes|replicas)$/.test(field) && !Number.isInteger(value))
    return 'must be a whole number';
  if (/^(?:mirror|sources)$/.test(field) && ![value].flat().every((origin) => text(fields(origin)['name'])))
    return 'each origin must have a name';
  if (field === 'limitMarkerTtl' && typeof value !== 'string' && !(typeof value === 'number' && value % 1e9 === 0))
    return 'must be a duration, or whole seconds in nanoseconds';
  if (field === 'ttl' && typeof value !== 'string' && value !== 0) return 'must have a unit';
  if (field === 'storage' && value !== 'file' && value !== 'memory') return 'must be file or memory';
  return field === 'compression' && typeof value !== 'boolean' ? 'must be true or false' : null;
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
