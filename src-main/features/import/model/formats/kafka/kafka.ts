import type { PlannedSubject } from '#features/design/model/document.ts';
import { Found } from '../../found.ts';
import { fields, items, text, type Fields, type ImportFormat, type PartialImport } from '../../imported-design.ts';
import { placed, reason, remark, type Reason, type Remark } from '../../remarks/remark.ts';
import { unusedFields } from '../../remarks/unused-fields.ts';
import { furtherDocuments } from '../../source/further-documents.ts';
import {
  assumedControl,
  openFields,
  resourceFields,
  resourcesIn,
  titleOf,
  type Resource,
} from '../../source/kubernetes.ts';
import type { ImportSource } from '../../source/source.ts';
import { conform } from '../../values/conform.ts';
import { assumedPlaceholders, doubtOfTopic } from '../../values/plain-names.ts';
import { keepOfTopic } from '../../values/topic-keep.ts';

/**
 * Imports Kafka topics from the resources of a Kubernetes operator (Strimzi, Confluent, Redpanda and others), from a
 * JulieOps descriptor, or from topicctl files.
 */
export const importKafka: ImportFormat = (source) =>
  importResources(source) ?? importJulie(source) ?? importTopicctl(source);

function importResources(source: ImportSource): PartialImport | null {
  const inFile = resourcesIn(source, GROUPS, /Topic$/, RESOURCES);
  if (inFile === null) return null;
  const found = new Found();
  found.remarks.push(...inFile.misfits);
  for (const resource of inFile.resources) {
    const { kind, name, spec, open, line } = resource;
    const expression = ['topicName', 'name', 'metadata.name'].map((item) => open.get(item)).find(Boolean);
    const isOpen = open.has('topicName') || open.has('name');
    const topic = text(spec['topicName']) ?? text(spec['name']) ?? (isOpen ? '' : name);
    if (!kind.endsWith('Topic')) found.leftOut(titleOf(resource), line, reason('kafka-other-resource'));
    else if (topic !== '') {
      const { facts, why } = keepOfTopic(fields(spec['config'] ?? spec['configs']));
      addTopic(found, topic, line, facts, why);
      found.remarks.push(...openFields(resource).map((one) => placed(one, line)), ...doubtsOfResource(resource));
      for (const [field, first] of OTHER_NAMES)
        if (spec[first] && spec[field] && JSON.stringify(spec[first]) !== JSON.stringify(spec[field]))
          found.remarks.push(remark('kafka-second-field', resource.lineOf(field), { first, field }));
    } else if (expression === undefined) found.leftOut(titleOf(resource), line, reason('kafka-nameless-topic'));
    else found.leftOut(titleOf(resource), line, reason('kafka-name-in-chart', { expression }));
  }
  found.remarks.push(...inFile.unread, ...(found.subjects.length > 0 ? assumedControl(source) : []));
  return { ...found.imported('Kafka topics', source.name), objects: inFile.objects };
}

/**
 * Imports a descriptor of JulieOps, a tool that manages Kafka topics. A topic's full name joins these parts: `context`,
 * the descriptor's other top-level values, the project's name, the topic's name and its `dataType`.
 */
function importJulie(source: ImportSource): PartialImport | null {
  const [root] = source.documents.map(fields);
  const isDescriptor = items(root?.['projects'])
    .map(fields)
    .some((project) => 'topics' in project || 'consumers' in project || 'streams' in project);
  if (root === undefined || !isDescriptor) return null;
  const found = new Found();
  const used = [
    ...DESCRIPTOR,
    ...Object.keys(root).filter((key) => typeof root[key] !== 'object' && key !== 'special_topics'),
  ];
  found.remarks.push(...conform(source, used, { documents: [root] }));
  const { context, ...others } = root;
  const isPart = (item: unknown): boolean => text(item) !== undefined;
  const before = [context, ...Object.values(others)].filter(isPart);
  const add = (topic: Fields, path: readonly unknown[], facts: Partial<PlannedSubject>): void => {
    const parts = [...path, topic['name'], topic['dataType']].filter(isPart);
    const line = source.lineOf(topic, 'name') ?? source.lineOfMap(topic);
    const kept = keepOfTopic(fields(topic['config']));
    if (isPart(topic['name'])) addTopic(found, parts.join('.'), line, { ...facts, ...kept.facts }, kept.why);
    else found.leftOut('topic', line, reason('kafka-nameless-topic'));
  };
  for (const project of items(root['projects']).map(fields))
    for (const topic of items(project['topics']).map(fields))
      add(topic, [...before, project['name']], {
        ...servicesOf('publishers', [...items(project['producers']), ...items(topic['producers'])]),
        ...servicesOf('subscribers', [...items(project['consumers']), ...items(topic['consumers'])]),
      });
  for (const topic of items(root['special_topics']).map(fields)) add(topic, [], {});
  found.remarks.push(...furtherDocuments(source), ...doubtsOfDescriptor(root, source));
  if (items(root['projects']).some((project) => WITH_RIGHTS.some((key) => key in fields(project))))
    found.remarks.push(remark('julie-access-rights', null));
  addUnused(found, source, used);
  return found.imported('JulieOps descriptor', source.name);
}

/** Imports the files of topicctl, each of which defines one topic. */
function importTopicctl(source: ImportSource): PartialImport | null {
  const found = new Found();
  const isTopic = ({ meta, spec }: Fields): boolean => 'partitions' in fields(spec) && 'name' in fields(meta);
  if (!source.documents.map(fields).some(isTopic)) return null;
  found.remarks.push(...conform(source, ['meta/name']));
  for (const document of source.documents.map(fields)) {
    const [name, line] = [text(fields(document['meta'])['name']), source.lineOf(document['meta'], 'name')];
    if (name === undefined) continue;
    if (isTopic(document)) addTopic(found, name, line);
    else found.leftOut(name, line, reason('topicctl-no-partitions'));
  }
  addUnused(found, source, ['meta/name']);
  return found.imported('Kafka topics', source.name);
}

const KEEP = ['retention.ms', 'cleanup.policy[]?'];
const OF_TOPICS = [
  'topicName',
  'name',
  ...['config', 'configs'].flatMap((item) => KEEP.map((setting) => `${item}/${setting}`)),
];
const RESOURCES = resourceFields(OF_TOPICS);
/** The fields of a JulieOps project that give rights to topics which it need not declare. */
const WITH_RIGHTS = ['streams', 'connectors', 'ksql'];
const SERVICES = ['producers[]/principal', 'consumers[]/principal'];
const DESCRIPTOR = [
  'context',
  'projects[]/name',
  'special_topics[]/name',
  'special_topics/dataType',
  ...['special_topics', 'projects/topics'].flatMap((list) => KEEP.map((item) => `${list}/config/${item}`)),
  ...['topics[]/name', 'topics/dataType', ...SERVICES, ...SERVICES.map((service) => `topics/${service}`)].map(
    (item) => `projects/${item}`,
  ),
];

function addUnused(found: Found, source: ImportSource, used: readonly string[]): void {
  found.remarks.push(...unusedFields(source.documents, used, source.lineOf));
}

function servicesOf(list: 'publishers' | 'subscribers', principals: readonly unknown[]): Partial<PlannedSubject> {
  const names = principals.flatMap((principal) => text(fields(principal)['principal'])?.replace(/^User:/, '') ?? []);
  return names.length === 0 ? {} : { [list]: [...new Set(names)] };
}

/** Reports the fields of a JulieOps descriptor that may be no part of its names, and services without a topic. */
function doubtsOfDescriptor(root: Fields, { lineOf }: ImportSource): Remark[] {
  const keys = Object.keys(root);
  const late = keys.slice(keys.indexOf('projects')).filter((key) => key !== 'context' && text(root[key]) !== undefined);
  const empty = items(root['projects']).filter((project) => items(fields(project)['topics']).length === 0);
  return [
    ...late.map((key) => remark('julie-late-key', lineOf(root, key), { key })),
    ...empty.map((project) => remark('julie-empty-project', lineOf(project, 'name'))),
  ];
}

function addTopic(
  found: Found,
  name: string,
  line: number | null,
  facts: Partial<PlannedSubject> = {},
  why: readonly Reason[] = [],
): void {
  found.subject(name, line, facts, why);
  found.remarks.push(...assumedPlaceholders(name, line), ...doubtOfTopic(name, line));
}

const GROUPS = /kafka|confluent|redpanda|aiven/;
/** The fields of other operators, each with its name in Strimzi. */
const OTHER_NAMES = Object.entries({ name: 'topicName', configs: 'config' });

/** Reports a topic of another broker, and the fields of other operators in a topic of Strimzi. */
function doubtsOfResource(resource: Resource): Remark[] {
  const { apiVersion, spec, line, lineOf } = resource;
  if (!GROUPS.test(apiVersion)) return [remark('kafka-other-broker', line, { resource: titleOf(resource) })];
  return OTHER_NAMES.filter(([field, own]) => apiVersion.includes('strimzi') && field in spec && !(own in spec)).map(
    ([field, own]) => remark('not-of-strimzi', lineOf(field), { field, own }),
  );
}
