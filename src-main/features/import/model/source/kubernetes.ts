import { fields, items, text, type Fields } from '../imported-design.ts';
import { replacingObjects, type KubernetesObject } from '../merge/same-objects.ts';
import { reason, remark, type Reason, type Remark } from '../remarks/remark.ts';
import { sentenceOf } from '../remarks/sentence.ts';
import { unusedFields } from '../remarks/unused-fields.ts';
import { conform } from '../values/conform.ts';
import { ImportSource } from './source.ts';

/** A Kubernetes resource, possibly from a Helm template that was not rendered. */
export interface Resource {
  apiVersion: string;
  kind: string;
  namespace: string | undefined;
  /** Empty if the name comes from the values of a Helm chart. */
  name: string;
  /** The resource's `spec`, without the fields whose values come from the Helm chart. */
  spec: Fields;
  /** The fields whose values come from the Helm chart, with the template expression of each. */
  open: ReadonlyMap<string, string>;
  line: number | null;
  /** The line of a field of `spec`. */
  lineOf(field: string): number | null;
}

/**
 * Matches a Helm template action, such as `{{ .Values.name }}`, but not a subject transform such as `{{wildcard(1)}}`.
 */
const TEMPLATE =
  /\{\{-?\s*(?:[.$]|(?:if|range|with|end|include|tpl|toYaml|define|template|default|quote|required|printf|toJson)\b|[^{}\n]{1,200}\.(?:Values|Release|Chart)\.)/;
const CONTROL = /^[ \t]*(?:\{\{-?\s*(?:\/\*[^]*?\*\/|[^{}]*)\s*-?\}\}[ \t]*)+$/gm;
const VALUE = /\{\{-?\s*([^{}]*?)\s*-?\}\}/g;
const MARK = /value-(\d+)-of-the-chart/;

/** The remedy to show for a template that was not rendered. */
export const RENDER = sentenceOf(reason('template'));

/**
 * Returns the lines of a Helm template that consist only of control actions, such as `{{ if … }}`. They decide which
 * parts of the file are rendered.
 */
function controlLines(source: ImportSource): { line: number; action: string }[] {
  return [...withoutElse(source.text).text.matchAll(CONTROL)]
    .map(({ 0: action, index }) => ({ line: source.lineAt(index), action: action.trim() }))
    .filter(({ action }) => !/^\{\{-?\s*(?:end\b|\/\*|\$\w+\s*:?=)/.test(action));
}

/** Reports the `{{ else }}` branches of a Helm template, which the import leaves out. */
function elseRemarks(source: ImportSource): Remark[] {
  return withoutElse(source.text).branches.map(({ action, offset }) =>
    remark('template-else', source.lineAt(offset), { action }),
  );
}

/**
 * Blanks out each `{{ else }}` branch up to its `{{ end }}`, if the `{{ else }}` starts a line. Otherwise a key that is
 * in both branches would be a duplicate key, which YAML rejects. Text offsets stay the same.
 */
function withoutElse(whole: string): { text: string; branches: { action: string; offset: number }[] } {
  const branches: { action: string; offset: number }[] = [];
  let [rest, done, depth] = ['', 0, 0];
  let open: { action: string; offset: number; depth: number } | null = null;
  for (const { 0: action, 1: word, index } of whole.matchAll(
    /\{\{-?\s*(if|range|with|define|block|else|end)\b[^{}]*\}\}/g,
  )) {
    if (word === 'else') {
      const beginsLine = whole.slice(whole.lastIndexOf('\n', index) + 1, index).trim() === '';
      if (beginsLine) open ??= { action, offset: index, depth };
      continue;
    }
    if (word === 'end' && open?.depth === depth) {
      branches.push(open);
      rest += whole.slice(done, open.offset) + whole.slice(open.offset, index).replaceAll(/[^\n]/g, ' ');
      [done, open] = [index, null];
    }
    depth += word === 'end' ? -1 : 1;
  }
  return { text: rest + whole.slice(done), branches };
}

/** Returns the title of a resource, such as `Stream orders` or `Stream {{ .Values.name }}`. */
export function titleOf({ kind, name, open }: Resource): string {
  const expression = open.get('metadata.name');
  return name === '' && expression !== undefined ? `${kind} {{ ${expression} }}` : `${kind} ${name}`.trim();
}

/** Whether the source is a Helm template that was not rendered. */
export function isTemplate(source: ImportSource): boolean {
  return TEMPLATE.test(source.text);
}

/**
 * Returns the paths of all fields that the importer reads in a resource, whether at the top level or inside a `List`.
 * `ofSpec` has the fields that it reads under `spec`.
 */
export function resourceFields(ofSpec: readonly string[]): string[] {
  const own = ['apiVersion', 'kind', 'metadata/name', ...ofSpec.map((field) => `spec/${field}`)];
  return [...own, ...own.map((field) => `items[]/${field}`)];
}

/**
 * Returns the Kubernetes resources in a text, with remarks on the values of a wrong type and on what is not read.
 * Returns `null` if no resource's API group matches `groups`, or no resource's kind matches `kinds`.
 *
 * @param used the result of `resourceFields`
 */
export function resourcesIn(
  source: ImportSource,
  groups: RegExp,
  kinds: RegExp,
  used: readonly string[],
): { resources: Resource[]; objects: KubernetesObject[]; misfits: Remark[]; unread: Remark[] } | null {
  if (!source.text.includes('apiVersion') || !groups.test(source.text)) return null;
  const expressions: string[] = [];
  const plain = isTemplate(source) ? withMarks(source, expressions) : source;
  const read = (): Resource[] =>
    plain.documents
      .filter((value) => value !== null)
      .flatMap((value) => {
        const list = items(fields(value)['items']);
        return list.length > 0 ? list : [value];
      })
      .map((value) => resourceOf(value, plain, expressions));
  const found = read();
  if (!found.some(({ apiVersion }) => groups.test(apiVersion)) || !found.some(({ kind }) => kinds.test(kind)))
    return null;
  const misfits = conform(plain, used, { isOpen: (value) => MARK.test(value) });
  const unread = [...templateRemarks(source), ...unusedFields(plain.documents, used, plain.lineOf)];
  const resources = read();
  const objects = resources.filter(({ kind, name }) => kinds.test(kind) && name !== '').map(objectOf);
  return { resources, objects, misfits, unread: [...unread, ...replacingObjects(objects)] };
}

function objectOf({ kind, namespace, name, spec, line }: Resource): KubernetesObject {
  const own = spec['topicName'] ?? spec['durableName'] ?? spec['bucket'] ?? spec['name'] ?? name;
  return {
    id: `${kind} ${namespace ? `${namespace}/` : ''}${name}`,
    creates: JSON.stringify([spec['streamName'], own]),
    line,
  };
}

/** Says that a text is a Helm template, and which branches are left out. Empty for any other text. */
export function templateRemarks(source: ImportSource): Remark[] {
  return isTemplate(source) ? [remark('template', null), ...elseRemarks(source)] : [];
}

/** Reports the control actions of a Helm template, which the import ignores. */
export function assumedControl(source: ImportSource): Remark[] {
  if (!isTemplate(source)) return [];
  return controlLines(source).map(({ line, action }) => remark('template-control', line, { action }));
}

/** Names the fields of a resource's `spec` whose values come from the chart; empty if there are none. */
export function openFields({ open }: Resource): Reason[] {
  const names = [...open.keys()].filter((field) => field !== 'metadata.name');
  return names.length === 0 ? [] : [reason('chart-values', { fields: names })];
}

function resourceOf(value: unknown, source: ImportSource, expressions: readonly string[]): Resource {
  const { apiVersion, kind, metadata, spec } = fields(value);
  const open = new Map<string, string>();
  const known = Object.entries({ ...fields(spec), 'metadata.name': fields(metadata)['name'] }).filter(([key, one]) => {
    const mark = MARK.exec(JSON.stringify(one ?? ''))?.[1];
    if (mark !== undefined) open.set(key, expressions[Number(mark)] ?? '');
    // Kubernetes drops a field without a value.
    return mark === undefined && one !== null;
  });
  const { 'metadata.name': name, ...own } = Object.fromEntries(known);
  return {
    apiVersion: text(apiVersion) ?? '',
    kind: text(kind) ?? 'document',
    name: text(name) ?? '',
    namespace: text(fields(metadata)['namespace']),
    spec: own,
    open,
    line: source.lineOfMap(value, 'kind'),
    lineOf: (field) => source.lineOf(spec, field),
  };
}

/**
 * Turns a Helm template into plain YAML with the same line numbers. A line that holds only `{{ … }}` actions becomes
 * empty. Every other action becomes a numbered marker, and its expression is added to `expressions`.
 */
function withMarks(source: ImportSource, expressions: string[]): ImportSource {
  const plain = withoutElse(source.text)
    .text.replaceAll(CONTROL, (lines) => lines.replaceAll(/[^\n]/g, ''))
    .replaceAll(VALUE, (_, expression: string) => `value-${expressions.push(expression) - 1}-of-the-chart`);
  return new ImportSource(plain, source.name, source.only);
}
