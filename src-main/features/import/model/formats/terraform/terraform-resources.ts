import type { PlannedConsumer, PlannedStream } from '#features/design/model/document.ts';
import { leftToServer, withoutUnstated } from '#features/design/model/edit/without-defaults.ts';
import { Found } from '../../found.ts';
import { fields, text } from '../../imported-design.ts';
import { reason, remark, toolProblems, wildcardFor, type NamedLine, type Reason } from '../../remarks/remark.ts';
import { faultOfKv, kvStream, withoutOptions } from '../../values/buckets.ts';
import { doubtOfTopic } from '../../values/plain-names.ts';
import { toolDefaults } from '../../values/tool-defaults.ts';
import { keepOfTopic, otherSettings } from '../../values/topic-keep.ts';
import type { Binding, Exchange } from '../rabbitmq/rabbitmq-bindings.ts';
import { fitsText, Open, openIn, plainText, type HclObject, type HclValue } from './hcl-values.ts';
import { instancesOf, keyOfInstance, type HclBlock } from './hcl.ts';
import { configOf } from './terraform-config.ts';

/** One of the instances that a resource's `count` or `for_each` creates. */
interface Instance {
  block: HclBlock;
  /** Its `count` or `each`. */
  own: HclObject;
  values: HclObject;
  type: string;
  label: string;
  line: number;
}

const NAME_FIELDS: Readonly<Record<string, string>> = {
  jetstream_stream: 'name',
  jetstream_consumer: 'durable_name',
  jetstream_kv_bucket: 'name',
};
/** The attributes of topics that this importer reads. */
const OF_TOPICS = new Set(['config', 'for_each', 'count']);
const NAMES_OF_TOPICS = ['topic_name', 'name', 'topic_id'];
const NUMBERS_OF_BUCKETS = new Set(['history', 'ttl', 'max_value_size', 'max_bucket_size', 'replicas']);
const OF_BUCKETS = new Set(['name', 'description', 'storage', 'count', 'for_each']);
/** The provider's history of a bucket (jetstream/resource_kv_bucket.go). Clients keep only one revision by default. */
const DEFAULT_HISTORY = 5;
const NAMES_OF_BINDINGS = ['source', 'routing_key', 'destination'];
const OF_BINDINGS = new Set([...NAMES_OF_BINDINGS, 'destination_type', 'count', 'for_each']);
/**
 * The maximum number of instances that `count` or `for_each` may create of one resource. A higher number is assumed to
 * be a mistake, and the further instances are not imported.
 */
const MAX_COPIES = 1_000;
const PROVIDER = 'the Terraform provider';

/** Whether Jetlab reads resources of this type. */
export function isOfDesigns(type: string): boolean {
  return /^(?:jetstream_(?:stream|consumer|kv_bucket)|rabbitmq_binding)$|_topic$/.test(type);
}

/** Collects the parts of a design from the resources of a Terraform module. */
export class ResourceReader {
  readonly found = new Found();
  readonly streams: PlannedStream[] = [];
  readonly consumers: PlannedConsumer[] = [];
  readonly bindings: Binding[] = [];
  /** The attributes and blocks that a design has no place for, at the lines of their resources. */
  readonly unused: NamedLine[] = [];
  readonly #resources: readonly HclBlock[];

  /** @param resources all resources of the module, because one can refer to another */
  constructor(resources: readonly HclBlock[]) {
    this.#resources = resources;
  }

  /** Reads each instance of a resource. */
  read(block: HclBlock, line: number): void {
    const { found } = this;
    const [type = '', label = ''] = block.labels;
    const leaveOut = (why: Reason): void => found.leftOut(`${type} ${label}`, line, why);
    if (type === 'rabbitmq_exchange') return leaveOut(reason('terraform-exchange'));
    if (!isOfDesigns(type)) return leaveOut(reason('terraform-other-type'));
    if (block.isBroken) return leaveOut(reason('terraform-broken'));

    const { provider, for_each: each, count } = block.attributes();
    if (provider !== undefined) found.remarks.push(remark('terraform-provider', line, { label }));
    const copies = copiesOf(block, MAX_COPIES + 1);
    if (copies.length > MAX_COPIES) found.remarks.push(remark('terraform-too-many', line, { label, max: MAX_COPIES }));
    if (copies.length === 0) return leaveOut(reason('terraform-no-copy'));

    const first = found.lines.length;
    for (const own of copies.slice(0, MAX_COPIES))
      this.#instance({ block, own, values: block.attributes(own), type, label, line });
    const isNumberOpen =
      each instanceof Open || typeof each === 'string' || (count !== undefined && !/^\d+$/.test(String(count)));
    if (isNumberOpen && found.lines[first]?.is !== 'left out')
      found.remarks.push(remark('terraform-open-count', line, { label }));
  }

  /** The RabbitMQ exchanges. As in the provider, `vhost` defaults to `/`. */
  exchanges(): Exchange[] {
    return this.#resources
      .filter(({ labels }) => labels[0] === 'rabbitmq_exchange')
      .flatMap((block) => {
        const settings = block.blocks.find(({ type }) => type === 'settings');
        return copiesOf(block).map((own) => {
          const { vhost = '/', name } = block.attributes(own);
          return { vhost: text(vhost), name: text(name), type: text(settings?.attributes(own)['type']) };
        });
      });
  }

  #instance(instance: Instance): void {
    const { type, values } = instance;
    const nameField = NAME_FIELDS[type];
    const open = nameField === undefined ? [] : openIn(values[nameField]);
    if (nameField !== undefined && open.length > 0)
      this.#leaveOut(instance, reason('terraform-open-name', { field: nameField, open: open.join(' and ') }));
    else if (type === 'jetstream_stream') this.#stream(instance);
    else if (type === 'jetstream_consumer') this.#consumer(instance);
    else if (type === 'jetstream_kv_bucket') this.#bucket(instance);
    else if (type === 'rabbitmq_binding') this.#binding(instance);
    else this.#topic(instance);
  }

  #stream(instance: Instance): void {
    const { name, config, problems } = this.#config('stream', 'name', instance);
    this.streams.push({ ...config, name });
    this.#take(instance, 'stream', name, problems);
  }

  #consumer(instance: Instance): void {
    const { values, label, line } = instance;
    const { stream, isKnown } = streamOf(values['stream_id'], this.#resources);
    if (!isKnown && (streamResource(stream, this.#resources) !== undefined || !/^[\w-]+$/.test(stream)))
      return this.#leaveOut(instance, reason('terraform-open-stream'));
    const { name, config, problems } = this.#config('consumer', 'durable_name', instance);
    if (!isKnown) this.found.remarks.push(remark('terraform-guessed-stream', line, { label, stream }));
    this.consumers.push({ ...config, stream, durable_name: name });
    this.#take(instance, 'consumer', `${stream}/${name}`, problems);
  }

  #bucket(instance: Instance): void {
    const { values, label, block, line } = instance;
    // Accept a string of digits too, because Terraform converts such a string to a number.
    const number = (field: string): number | undefined =>
      /^-?\d+$/.test(String(values[field])) ? Number(values[field]) : undefined;
    const bucket = plainText(values['name']) ?? label;
    // A bucket cannot be without a history, and any guess would delete revisions.
    if (values['history'] != null && number('history') === undefined)
      return this.#leaveOut(instance, reason('terraform-open-history'));
    const options = {
      description: plainText(values['description']) ?? undefined,
      history: number('history') ?? DEFAULT_HISTORY,
      ttl: (number('ttl') ?? 0) * 1e9,
      maxValueSize: number('max_value_size'),
      maxBytes: number('max_bucket_size'),
      storage: values['storage'] === 'memory' ? 'memory' : 'file',
      replicas: number('replicas'),
    } as const;
    const fault = faultOfKv(bucket, options);
    if (fault !== null) return this.#leaveOut(instance, fault);
    if (values['name'] == null)
      this.found.remarks.push(remark('name-of-resource', line, { name: label, field: 'name', kind: 'bucket' }));
    if (number('history') === undefined) this.found.remarks.push(...toolDefaults(PROVIDER, options, ['history'], line));
    const lost = Object.entries(values).filter(([key, value]) =>
      NUMBERS_OF_BUCKETS.has(key)
        ? value !== null && number(key) === undefined
        : !OF_BUCKETS.has(key) ||
          openIn(value).length > 0 ||
          (key === 'description' && value !== null && plainText(value) === null) ||
          (key === 'storage' && !/^(?:file|memory|null)$/.test(String(value))),
    );
    const unread = lost.map(([key]) => key);
    const stream = withoutOptions(kvStream(bucket, options), unread);
    this.streams.push(stream);
    if (unread.length > 0) this.found.remarks.push(remark('bucket-defaults', line, { stream: stream.name }));
    this.#take(instance, 'stream', stream.name, toolProblems([...unread, ...block.blocks.map(({ type }) => type)]));
  }

  #topic(instance: Instance): void {
    const { values, type, label, line, block } = instance;
    const name = NAMES_OF_TOPICS.map((key) => values[key]).find((given) => given != null);
    const config = values['config'] instanceof Open ? {} : fields(values['config']);
    const { facts, why } = keepOfTopic(config);
    if (fitsText(name)) this.found.subject(String(name), line, facts, why);
    else this.#leaveOut(instance, reason('terraform-no-topic'));
    if (!/kafka|redpanda/.test(type)) this.found.remarks.push(remark('terraform-like-kafka', line, { type, label }));
    else if (typeof name === 'string') this.found.remarks.push(...doubtOfTopic(name, line));
    for (const written of openIn(name)) this.found.remarks.push(remark('unknown-as-placeholder', line, { written }));
    if (values['config'] != null && values['config'] !== config) this.unused.push([`config of ${type} ${label}`, line]);
    const attributes = Object.keys(values).filter((key) =>
      NAMES_OF_TOPICS.includes(key) ? (values[key] ?? name) !== name : !OF_TOPICS.has(key),
    );
    for (const key of [...otherSettings(config), ...block.blocks.map((inner) => inner.type), ...attributes])
      this.unused.push([`${key} of ${type}`, line]);
  }

  #binding(instance: Instance): void {
    const { block, values, type, label, line } = instance;
    const open = NAMES_OF_BINDINGS.filter((name) => openIn(values[name]).length > 0);
    if (open.includes('routing_key'))
      return this.#leaveOut(instance, reason('unknown-topic', { written: 'its routing_key' }));
    const [exchange = '', key = '', destination = ''] = NAMES_OF_BINDINGS.map((name) => plainText(values[name]) ?? '');
    const isToExchange = values['destination_type'] === 'exchange';
    this.bindings.push({ vhost: text(values['vhost']), exchange, key, destination, isToExchange, line });
    for (const name of open) this.found.remarks.push(remark('terraform-open-binding', line, { name, label }));
    for (const name of [...Object.keys(values), ...block.blocks.map((inner) => inner.type)])
      if (!OF_BINDINGS.has(name)) this.unused.push([`${name} of ${type}`, line]);
  }

  /** Reads a stream or a consumer. If it has no name, it gets the label of its resource. */
  #config(kind: 'stream' | 'consumer', nameField: string, { block, own, values, label, line }: Instance) {
    const read = configOf(kind, block, own, (subject, written) =>
      this.found.remarks.push(wildcardFor(subject, written, line)),
    );
    const config = withoutUnstated(kind, read.config, read.defaults);
    const zeros = leftToServer(read.config, config, read.defaults);
    if (zeros !== null) this.found.remarks.push(remark('zero-setting', line, { zeros }));
    this.found.remarks.push(...toolDefaults(PROVIDER, config, read.defaults, line));
    const name = plainText(values[nameField]);
    if (name === null) read.problems.push(reason('terraform-no-name', { field: nameField }));
    return { name: name ?? label, config, problems: read.problems };
  }

  #take({ type, label, line }: Instance, is: 'stream' | 'consumer', became: string, why: readonly Reason[]): void {
    this.found.lines.push({ part: '', line, found: `${type} ${label}`, is, became, why });
  }

  #leaveOut({ type, label, line }: Instance, why: Reason): void {
    this.found.leftOut(`${type} ${label}`, line, why);
  }
}

function copiesOf(block: HclBlock, max = MAX_COPIES): HclObject[] {
  return instancesOf(block.attributes(), max);
}

function streamResource(label: string, resources: readonly HclBlock[]): HclBlock | undefined {
  return resources.find(({ labels }) => labels[0] === 'jetstream_stream' && labels[1] === label);
}

/**
 * Returns the name of a stream, given a reference such as `jetstream_stream.ORDERS.id` or the provider's id for the
 * stream. If the file does not define the name, the resource's label in the reference is used instead.
 */
function streamOf(id: HclValue | undefined, resources: readonly HclBlock[]): { stream: string; isKnown: boolean } {
  const written = String(id ?? '').replace(/^\$\{([^]*)\}$/, '$1');
  const label = /^jetstream_stream\.([\w-]+)/.exec(written)?.[1];
  if (label === undefined)
    return { stream: written.replace(/^JETSTREAM_STREAM_/, '') || 'STREAM', isKnown: Boolean(plainText(id)) };
  const block = streamResource(label, resources);
  const copies = block === undefined ? [] : copiesOf(block);
  const index = id instanceof Open ? id.steps[1] : undefined;
  const copy = copies.find((own) => copies.length === 1 || keyOfInstance(own) === index);
  const name = copy === undefined ? null : plainText(block?.attributes(copy)['name']);
  return { stream: name ?? label, isKnown: name !== null && /\.(?:id|name)$/.test(written) };
}
