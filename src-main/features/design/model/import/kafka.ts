import type { PlannedSubject } from '../document.ts';
import { Found } from './found.ts';
import { furtherDocuments } from './further-documents.ts';
import { fields, items, text, type Fields, type ImportFormat, type PartialImport } from './imported-design.ts';
import { elseRemarks, isTemplate, RENDER, resourcesIn, titleOf } from './kubernetes.ts';
import { leftOut } from './remark.ts';
import type { ImportSource } from './source.ts';
import { keepOfTopic } from './topic-keep.ts';
import { unusedFields } from './unused-fields.ts';

/**
 * Imports Kafka topics from the resources of a Kubernetes operator (Strimzi, Confluent, Redpanda and others), from a
 * JulieOps descriptor, or from topicctl files.
 */
export const importKafka: ImportFormat = (source) =>
  importResources(source) ?? importJulie(source) ?? importTopicctl(source);

function importResources(source: ImportSource): PartialImport | null {
  const resources = resourcesIn(source, /kafka|confluent|redpanda|aiven/);
  if (!resources?.some((resource) => resource.kind.endsWith('Topic'))) return null;
  const found = new Found();
  for (const resource of resources) {
    const { kind, name, spec, open, line } = resource;
    const expression = ['topicName', 'name', 'metadata.name'].map((item) => open.get(item)).find(Boolean);
    const isOpen = open.has('topicName') || open.has('name');
    const topic = text(spec['topicName']) ?? text(spec['name']) ?? (isOpen ? '' : name);
    if (!kind.endsWith('Topic')) found.leftOut(titleOf(resource), line, 'It is no topic.');
    else if (topic !== '') {
      const { facts, why } = keepOfTopic(fields(spec['config'] ?? spec['configs']));
      found.subject(topic, line, facts, why);
    } else found.leftOut(titleOf(resource), line, `Only the chart has its name: ${expression ?? '(none)'}.`);
  }
  if (isTemplate(source)) found.remarks.push(leftOut(RENDER), ...elseRemarks(source));
  else addUnused(found, source, RESOURCES);
  return found.imported('Kafka topics', source.name);
}

/**
 * Imports a descriptor of JulieOps, a tool that manages Kafka topics. A topic's full name joins these parts: `context`,
 * the descriptor's other top-level values, the project's name, the topic's name and its `dataType`.
 */
function importJulie(source: ImportSource): PartialImport | null {
  const [root] = source.documents.map(fields);
  const projects = items(root?.['projects']).map(fields);
  const isDescriptor = projects.some(
    (project) => 'topics' in project || 'consumers' in project || 'streams' in project,
  );
  if (root === undefined || !isDescriptor) return null;
  const found = new Found();
  const { context, ...others } = root;
  const isPart = (item: unknown): boolean => typeof item === 'number' || text(item) !== undefined;
  const before = [context, ...Object.values(others)].filter(isPart);
  const add = (topic: Fields, path: readonly unknown[], facts: Partial<PlannedSubject>): void => {
    const parts = [...path, topic['name'], topic['dataType']].filter(isPart);
    found.subject(parts.join('.'), source.lineOf(topic, 'name'), facts);
  };
  for (const project of projects)
    for (const topic of items(project['topics']).map(fields))
      add(topic, [...before, project['name']], {
        ...servicesOf('publishers', [...items(project['producers']), ...items(topic['producers'])]),
        ...servicesOf('subscribers', [...items(project['consumers']), ...items(topic['consumers'])]),
      });
  for (const topic of items(root['special_topics']).map(fields)) add(topic, [], {});
  found.remarks.push(...furtherDocuments(source));
  found.remarks.push(leftOut('Jetlab took the declared topics, and not those that only have access rights.'));
  addUnused(found, source, [...DESCRIPTOR, ...Object.keys(others).filter((key) => isPart(others[key]))]);
  return found.imported('JulieOps descriptor', source.name);
}

/** Imports the files of topicctl, each of which defines one topic. */
function importTopicctl(source: ImportSource): PartialImport | null {
  const found = new Found();
  for (const { meta, spec } of source.documents.map(fields))
    if ('partitions' in fields(spec)) found.subject(text(fields(meta)['name']) ?? '', source.lineOf(meta, 'name'));
  if (found.subjects.length === 0) return null;
  addUnused(found, source, ['meta/name']);
  return found.imported('Kafka topics', source.name);
}

const OF_TOPICS = [
  'topicName',
  'name',
  ...['config', 'configs'].flatMap((item) => [`${item}/retention.ms`, `${item}/cleanup.policy`]),
];
const RESOURCES = ['apiVersion', 'kind', 'metadata/name', ...OF_TOPICS.map((topic) => `spec/${topic}`)];
const SERVICES = ['producers/principal', 'consumers/principal'];
const DESCRIPTOR = [
  'context',
  'projects/name',
  'special_topics/name',
  'special_topics/dataType',
  ...['topics/name', 'topics/dataType', ...SERVICES, ...SERVICES.map((service) => `topics/${service}`)].map(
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
