import {
  consumerName,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '#features/design/model/document.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { Found } from '../../found.ts';
import { items, type Fields, type PartialImport } from '../../imported-design.ts';
import { reason, remark, wildcardFor } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { assumedMeanings, assumedSizes } from '../../values/config-doubts.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { isPlainSubject } from '../../values/plain-names.ts';
import { isAnswer, readWritten } from '../../values/written-config.ts';
import { plainCell } from '../table/table-text.ts';
import type { Section } from './sections.ts';

/**
 * Imports the streams and consumers of a page's sections, or names them as left out.
 *
 * @param others the designs of the page's tables and code blocks. What these define exactly is not read again
 */
export function importSections(
  sections: readonly Section[],
  others: readonly Design[],
  source: ImportSource,
): PartialImport {
  const found = new Found();
  const [streams, consumers]: [PlannedStream[], PlannedConsumer[]] = [[], []];
  const defined = new Set(
    others.flatMap((design) => [
      ...design.streams.map(({ name }) => name),
      ...design.consumers.map((one) => `${one.stream}/${consumerName(one)}`),
    ]),
  );
  const allStreams = new Set([
    ...others.flatMap((design) => design.streams.map(({ name }) => name)),
    ...sections.flatMap((one) => (one.kind === 'stream' ? (nameOf(one) ?? []) : [])),
  ]);
  for (const section of sections) {
    const { kind, title, line } = section;
    const name = nameOf(section);
    const stream = kind === 'consumer' ? streamOf(section, allStreams) : name;
    const became = kind === 'consumer' ? `${stream}/${name}` : String(name);
    if (defined.has(became)) continue;
    const { config, problems, remarks } = settingsOf(section);
    if (name === null || stream === null) {
      for (const subject of items(config['subjects']))
        found.written(String(subject), section.settings[0]?.line ?? line);
      found.leftOut(
        name === null ? plainCell(title).replace(/[.:]$/, '') || `a ${kind}` : `${kind} ${name}`,
        line,
        name === null ? reason('no-name', { kind }) : reason('no-stream'),
      );
      continue;
    }
    if (kind === 'stream' && config['subjects'] === undefined) {
      found.leftOut(`stream ${name}`, line, reason('section-without-subjects'));
      continue;
    }
    if (kind === 'stream') streams.push({ ...config, name });
    else consumers.push({ ...config, stream, durable_name: name });
    found.remarks.push(...remarks);
    if (kind === 'consumer' && config['ack_policy'] === undefined)
      found.remarks.push(remark('default-ack-policy', line, { consumer: name }));
    if (!isPlainlyNamed(section, name)) found.remarks.push(remark('name-from-title', line, { name, kind }));
    found.lines.push({ part: '', line, found: became, is: kind, became, why: problems });
  }
  // The subjects that the page lists say more than the wildcards of its streams.
  if (others.some(({ subjects }) => subjects.length > 0))
    return found.imported('Text with subjects', source.name, { streams, consumers });
  return found.withConfigs('Text with subjects', source.name, streams, consumers);
}

function settingsOf({ kind, settings }: Section) {
  const given: Fields = {};
  const lines = new Map<string, number>();
  const remarks = settings.flatMap(({ key: title, value: whole, line }) => {
    const [, value = whole, aside] =
      (!/subject|filter|description|purpose/i.test(title) && /^(.+?) \(([^()]+)\)$/.exec(whole)) || [];
    // A retention with a number is the maximum age, and not the retention policy.
    const key = /^retention$/i.test(title) && /^\d/.test(value) ? 'max_age' : title;
    const field = fieldNamed(kind, key);
    if (field === null || value === '' || /^(?:!|name$|durable_name$)/.test(field)) return [];
    if (Object.keys(given).some((other) => fieldNamed(kind, other) === field))
      return remark('repeated-setting', line, { field, value });
    given[key] = value;
    lines.set(key, line);
    return aside === undefined ? [] : remark('aside', line, { aside, value });
  });
  // A page says in words what a stream mirrors or sources.
  const copies = Object.keys(given).filter((key) => /^(?:mirror|sources)$/.test(fieldNamed(kind, key) ?? ''));
  const { config, problems } = readWritten(
    kind,
    Object.fromEntries(Object.entries(given).filter(([key]) => !copies.includes(key))),
    'person',
  );
  problems.push(...copies.map((key) => reason('other-value', { field: key, value: String(given[key]) })));
  for (const field of ['subjects', 'filter_subjects', 'filter_subject'].filter((one) => one in config)) {
    const words = [config[field]].flat().map(String);
    // Beside other names, a word without dots is more likely a remark.
    const subjects = words.filter((word) => isPlainSubject(word) && (words.length === 1 || word.includes('.')));
    const others = words.filter((word) => !subjects.includes(word));
    if (others.length > 0) problems.push(reason('among-subjects', { words: others.join(' ') }));
    for (const subject of subjects.filter((one) => toPattern(one) !== one))
      remarks.push(wildcardFor(toPattern(subject), subject, settings[0]?.line ?? null));
    delete config[field];
    if (subjects.length === 1 && kind === 'consumer') config['filter_subject'] = toPattern(subjects[0] ?? '');
    else if (subjects.length > 0) config[field] = subjects.map(toPattern);
  }
  const lineOf = (key: string): number | null => lines.get(key) ?? null;
  return {
    config,
    problems,
    remarks: [...remarks, ...assumedSizes(kind, given, lineOf), ...assumedMeanings(kind, given, lineOf)],
  };
}

/** The name in a setting, or else in the title: its inline code, the word beside "stream", or its only word. */
function nameOf({ kind, title, settings }: Section): string | null {
  const setting = settings.find(
    ({ key, value }) =>
      /^(?:name|durable_name)$/.test(fieldNamed(kind, key) ?? '') && /^[\w-]+$/.test(value) && !isAnswer(value),
  );
  const text = title.replaceAll(/\*\*|__/g, '').replace(/^\d+(?:\.\d+)*[.)]? /, '');
  const patterns = [
    /`([\w-]+)`/,
    new RegExp(String.raw`\b(?:${kind}|durable)\b\s*[:–—-]\s*([\w-]+)`, 'i'),
    /\b(?:[Ss]tream|[Cc]onsumer) ([A-Z][A-Z\d_-]+)\b/,
    new RegExp(String.raw`^\W*${kind} ([\w-]+)\W*$`, 'i'),
    new RegExp(String.raw`([\w-]+)\s+${kind}\b`, 'i'),
    /^\W*([\w-]+)\s*(?:$|[:(–—]|- )/,
  ];
  const names = patterns.flatMap((pattern) => pattern.exec(text)?.[1] ?? []);
  return setting?.value ?? names.find((name) => !NO_NAME.test(name)) ?? null;
}

/** Matches the words of a title that are no name. */
const NO_NAME =
  /^(?:(?:jet)?streams?|consumers?|durables?|nats|the|each|our|pull|push|config\w*|settings?|set-?up|defaults?|overview)$/i;

/** Whether the title is only the name, or marks it, unlike "Order stream settings". */
function isPlainlyNamed({ kind, title, settings }: Section, name: string): boolean {
  if (title.toLowerCase() === `${kind} ${name.toLowerCase()}`) return true;
  const rest = title.replace(new RegExp(String.raw`\b${kind}\b`, 'i'), '').replace(name, '');
  if (settings.some(({ value }) => value === name)) return !/`/.test(title) || title.includes(name);
  return (
    (title.includes(`\`${name}\``) || name === name.toUpperCase() || !SAYS_KIND.test(title)) && !/\p{L}/u.test(rest)
  );
}

const SAYS_KIND = /\b(?:stream|consumer)\b/i;

/** The stream that a consumer names, or that it stands under, or the only one of the page. */
function streamOf({ settings, above }: Section, streams: ReadonlySet<string>): string | null {
  const named = settings.find(({ key }) => /^stream(?: name)?$/i.test(key))?.value;
  const outer = above.flatMap(
    ({ title, section }) =>
      (section?.kind === 'stream' ? nameOf(section) : title.split(/[^\w-]+/).find((word) => streams.has(word))) ?? [],
  );
  return (named && /^[\w-]+/.exec(named)?.[0]) ?? outer[0] ?? (streams.size === 1 ? ([...streams][0] ?? null) : null);
}
