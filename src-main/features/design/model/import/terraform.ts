import { readTerraform, type ToolConfig } from '#features/codegen/model/config/read-tool.ts';
import type { PlannedConsumer, PlannedStream } from '../document.ts';
import { kvStream } from './buckets.ts';
import { importCommands } from './commands.ts';
import { Found } from './found.ts';
import { fitsText, Open, type HclObject, type HclValue } from './hcl-values.ts';
import { instancesOf, keyOfInstance, readHcl, type HclBlock } from './hcl.ts';
import { withoutIgnored } from './ignored-by-tools.ts';
import { fields, text, type ImportFormat } from './imported-design.ts';
import { addBindings, type Binding, type Exchange } from './rabbitmq-bindings.ts';
import { assumed, assumedWildcard, leftOut } from './remark.ts';
import { ToolDefaults } from './tool-defaults.ts';
import { keepOfTopic, otherSettings } from './topic-keep.ts';
import { withoutDefaults } from './without-defaults.ts';

const RESOURCE = /^\s*(?:resource|module|variable|locals|provider|data)\b[^\n={]*\{/m;
/** The types of resources that this importer reads. */
const OF_DESIGNS = /^(?:jetstream_(?:stream|consumer|kv_bucket)|rabbitmq_binding)$|_topic$/;
const NAME_FIELDS: Readonly<Record<string, string>> = {
  jetstream_stream: 'name',
  jetstream_consumer: 'durable_name',
  jetstream_kv_bucket: 'name',
};
const MODULE =
  'Jetlab does not follow the call of a module. If its files are in the folder, the design has once what needs none of its arguments.';
const MAX_NAMED = 25;
const UNREADABLE =
  'Jetlab cannot read this line or the one before. It leaves out that block, and what follows can be missing.';
/** The attributes of topics that this importer reads. */
const OF_TOPICS = new Set(['topic_name', 'name', 'topic_id', 'config', 'for_each', 'count']);
/**
 * The maximum number of instances that `count` or `for_each` may create of one resource. A higher number is assumed to
 * be a mistake, and the further instances are not imported.
 */
const MAX_COPIES = 1_000;

/**
 * Imports from Terraform: streams, consumers and buckets of the JetStream provider, and topics and bindings of the
 * providers for Kafka, RabbitMQ and others. Values that the files do not define, such as variables without a default,
 * stay unresolved.
 */
export const importTerraform: ImportFormat = (source) => {
  if (!RESOURCE.test(source.text) || /^\s*[{[]/.test(source.text)) return null;
  const defaults = new Map<Pick<HclBlock, 'labels' | 'offset'>, HclValue>();
  const { blocks, errorAt } = readHcl(
    source.text,
    (variable, value) => defaults.set(variable, value),
    source.around.setVariables,
  );
  const resources = blocks.filter((block) => block.type === 'resource' && block.labels.length === 2);
  const found = new Found();
  if (errorAt !== null) found.remarks.push(assumed(UNREADABLE, source.lineAt(errorAt)));
  const others = new Set<string>();
  const ofTool = new ToolDefaults('the Terraform provider');
  const streams: PlannedStream[] = [];
  const consumers: PlannedConsumer[] = [];
  const bindings: Binding[] = [];
  for (const block of resources) {
    const [type = '', label = ''] = block.labels;
    const line = source.lineAt(block.offset);
    if (!OF_DESIGNS.test(type)) {
      found.leftOut(
        `${type} ${label}`,
        line,
        type.startsWith('jetstream_') ? 'Jetlab does not read this type.' : 'A design has nothing like it.',
      );
      continue;
    }
    if (block.isBroken) {
      found.leftOut(`${type} ${label}`, line, 'Jetlab cannot read all of it.');
      continue;
    }
    const known = found.lines.length;
    if ('provider' in block.attributes())
      found.remarks.push(leftOut(`${label} names its own provider. A design has one account and one domain.`, line));
    const copies = copiesOf(block);
    if (copies.length === MAX_COPIES && copiesOf(block, MAX_COPIES + 1).length > MAX_COPIES)
      found.remarks.push(leftOut(`${label} has more than ${MAX_COPIES} instances. Jetlab left out the rest.`, line));
    if (copies.length === 0) found.leftOut(`${type} ${label}`, line, 'Its count or for_each gives no copy.');
    for (const own of copies) {
      const values = block.attributes(own);
      const put = (is: 'stream' | 'consumer', became: string, problems: readonly string[]): void => {
        const why = problems.length === 0 ? '' : `Left out: ${problems.join(', ')}.`;
        found.lines.push({ part: '', line, found: `${type} ${label}`, is, became, why });
      };
      const nameField = NAME_FIELDS[type];
      const openName = nameField === undefined ? [] : openIn(values[nameField] ?? null);
      if (openName.length > 0) {
        const why = `Jetlab cannot work out its ${nameField}, which depends on ${openName.join(' and ')}.`;
        found.leftOut(`${type} ${label}`, line, why);
        continue;
      }
      const readConfig = (kind: 'stream' | 'consumer') => {
        const read = configOf(kind, block, own, (subject, written) =>
          found.remarks.push(assumedWildcard(subject, written, line)),
        );
        const config = withoutDefaults(kind, read.config);
        ofTool.add(config, read.defaults, line);
        return { config, problems: read.problems };
      };
      if (type === 'jetstream_stream') {
        const { config, problems } = readConfig('stream');
        const name = plainText(values['name']) ?? label;
        if (plainText(values['name']) === null) problems.push('a name, which is not in the file');
        streams.push({ ...config, name });
        put('stream', name, problems);
      } else if (type === 'jetstream_consumer') {
        const { stream, isKnown } = streamOf(values['stream_id'], resources);
        const isOwn = resources.some(({ labels }) => labels[0] === 'jetstream_stream' && labels[1] === stream);
        if (!isKnown && (isOwn || !/^[\w-]+$/.test(stream))) {
          found.leftOut(`${type} ${label}`, line, 'Jetlab cannot work out the name of its stream.');
          continue;
        }
        const { config, problems } = readConfig('consumer');
        if (!isKnown)
          found.remarks.push(
            assumed(`The file does not name the stream of ${label}. Jetlab calls it ${stream}.`, line),
          );
        const name = plainText(values['durable_name']) ?? label;
        if (plainText(values['durable_name']) === null) problems.push('a durable_name, which is not in the file');
        consumers.push({ ...config, stream, durable_name: name });
        put('consumer', `${stream}/${name}`, problems);
      } else if (type === 'jetstream_kv_bucket') {
        // Accept a string of digits too, because Terraform converts such a string to a number.
        const number = (field: string): number | undefined =>
          /^-?\d+$/.test(String(values[field])) ? Number(values[field]) : undefined;
        const stream = kvStream(plainText(values['name']) ?? label, {
          description: plainText(values['description']) ?? undefined,
          history: number('history'),
          ttl: (number('ttl') ?? 0) * 1e9,
          maxValueSize: number('max_value_size'),
          maxBytes: number('max_bucket_size'),
          storage: values['storage'] === 'memory' ? 'memory' : 'file',
          replicas: number('replicas'),
        });
        streams.push(stream);
        const lost = Object.entries(values).filter(([key, value]) =>
          NUMBERS_OF_BUCKETS.has(key)
            ? value !== null && number(key) === undefined
            : !OF_BUCKETS.has(key) ||
              openIn(value).length > 0 ||
              (key === 'storage' && !/^(?:file|memory|null)$/.test(String(value))),
        );
        put('stream', stream.name, [...lost.map(([key]) => key), ...block.blocks.map((inner) => inner.type)]);
      } else if (type.endsWith('_topic')) {
        const name = values['topic_name'] ?? values['name'] ?? values['topic_id'];
        const config = values['config'] instanceof Open ? {} : fields(values['config']);
        const { facts, why } = keepOfTopic(config);
        if (fitsText(name)) found.subject(String(name), line, facts, why);
        else found.leftOut(`${type} ${label}`, line, 'It has no name.');
        for (const open of openIn(name ?? null))
          found.remarks.push(
            assumed(`Jetlab cannot work out what ${open} is. The subject has a placeholder for it.`, line),
          );
        if (values['config'] instanceof Open) others.add(`config of ${type} ${label}`);
        for (const key of [...otherSettings(config), ...block.blocks.map((inner) => inner.type)])
          others.add(`${key} of ${type}`);
        for (const key of Object.keys(values)) if (!OF_TOPICS.has(key)) others.add(`${key} of ${type}`);
      } else {
        const [exchange = '', key = '', destination = ''] = NAMES_OF_BINDINGS.map(
          (name) => plainText(values[name]) ?? '',
        );
        const open = NAMES_OF_BINDINGS.filter((name) => openIn(values[name] ?? null).length > 0);
        if (open.includes('routing_key')) {
          found.leftOut(`${type} ${label}`, line, 'Jetlab cannot work out what its routing_key is.');
          continue;
        }
        const isToExchange = values['destination_type'] === 'exchange';
        bindings.push({ vhost: text(values['vhost']), exchange, key, destination, isToExchange, line });
        for (const name of open)
          found.remarks.push(leftOut(`Jetlab cannot work out what the ${name} of ${label} is.`, line));
        for (const name of Object.keys(values)) if (!OF_BINDINGS.has(name)) others.add(`${name} of ${type}`);
      }
    }
    const { for_each: each, count } = block.attributes();
    const isOpen =
      each instanceof Open || typeof each === 'string' || (count !== undefined && !/^\d+$/.test(String(count)));
    if (isOpen && found.lines[known]?.is !== 'left out')
      found.remarks.push(assumed(`Jetlab cannot work out how many of ${label} there are. The design has one.`, line));
  }
  const modules = blocks.filter(({ type }) => type === 'module');
  for (const { labels, offset } of modules) found.leftOut(`module ${labels.join(' ')}`, source.lineAt(offset), MODULE);
  addBindings(found, bindings, exchangesIn(resources));
  if (streams.length + consumers.length + found.subjects.length === 0) {
    const commands = importCommands(source);
    const hasOwn = modules.length > 0 || resources.some(({ labels }) => OF_DESIGNS.test(labels[0] ?? ''));
    if (commands !== null || !hasOwn) return commands;
  }
  for (const { type, labels } of blocks)
    if (!/^(?:resource|module|variable|locals|terraform)$/.test(type)) others.add([type, ...labels].join(' '));
  // Report each default that the import used, because the user of Terraform can override any variable.
  for (const [{ labels, offset }, value] of defaults) {
    const shown = typeof value === 'object' ? '' : `, ${JSON.stringify(value)}`;
    found.remarks.push(assumed(`var.${labels[0]} has its default${shown}.`, source.lineAt(offset)));
  }
  found.remarks.push(...ofTool.remarks());
  const more = others.size > MAX_NAMED ? ` and ${others.size - MAX_NAMED} more` : '';
  if (others.size > 0)
    found.remarks.push(leftOut(`Jetlab left out ${[...others].slice(0, MAX_NAMED).join(', ')}${more}.`));
  return found.withConfigs('Terraform', source.name, streams, consumers);
};

const NUMBERS_OF_BUCKETS = new Set(['history', 'ttl', 'max_value_size', 'max_bucket_size', 'replicas']);
const OF_BUCKETS = new Set(['name', 'description', 'storage', 'count', 'for_each']);
const NAMES_OF_BINDINGS = ['source', 'routing_key', 'destination'];
const OF_BINDINGS = new Set([...NAMES_OF_BINDINGS, 'destination_type', 'count', 'for_each']);

/** The exchanges of RabbitMQ. The provider puts one without a `vhost` in `/`. */
function exchangesIn(resources: readonly HclBlock[]): Exchange[] {
  return resources
    .filter(({ labels }) => labels[0] === 'rabbitmq_exchange')
    .flatMap((block) => {
      const settings = block.blocks.find(({ type }) => type === 'settings');
      return copiesOf(block).map((own) => {
        const { vhost = '/', name } = block.attributes(own);
        return { vhost: text(vhost), name: text(name), type: text(settings?.attributes(own)['type']) };
      });
    });
}

function copiesOf(block: HclBlock, max = MAX_COPIES): HclObject[] {
  return instancesOf(block.attributes(), max);
}

type OnWildcard = (subject: string, written: string) => void;

/**
 * Converts a resource to a stream or consumer configuration. An unresolved value becomes a wildcard in a subject, stays
 * as text in a name, and is otherwise left out and listed in `problems`.
 */
function configOf(kind: 'stream' | 'consumer', block: HclBlock, own: HclObject, onWildcard: OnWildcard): ToolConfig {
  const { count: _count, for_each: _each, provider: _provider, depends_on: _after, ...given } = block.attributes(own);
  const inner = Map.groupBy(
    block.blocks.filter((block) => block.type !== 'lifecycle' && block.type !== 'timeouts'),
    (block) => block.type,
  );
  const all = {
    ...given,
    ...Object.fromEntries([...inner].map(([type, of]) => [type, of.map((one) => valuesOf(one, own))])),
  };
  const open: string[] = [];
  const known = Object.entries(all).flatMap(([field, value]): [string, unknown][] => {
    if (field === 'stream_id' || field === 'name' || field === 'durable_name') return [[field, String(value)]];
    const expressions = openIn(value);
    if (expressions.length === 0) return [[field, value]];
    const isSubject = /^(?:subjects|filter_subjects?)$/.test(field);
    open.push(
      isSubject ? `the value of ${expressions.join(' and ')} in ${field}` : `${field} (${expressions.join(', ')})`,
    );
    const isOpenList = field !== 'filter_subject' && !Array.isArray(value);
    return isSubject && !isOpenList ? [[field, withoutOpen(value, onWildcard)]] : [];
  });
  const read = readTerraform(kind, Object.fromEntries(known));
  const problems = [...read.problems, ...open];
  // What the provider ignores can depend on a value that is left out.
  const isCertain = !open.some((problem) =>
    /^(?:delivery_subject|placement_cluster|mirror|republish_source) /.test(problem),
  );
  return { ...read, config: isCertain ? withoutIgnored('the provider', read.config, problems) : read.config, problems };
}

function valuesOf(block: HclBlock, own: HclObject): HclObject {
  const inner = Map.groupBy(block.blocks, (block) => block.type);
  return {
    ...block.attributes(own),
    ...Object.fromEntries([...inner].map(([type, of]) => [type, of.map((one) => valuesOf(one, own))])),
  };
}

/** The unresolved expressions in a value, also those inside its texts, lists and blocks. */
function openIn(value: HclValue): string[] {
  if (value instanceof Open) return [value.expression];
  if (typeof value === 'string') return Array.from(value.matchAll(/\$\{([^}]*)\}/g), ([, inner = '']) => inner);
  return value !== null && typeof value === 'object' ? [...new Set(Object.values(value).flatMap(openIn))] : [];
}

/** Replaces each unresolved token of a subject with a wildcard. */
function withoutOpen(value: HclValue, onWildcard: OnWildcard): HclValue {
  if (Array.isArray(value)) return value.map((item) => withoutOpen(item, onWildcard));
  const widened = String(value).replaceAll(/[^.]*\$\{[^}]*\}[^.]*/g, '*');
  if (widened !== String(value)) onWildcard(widened, String(value));
  return widened;
}

/** Returns the value if it is a fully resolved string, or a number, which Terraform converts; otherwise `null`. */
function plainText(value: HclValue | undefined): string | null {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && !value.includes('${') ? value : null;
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
  const block = resources.find((resource) => resource.labels[0] === 'jetstream_stream' && resource.labels[1] === label);
  const copies = block === undefined ? [] : copiesOf(block);
  const index = id instanceof Open ? id.steps[1] : undefined;
  const copy = copies.find((own) => copies.length === 1 || keyOfInstance(own) === index);
  const name = copy === undefined ? null : plainText(block?.attributes(copy)['name']);
  return { stream: name ?? label, isKnown: name !== null };
}
