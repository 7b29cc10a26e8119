import { formatBytes } from '#basics/text/bytes.ts';
import { markdownCell as text, markdownCode as code, markdownParagraphs } from '#basics/text/markdown.ts';
import { valueText } from '../compare/value-text.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  subscriberName,
  subscriberQueue,
  type Design,
  type Placeholder,
  type PlannedStream,
} from '../document.ts';
import { withFlows } from '../flow/with-flows.ts';
import { Coverage } from '../match/coverage.ts';
import { REPLIES, UNRESTRICTED } from './unrestricted.ts';

/** The columns of a table of subjects. */
export const SUBJECT_TITLES = [
  'Subject',
  'Purpose',
  'Kind',
  'Durability',
  'Retention',
  'Stored in',
  'Rate',
  'Size',
  'Owner',
  'Publishers',
  'Subscribers',
];

/** The design as a readable page: subjects by their first token, then streams, consumers, mappings, roles. */
export function markdown(design: Design): string {
  const coverage = new Coverage(design);
  const out = [`# ${text(design.name)}`, ''];
  if (design.description !== undefined) out.push(markdownParagraphs(design.description), '');
  const groups = Map.groupBy(withFlows(design).subjects, (subject) => subject.subject.split('.')[0] ?? '');
  for (const [first, subjects] of groups) {
    out.push(`## ${text(first)}`, '');
    table(
      out,
      SUBJECT_TITLES,
      subjects.map((subject) => [
        code(subject.subject),
        ...[
          subject.purpose ?? '',
          subject.kind ?? '',
          subject.durability ?? '',
          subject.keep ?? '',
          storedIn(coverage, subject.subject),
          subject.rate === undefined ? '' : `${subject.rate}/s`,
          subject.size === undefined ? '' : formatBytes(subject.size),
          subject.owner ?? '',
          (subject.publishers ?? []).join(', '),
          (subject.subscribers ?? [])
            .map((subscriber) => {
              const queue = subscriberQueue(subscriber);
              return subscriberName(subscriber) + (queue === null ? '' : ` (queue ${queue})`);
            })
            .join(', '),
        ].map(text),
      ]),
    );
  }
  section(out, 'Placeholders', ['Name', 'Type', 'Values', 'Distinct'], design.placeholders, (placeholder) => [
    code(`{${placeholder.name}}`),
    [placeholder.type, ...(formOf(placeholder) === null ? [] : [code(formOf(placeholder) ?? '')])].join(' '),
    text((placeholder.values ?? placeholder.examples ?? []).join(', ')),
    placeholder.distinct === undefined ? '' : String(placeholder.distinct),
  ]);
  section(
    out,
    'Streams',
    ['Stream', 'Subjects', 'Retention', 'Storage', 'Replicas', 'Max age'],
    design.streams,
    (stream) => [
      text(stream.name),
      [...copiedBy(stream).map(text), ...streamSubjects(stream).map(code)].join(' '),
      ...[
        String(stream['retention'] ?? 'limits'),
        String(stream['storage'] ?? 'file'),
        String(stream['num_replicas'] ?? 1),
        stream['max_age'] ? valueText('max_age', stream['max_age']) : '',
      ].map(text),
    ],
  );
  section(out, 'Consumers', ['Consumer', 'Stream', 'Filters'], design.consumers, (consumer) => [
    text(consumerName(consumer)),
    text(consumer.stream),
    consumerFilters(consumer).map(code).join(' '),
  ]);
  section(out, 'Mappings', ['From', 'To'], design.mappings, (mapping) => [
    code(mapping.subject),
    mapping.to.map((target) => `${code(target.subject)} ${target.weight ?? 100}%`).join(', '),
  ]);
  section(out, 'Roles', ['Role', 'Publish', 'Subscribe'], design.roles, (role) => [
    text(role.name),
    `${lists(role.publish)} ${role.allow_responses ? REPLIES : ''}`.trim() || UNRESTRICTED,
    lists(role.subscribe) || UNRESTRICTED,
  ]);
  return `${out.join('\n').trimEnd()}\n`;
}

/** The cell of a subject in the column “Stored in”. */
export function storedIn(coverage: Coverage, subject: string): string {
  return coverage
    .capturesOf(subject)
    .map((capture) => capture.stream + (capture.extent === 'part' ? ' (part)' : ''))
    .join(', ');
}

/** Describes the mirror and the sources of a stream, such as `mirror of ORDERS` or `copies ORDERS`. */
function copiedBy({ mirror, sources }: PlannedStream): string[] {
  const names = (list: unknown[]): string => list.map((item) => String((item as { name?: unknown }).name)).join(', ');
  return [
    ...(mirror == null ? [] : [`mirror of ${names([mirror])}`]),
    ...(Array.isArray(sources) && sources.length > 0 ? [`copies ${names(sources)}`] : []),
  ];
}

/** Returns the pattern that a placeholder's values must match, or else their range, such as `1..4`. */
function formOf({ pattern, min, max }: Placeholder): string | null {
  return pattern ?? (min === undefined && max === undefined ? null : `${min ?? ''}..${max ?? ''}`);
}

function lists(context: { allow?: string[] | undefined; deny?: string[] | undefined } | undefined): string {
  const deny = (context?.deny ?? []).map((entry) => `not ${code(entry)}`);
  return [...(context?.allow ?? []).map(code), ...deny].join(' ');
}

function section<T>(
  out: string[],
  title: string,
  heads: string[],
  items: readonly T[],
  row: (item: T) => string[],
): void {
  if (items.length === 0) return;
  out.push(`## ${title}`, '');
  table(out, heads, items.map(row));
}

/** Appends a table and an empty line to `out`. The cells must already be Markdown. */
export function table(out: string[], heads: readonly string[], rows: readonly string[][]): void {
  out.push(`| ${heads.join(' | ')} |`, `|${heads.map(() => ' --- |').join('')}`);
  for (const row of rows) out.push(`| ${row.join(' | ')} |`);
  out.push('');
}
