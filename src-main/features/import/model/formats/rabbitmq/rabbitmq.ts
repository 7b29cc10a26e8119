import { Found } from '../../found.ts';
import { fields, items, text, type Fields, type ImportFormat } from '../../imported-design.ts';
import { placed, reason, remark, type Remark } from '../../remarks/remark.ts';
import { unusedFields } from '../../remarks/unused-fields.ts';
import { furtherDocuments } from '../../source/further-documents.ts';
import {
  assumedControl,
  openFields,
  resourceFields,
  resourcesIn,
  templateRemarks,
  titleOf,
  type Resource,
} from '../../source/kubernetes.ts';
import type { ImportSource } from '../../source/source.ts';
import { conform } from '../../values/conform.ts';
import { addBindings, mayBeSameHost } from './rabbitmq-bindings.ts';

interface Topology {
  exchanges: Fields[];
  queues: Fields[];
  bindings: Fields[];
  /** The line of each item that comes from a resource of the Kubernetes operator. */
  lines?: ReadonlyMap<Fields, number | null>;
  /** What is left out before the exchanges, queues and bindings are read. */
  remarks: Remark[];
}

/**
 * Imports the exchanges, queues and bindings of RabbitMQ, as its management page exports them, or as resources of its
 * Kubernetes operator. Each binding key becomes a subject, and the binding's queue a subscriber.
 */
export const importRabbitMq: ImportFormat = (source) => {
  const topology = topologyIn(source);
  if (topology === null) return null;
  const { exchanges, queues, bindings } = topology;
  const found = new Found();
  found.remarks.push(...topology.remarks);
  const lineOf = (item: Fields, key: string): number | null => topology.lines?.get(item) ?? source.lineOf(item, key);
  const declared = exchanges.map(({ vhost, name, type }) => ({
    vhost: text(vhost),
    name: text(name),
    type: text(type),
  }));
  const read = bindings.map((binding) => ({
    vhost: text(binding['vhost']),
    exchange: text(binding['source']) ?? '',
    key: String(binding['routing_key'] ?? ''),
    destination: text(binding['destination']) ?? '',
    isToExchange: binding['destination_type'] === 'exchange',
    line: lineOf(binding, 'routing_key') ?? lineOf(binding, 'source'),
  }));
  addBindings(found, read, declared);
  const hosts = new Set([...bindings, ...queues].flatMap((fields) => text(fields['vhost']) ?? []));
  const bySource = Map.groupBy(read, ({ exchange }) => exchange);
  const byDestination = Map.groupBy(read, ({ destination }) => destination);
  const leaveOutIfUnbound = (kind: 'queue' | 'exchange', item: Fields): void => {
    const [name, vhost] = [text(item['name']) ?? '', text(item['vhost'])];
    const to = (byDestination.get(name) ?? []).filter(({ isToExchange }) => isToExchange === (kind === 'exchange'));
    const named = kind === 'exchange' ? [...to, ...(bySource.get(name) ?? [])] : to;
    if (named.some((binding) => mayBeSameHost(binding.vhost, vhost))) return;
    const place = named.length > 0 ? ` in ${vhost}` : '';
    found.leftOut(`${kind} ${name}${place}`.trim(), lineOf(item, 'name'), reason('rabbit-unbound'));
  };
  for (const queue of queues) {
    const name = text(queue['name']) ?? '';
    // If the file has no bindings at all, publishers send directly to the queues, so each queue's name is a subject.
    if (bindings.length === 0) found.subject(name, lineOf(queue, 'name'), { subscribers: [name] });
    else leaveOutIfUnbound('queue', queue);
  }
  if (bindings.length === 0 && queues[0]) found.remarks.push(remark('rabbit-no-bindings', lineOf(queues[0], 'name')));
  for (const exchange of exchanges) leaveOutIfUnbound('exchange', exchange);
  if (hosts.size > 1) found.remarks.push(remark('rabbit-hosts', null, { hosts: [...hosts] }));
  return found.imported('RabbitMQ definitions', source.name);
};

const OF_BINDINGS = ['source', 'destination', 'routing_key', 'destination_type:queue|exchange', 'vhost'];
/** The fields that this importer reads from a RabbitMQ definitions export. */
const OF_DEFINITIONS = [
  ...OF_BINDINGS.map((binding) => `bindings[]/${binding}`),
  ...['name', 'type', 'vhost'].map((field) => `exchanges[]/${field}`),
  ...['name', 'vhost'].map((field) => `queues[]/${field}`),
];
const OF_RESOURCES = resourceFields([
  'name',
  'type',
  'source',
  'destination',
  'routingKey',
  'destinationType:queue|exchange',
  'vhost',
]);
const KINDS = /^(?:Exchange|Queue|Binding)$/;

/** Whether the key of a binding comes from a Helm chart. The binding would look like one without a key. */
const isKeyOpen = ({ open }: Resource): boolean => open.has('routingKey');

function topologyIn(source: ImportSource): Topology | null {
  const inFile = resourcesIn(source, /rabbitmq\.com\//, KINDS, OF_RESOURCES);
  if (inFile !== null) {
    const { resources, misfits, unread } = inFile;
    const lines = new Map<Fields, number | null>();
    const of = (kind: string): Fields[] =>
      resources
        .filter((resource) => resource.kind === kind && !isKeyOpen(resource))
        .map(({ name, spec, line }) => {
          const item = {
            name,
            vhost: '/',
            ...spec,
            routing_key: spec['routingKey'],
            destination_type: spec['destinationType'],
          };
          lines.set(item, line);
          return item;
        });
    const others = resources
      .filter(({ kind }) => !KINDS.test(kind))
      .map((resource) => remark('rabbit-other-kind', resource.line, { title: titleOf(resource) }));
    const ofChart = resources.flatMap((resource) =>
      isKeyOpen(resource)
        ? remark('rabbit-key-in-chart', resource.line, { title: titleOf(resource), fields: [...resource.open.keys()] })
        : openFields(resource).map((why) => placed(why, resource.line)),
    );
    const remarks = [...misfits, ...others, ...ofChart, ...unread, ...assumedControl(source)];
    return { exchanges: of('Exchange'), queues: of('Queue'), bindings: of('Binding'), lines, remarks };
  }
  const [root] = source.documents;
  const listOf = (key: string): Fields[] =>
    items(Array.isArray(root) && key === 'bindings' ? root : fields(root)[key]).map(fields);
  const isBindings = listOf('bindings').some(
    (binding) => 'destination' in binding && ('routing_key' in binding || 'source' in binding),
  );
  const isRest = [...listOf('queues'), ...listOf('exchanges')].some(
    (item) => 'durable' in item || 'vhost' in item || 'auto_delete' in item,
  );
  if (!isBindings && !isRest) return null;
  const used = Array.isArray(root) ? OF_BINDINGS : OF_DEFINITIONS;
  const remarks = [
    ...conform(source, used, { documents: [root] }),
    ...furtherDocuments(source),
    ...templateRemarks(source),
    ...unusedFields(source.documents, used, source.lineOf),
  ];
  return { exchanges: listOf('exchanges'), queues: listOf('queues'), bindings: listOf('bindings'), remarks };
}
