import { Found } from './found.ts';
import { furtherDocuments } from './further-documents.ts';
import { fields, items, text, type Fields, type ImportFormat } from './imported-design.ts';
import { elseRemarks, isTemplate, RENDER, resourcesIn } from './kubernetes.ts';
import { addBindings, mayBeSameHost } from './rabbitmq-bindings.ts';
import { assumed, leftOut } from './remark.ts';
import type { ImportSource } from './source.ts';
import { unusedFields } from './unused-fields.ts';

interface Topology {
  exchanges: Fields[];
  queues: Fields[];
  bindings: Fields[];
  /** Whether it is made of the resources of the operator, and so of all documents of the file. */
  isOfResources?: boolean;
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
    line: source.lineOf(binding, 'routing_key') ?? source.lineOf(binding, 'source'),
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
    found.leftOut(`${kind} ${name}${place}`, source.lineOf(item, 'name'), 'It has no binding.');
  };
  for (const queue of queues) {
    const name = text(queue['name']) ?? '';
    // If the file has no bindings at all, publishers send directly to the queues, so each queue's name is a subject.
    if (bindings.length === 0) found.subject(name, source.lineOf(queue, 'name'), { subscribers: [name] });
    else leaveOutIfUnbound('queue', queue);
  }
  for (const exchange of exchanges) leaveOutIfUnbound('exchange', exchange);
  if (hosts.size > 1)
    found.remarks.push(
      assumed(`The virtual hosts ${[...hosts].join(', ')} are one design now, but RabbitMQ keeps them apart.`),
    );
  if (!topology.isOfResources) found.remarks.push(...furtherDocuments(source));
  if (isTemplate(source)) found.remarks.push(leftOut(RENDER), ...elseRemarks(source));
  found.remarks.push(...unusedFields(source.documents, USED, source.lineOf));
  return found.imported('RabbitMQ definitions', source.name);
};

const OF_BINDINGS = ['source', 'destination', 'routing_key', 'destination_type', 'vhost'];
const OF_RESOURCES = ['name', 'type', 'source', 'destination', 'routingKey', 'destinationType'];
/** The fields that this importer reads, in definitions and in Kubernetes resources. */
const USED = [
  ...OF_BINDINGS.flatMap((binding) => [binding, `bindings/${binding}`]),
  'exchanges/name',
  'exchanges/type',
  'exchanges/vhost',
  'queues/name',
  'queues/vhost',
  'apiVersion',
  'kind',
  'metadata/name',
  ...OF_RESOURCES.map((resource) => `spec/${resource}`),
];

function topologyIn(source: ImportSource): Topology | null {
  const resources = resourcesIn(source, /rabbitmq\.com\//);
  if (resources !== null) {
    const of = (kind: string): Fields[] =>
      resources
        .filter((resource) => resource.kind === kind)
        .map(({ name, spec }) => ({
          name,
          vhost: '/',
          ...spec,
          routing_key: spec['routingKey'],
          destination_type: spec['destinationType'],
        }));
    const topology = { exchanges: of('Exchange'), queues: of('Queue'), bindings: of('Binding'), isOfResources: true };
    return topology.exchanges.length + topology.queues.length + topology.bindings.length === 0 ? null : topology;
  }
  const [root] = source.documents;
  const list = Array.isArray(root) ? { bindings: root as unknown[] } : fields(root);
  const bindings = items(list['bindings']).map(fields);
  const queues = items(fields(root)['queues']).map(fields);
  const exchanges = items(fields(root)['exchanges']).map(fields);
  const isBindings = bindings.some(
    (binding) => 'destination' in binding && ('routing_key' in binding || 'source' in binding),
  );
  const isRest = [...queues, ...exchanges].some(
    (fields) => 'durable' in fields || 'vhost' in fields || 'auto_delete' in fields,
  );
  return isBindings || isRest ? { exchanges, queues, bindings } : null;
}
