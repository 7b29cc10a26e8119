import {
  consumerName,
  DESIGN_LISTS,
  isServerField,
  type Design,
  type DesignList,
} from '#features/design/model/document.ts';
import { parseDesign, type DesignProblem } from '#features/design/model/text/parse.ts';
import { fields, items, type Fields, type ImportFormat } from '../../imported-design.ts';
import { placed, remark, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { assumedMeanings, assumedSizes, bareDurations } from '../../values/config-doubts.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { respelledIn, respelledRemarks } from '../../values/respelled-numbers.ts';
import { readWritten } from '../../values/written-config.ts';
import { misfitOf, unknownIn } from '../../values/wrong-values.ts';

/** Matches the beginning of a design as Jetlab writes it, perhaps after comments. */
const WRITTEN = /^(?:[ \t]*(?:#.*)?\r?\n)*(?:\{\s*)?"?version"?: *\d+,?\s+"?name"?:/;

/** Matches the first item of a design's `subjects` list. No other format has such items. */
const LISTED = /^subjects:[^\n]*\n(?:[ \t]*(?:#.*)?\r?\n)*[ \t]*- *\{? *subject:/m;

/**
 * Whether the text is a Jetlab experiment or lesson. Such a file can be mistaken for a design, because it also has a
 * version and a name.
 */
export function isLabFile(text: string): boolean {
  return /^"?(?:jetlab"?: *"?lesson|hypothesis"?:)/m.test(text.slice(0, 5_000));
}

/** Whether the text is recognizable as a Jetlab design by a quick pattern match, without parsing it. */
export function isPlainlyDesign(text: string): boolean {
  return (WRITTEN.test(text) || LISTED.test(text)) && !isLabFile(text);
}

/** Imports a Jetlab design, even one with errors. */
export const importDesignText: ImportFormat = (source) => {
  if (!isPlainlyDesign(source.text) && !isDesign(source.documents.map(fields)[0], source.text)) return null;
  const { design, problems } = parseDesign(source.text);
  // Skip the problems about rounded numbers, because `importDesign` reports those for all formats, and
  // those about unknown fields of the server, about which `invalidFields` says more.
  const remarks = problems
    .filter(({ kind, path }) => kind !== 'rounded' && !(kind === 'newer' && /^(?:streams|consumers)\./.test(path)))
    .map(remarkOfProblem);
  if (design === null) return { offset: problems[0]?.offset ?? 0, text: problems[0]?.text ?? '' };
  return {
    kind: 'Jetlab design',
    design,
    remarks: [
      ...remarks,
      ...configRemarks('stream', source),
      ...configRemarks('consumer', source),
      ...invalidFields(design, source),
      ...(isDeclaredDesign(source) ? [] : missingAckPolicies(source)),
      ...respelledPayloads(source),
    ],
  };
};

/** Reports the fields of streams and consumers that a design keeps as written, but that no known server accepts. */
function invalidFields({ streams, consumers }: Design, source: ImportSource): Remark[] {
  const all = [
    ...streams.map((config) => ({ kind: 'stream', config, name: config.name }) as const),
    ...consumers.map((config) => ({ kind: 'consumer', config, name: consumerName(config) }) as const),
  ];
  return all.flatMap(({ kind, config, name }) =>
    withEnvironments(config).flatMap(([key, value, environment]) => {
      if (!isServerField(key) || (kind === 'consumer' && key === 'stream')) return [];
      const line = () => {
        const own = writtenConfig(source, kind, name, config['stream']);
        const holder = environment === undefined ? own : fields(own['environments'])[environment];
        return source.lineOf(holder, key) ?? source.lineWith(name);
      };
      const misfit = misfitOf(kind, key, value);
      if (misfit) return remark('design-misfit', line(), { path: misfit.path, name, expected: misfit.expected });
      const code = key === 'consumers' ? 'design-consumers' : key === '<<' ? 'design-merge' : 'design-unknown-field';
      return fieldNamed(kind, key) === null ? remark(code, line(), { key, name, kind }) : [];
    }),
  );
}

/** The fields of a stream or consumer, and then those that its environments set. */
function withEnvironments(config: Fields): [key: string, value: unknown, environment?: string][] {
  const own = Object.entries(fields(config['environments'])).flatMap(([environment, values]) =>
    Object.entries(fields(values)).map(([key, value]): [string, unknown, string] => [key, value, environment]),
  );
  return [...Object.entries(config), ...own];
}

/** Finds a stream or consumer in the file. Its name alone can stand in an earlier line too. */
function writtenConfig(source: ImportSource, kind: string, name: string, stream: unknown): Fields {
  const all = writtenItems(source, `${kind}s`);
  return all.find((one) => (one['durable_name'] ?? one['name']) === name && one['stream'] === stream) ?? {};
}

/** The items of a list, as the file has them. */
function writtenItems(source: ImportSource, list: string): Fields[] {
  return items(fields(source.documents[0])[list]).map(fields);
}

/** The default of a design is `explicit`, but a project's own format can mean the server's `none`. */
function missingAckPolicies(source: ImportSource): Remark[] {
  return writtenItems(source, 'consumers').flatMap((own) => {
    const consumer = String(own['durable_name'] ?? own['name'] ?? 'A consumer');
    return own['ack_policy'] === undefined ? remark('default-ack-policy', source.lineOfMap(own), { consumer }) : [];
  });
}

function respelledPayloads(source: ImportSource): Remark[] {
  const holders = ['subjects', 'schemas'].flatMap((list) => writtenItems(source, list));
  return respelledRemarks(
    holders.flatMap((own) => ['schema', 'example'].flatMap((key) => respelledIn(source, own, key))),
  );
}

function remarkOfProblem({ kind, line, path, text }: DesignProblem): Remark {
  // A misspelt `allow` or `deny` allows more than it should.
  const permission = kind === 'newer' && /^roles\.\d+\.((?:publish|subscribe)\..*)/.exec(path)?.[1];
  if (permission) return remark('design-permission', line, { permission });
  return remark(kind === 'newer' ? 'design-newer' : 'design-problem', line, { mistake: text });
}

/** Whether a text says that it is a design. Any other one may be in a project's own format. */
export function isDeclaredDesign(source: ImportSource): boolean {
  return isPlainlyDesign(source.text) || typeof fields(source.documents[0])['version'] === 'number';
}

/** Reports what is valid in the streams or consumers of a design, and in their environments, but is probably a mistake. */
function configRemarks(kind: 'stream' | 'consumer', source: ImportSource): Remark[] {
  const isDeclared = isDeclaredDesign(source);
  return writtenItems(source, `${kind}s`).flatMap((own) => {
    const name = [own['stream'], own['durable_name'] ?? own['name']].filter(Boolean).join('/');
    return [own, ...Object.values(fields(own['environments'])).map(fields)].flatMap((config) =>
      Object.keys(config).flatMap((key) => {
        const line = source.lineOf(config, key);
        const field = fieldNamed(kind, key) ?? key;
        // The server has both `filter_subject` and `filter_subjects`.
        if (field !== key && key !== 'filter_subject') return remark('design-alias', line, { key, name, field });
        const paths = unknownIn(kind, key, config[key]);
        const unknown = paths.length > 0 ? [remark('unknown-inner-fields', line, { paths, name })] : [];
        if (bareDurations(kind, { [key]: config[key] }).length > 0)
          return [...unknown, remark('nanoseconds', line, { field: key, name })];
        if (isDeclared) return unknown;
        return [...unknown, ...doubtsOfAmount(kind, key, source.writtenOf(config, key) ?? '', line)];
      }),
    );
  });
}

/** Reports an amount that a project's own format may mean otherwise than a design does. */
function doubtsOfAmount(kind: 'stream' | 'consumer', key: string, written: string, line: number | null): Remark[] {
  if (!/^\d+\D/.test(written)) return [];
  const { problems } = readWritten(kind, { [key]: written }, 'program');
  return [
    ...problems.map(({ about }) =>
      placed({ code: 'doubts' in about ? 'design-amount' : 'design-odd-amount', about }, line),
    ),
    ...assumedMeanings(kind, { [key]: written }, () => line),
    // A design does not accept a bare unit such as `G`.
    ...(/b$/i.test(written) ? assumedSizes(kind, { [key]: written }, () => line) : []),
  ];
}

/**
 * For each list of a design, fields that its items have and that items in other file formats lack. Used to recognize a
 * design.
 */
const IDENTIFYING_FIELDS: Record<DesignList, readonly string[]> = {
  placeholders: ['type'],
  subjects: ['subject'],
  schemas: ['schema'],
  streams: ['subjects', 'mirror', 'sources'],
  consumers: ['stream'],
  mappings: ['to'],
  roles: ['publish'],
  notes: ['on'],
};

function isDesign(first: Fields | undefined, text: string): boolean {
  // `subjects: list = …` is Python.
  if (first === undefined)
    return /^(?:subjects|placeholders|streams|consumers|schemas|roles|notes):(?! \w\S* = )/m.test(text);
  const lists = DESIGN_LISTS.filter((list) => Array.isArray(first[list]));
  const isNamed = typeof first['name'] === 'string';
  // Other formats have a version and a list of subjects too.
  const listed = items(first['subjects']);
  const isForeign = listed.length > 0 && listed.every((item) => item === fields(item) && !('subject' in fields(item)));
  if (isForeign && lists.length === 1) return false;
  if (typeof first['version'] === 'number' && (isNamed || lists.length > 0)) return true;
  return lists.some((list) =>
    items(first[list])
      .map(fields)
      .some(
        (fields) =>
          IDENTIFYING_FIELDS[list].some((field) => field in fields) || (isNamed && typeof fields['name'] === 'string'),
      ),
  );
}
