import { consumerName, type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import { Found } from '../../found.ts';
import { fields, type Fields, type ImportFormat } from '../../imported-design.ts';
import { assumed, assumedAckPolicy, assumedNanoseconds, EPHEMERAL, leftOut } from '../../remarks/remark.ts';
import { fieldRemarks } from '../../remarks/unused-fields.ts';
import { plainDocuments } from '../../source/further-documents.ts';
import type { ImportSource } from '../../source/source.ts';
import { assumedMeanings, assumedSizes, bareDurations } from '../../values/config-doubts.ts';
import { fieldNamed, plainName } from '../../values/field-names.ts';
import { isAnswer, readWritten } from '../../values/written-config.ts';
import { withTexts } from '../json-config/config-texts.ts';
import { doubtOfKeys, mayBeSection } from './asset-keys.ts';
import { isPlainlyDesign } from './design-text.ts';

const STREAMS = /(?:^|[._-]|(?<=[a-z]))streams?$/i;
const CONSUMERS = /(?:^|[._-]|(?<=[a-z]))(?:consumers?|durables?)$/i;
/** The keys with which a consumer names its stream. */
const OF_STREAM = ['stream', 'stream_name', 'streamName'];
const MAX_LEVELS = 8;
const MISPLACED = 'Jetlab reads consumers only inside a stream, or at the top level of the file.';

interface Assets {
  found: Found;
  streams: PlannedStream[];
  consumers: PlannedConsumer[];
  source: ImportSource;
  /** Whether the file differs from a Jetlab design, for example in the name or the position of a field. */
  isForeign: boolean;
  /** The keys of scalar values outside the streams and consumers. The import reports them as left out. */
  others: { key: string; parent: string; offset: number | null }[];
  /** The offsets of the keys of the streams and consumers. A key merged with `<<` has its offset under the anchor. */
  taken: Set<number | null>;
  /** The line of each list of streams. */
  lists: (number | null)[];
}

/**
 * Imports streams as projects write them in their own YAML or JSON: anywhere under a key such as `streams`, as a list
 * or a map by name, with fields such as `replicas: 3` and `maxAge: 7d`, and with consumers inside.
 */
export const importProjectStreams: ImportFormat = (source) => readStreams(source, false);

/** Like `importProjectStreams`, for a code block of a page. There, streams in the form of a design are taken too. */
export const importStreamsOfBlock: ImportFormat = (source) => readStreams(source, true);

function readStreams(source: ImportSource, isForeign: boolean): ReturnType<ImportFormat> {
  if (isPlainlyDesign(source.text)) return null;
  const into: Assets = {
    found: new Found(),
    streams: [],
    consumers: [],
    source,
    isForeign,
    others: [],
    taken: new Set(),
    lists: [],
  };
  for (const document of source.documents) {
    // Skip a Jetlab design, which has `version` and `subjects` at the top level.
    if (typeof fields(document)['version'] === 'number' && Array.isArray(fields(document)['subjects'])) return null;
    walk(document, into, 0);
  }
  if (into.streams.length + into.consumers.length === 0 || !into.isForeign) return null;
  into.found.remarks.push(...fieldRemarks(otherFields(into)), ...plainDocuments(source));
  for (const line of into.lists.slice(1))
    into.found.remarks.push(assumed('This is a further list of streams. The design has all in one cluster.', line));
  return into.found.withConfigs('Streams of a project', source.name, into.streams, into.consumers);
}

/**
 * Returns the fields outside the streams and consumers, each with its line. A key that occurs again gets the key above
 * it, as in `consumers.name`. Of the items of one list, each `name` is listed, and the other keys once.
 */
function otherFields({ others, taken, source }: Assets): [string, number | null][] {
  const [keys, shownAs] = [new Set<string>(), new Map<string, string>()];
  return others.flatMap(({ key, parent, offset }): [string, number | null][] => {
    const path = parent === '' ? key : `${parent}.${key}`;
    if (offset !== null && taken.has(offset)) return [];
    const shown = shownAs.get(path) ?? (keys.has(key) ? path : key);
    keys.add(key);
    shownAs.set(path, shown);
    return [[shown, offset === null ? null : source.lineAt(offset)]];
  });
}

/** Whether a nested key has no value or an empty map, as a bucket without settings has. */
const isEmptyEntry = (value: unknown, depth: number): boolean =>
  depth > 0 && typeof value === 'object' && !Array.isArray(value) && Object.keys(fields(value)).length === 0;

function walk(value: unknown, into: Assets, depth: number, path: readonly string[] = []): void {
  if (value === null || typeof value !== 'object') return;
  const parent = path.at(-1) ?? '';
  for (const [key, inner] of Object.entries(value)) {
    const assets = STREAMS.test(key) && depth <= MAX_LEVELS ? assetsIn('stream', inner, into.source) : [];
    const hasScalar = [inner].flat(Infinity).some((item) => typeof item !== 'object') || isEmptyEntry(inner, depth);
    if (hasScalar && !Array.isArray(value)) into.others.push({ key, parent, offset: into.source.offsetOf(value, key) });
    if (assets.length === 0 && !(depth === 0 && key === 'consumers'))
      walk(inner, into, depth + 1, Array.isArray(value) ? path : [...path, key]);
    if (depth > 0 && holdsConsumers(key))
      for (const item of assetsIn('consumer', inner, into.source))
        into.found.leftOut(`consumer ${item.name}`, item.line, MISPLACED);
    const doubt = assets.length > 0 && doubtOfKeys('stream', [...path, key]);
    if (doubt) into.found.remarks.push(assumed(doubt, into.source.lineOf(value, key)));
    if ((depth > 0 || key !== 'streams') && assets.length > 0) into.isForeign = true;
    if (assets.length > 0 && (Array.isArray(inner) || assets[0]?.isByName))
      into.lists.push(into.source.lineOf(value, key));
    for (const asset of assets) {
      const { line } = asset;
      if (asset.name === '' || (asset.isByName && Object.keys(asset.config).length === 0)) {
        into.found.leftOut(
          asset.isByName ? asset.key : `item ${Number(asset.key) + 1} of ${key}`,
          line,
          'Jetlab finds no stream with a name here.',
        );
        continue;
      }
      if (!isAsset('stream', asset.config))
        into.found.remarks.push(
          assumed(`Jetlab takes ${asset.name} as a stream, because it stands among streams.`, line),
        );
      addStream(asset, into);
    }
  }
  if (depth > 0) return;
  for (const item of consumersIn(
    fields(value)['consumers'],
    'consumers',
    into.source.lineOf(value, 'consumers'),
    into,
  )) {
    const stream = OF_STREAM.map((key) => into.source.writtenOf(item.config, key)).find(Boolean);
    const { line } = item;
    if (!stream) into.found.leftOut(item.name, line, 'Jetlab finds no stream of the consumer.');
    else addConsumer(item, stream, into);
    into.isForeign ||= Boolean(stream) && !('stream' in item.config);
    if (stream && !into.streams.some(({ name }) => name === stream))
      into.found.remarks.push(
        assumed(`Jetlab takes ${stream} as the name of a stream. None of the file has it.`, line),
      );
  }
}

interface Named {
  /** The item's key in the map, or its index in the list. */
  key: string;
  name: string;
  config: Fields;
  isByName: boolean;
  /** Where the item begins. Its fields can be elsewhere, under an anchor. */
  line: number | null;
}

/**
 * Returns the streams or consumers in a list, or in a map keyed by name. For streams, at least one item must look like
 * a stream. For consumers, every item must look like a consumer. Otherwise the result is empty.
 */
function assetsIn(kind: 'stream' | 'consumer', value: unknown, source: ImportSource): Named[] {
  const isByName = !Array.isArray(value);
  const all = Object.entries(typeof value === 'object' && value !== null ? value : {}).map(([key, one]): Named => {
    const config = fields(one);
    const ownKey = Object.keys(config).find(
      (name) =>
        fieldNamed(kind, name) === (kind === 'stream' ? 'name' : 'durable_name') &&
        (/name$/i.test(name) || !isAnswer(config[name])),
    );
    const named = source.writtenOf(config, 'name') ?? source.writtenOf(config, ownKey ?? 'name');
    return {
      key,
      name: named || (isByName ? key : ''),
      config,
      isByName,
      line: source.lineOf(value, isByName ? key : Number(key)),
    };
  });
  // The value can also be a single stream: `stream: { name: ORDERS, subjects: … }`.
  const own = fields(value);
  const name = source.writtenOf(own, 'name');
  if (isByName && isAsset(kind, own) && name !== null)
    return [{ key: 'name', name, config: own, isByName: false, line: source.lineOf(own, 'name') }];
  const isOne = (item: Named): boolean => item.name !== '' && isAsset(kind, item.config);
  return (kind === 'stream' ? all.some(isOne) : all.every(isOne)) ? all : [];
}

function isAsset(kind: 'stream' | 'consumer', config: Fields): boolean {
  const field = kind === 'stream' ? 'subjects' : 'filter_subjects';
  const key = Object.keys(config).find((name) => fieldNamed(kind, name) === field);
  const subjects = config['subjects'] ?? config['subject'] ?? config['filter'] ?? config[key ?? 'filter_subject'];
  const isNamed =
    typeof subjects === 'string' ||
    (Array.isArray(subjects) && subjects.every((subject) => typeof subject !== 'object'));
  const hasPolicy =
    kind === 'consumer' &&
    Object.keys(config).some((name) => /_policy$|^(?:max_deliver|ack_wait)$/.test(fieldNamed(kind, name) ?? ''));
  return (
    isNamed || hasPolicy || 'mirror' in config || 'sources' in config || 'ack_policy' in config || 'ackPolicy' in config
  );
}

function addStream(named: Named, into: Assets): void {
  const { name, config, isByName } = named;
  const own = Object.entries(asWritten('stream', config, into.source)).filter(([key]) => !holdsConsumers(key));
  const { config: read, problems, unknown } = readWritten('stream', Object.fromEntries(own), 'program');
  into.isForeign ||=
    isByName || own.some(([key]) => fieldNamed('stream', key) !== key) || own.length < Object.keys(config).length;
  const remarks = [...unknown, ...problems];
  for (const key of unknown) delete read[key];
  into.streams.push({ ...read, name });
  put(into, 'stream', name, named, remarks);
  for (const [key, inner] of Object.entries(config))
    if (holdsConsumers(key)) addConsumers(key, inner, name, into.source.lineOf(config, key), into);
}

/** Like `withTexts`, but also restores the source text of a number such as `100.000`, which YAML has parsed as 100. */
function asWritten(kind: 'stream' | 'consumer', config: Fields, source: ImportSource): Fields {
  const withPoints = Object.keys(config).flatMap((key) => {
    const written = typeof config[key] === 'number' ? (source.writtenOf(config, key) ?? '') : '';
    return /^\d+\.\d{3}$/.test(written) ? [[key, written] as const] : [];
  });
  return { ...withTexts(kind, config, source), ...Object.fromEntries(withPoints) };
}

/** Whether a key of a stream lists its consumers. `max_consumers` does not. */
function holdsConsumers(key: string): boolean {
  return CONSUMERS.test(key) && !/^max(?:imum)?[._-]?consumers$/i.test(key);
}

function addConsumers(key: string, value: unknown, stream: string, line: number | null, into: Assets): void {
  const all = consumersIn(value, `${key} of ${stream}`, line, into);
  const doubt = all.length > 0 && doubtOfKeys('consumer', [key]);
  if (doubt) into.found.remarks.push(assumed(doubt, line));
  for (const item of all) addConsumer(item, stream, into);
}

/**
 * Returns the consumers in a list or map. If any item is not a consumer, returns none, and reports the whole list or
 * map as left out.
 */
function consumersIn(value: unknown, title: string, line: number | null, { found, source }: Assets): Named[] {
  const all = assetsIn('consumer', value, source);
  const isGiven = typeof value === 'number' || typeof value === 'boolean' || Object.keys(value ?? {}).length > 0;
  // A map with plain values is one consumer's settings, and not several consumers.
  const count = Array.isArray(value)
    ? value.length
    : Object.values(fields(value)).filter((one) => one === fields(one)).length;
  if (all.length === 0 && isGiven)
    found.leftOut(title, line, 'Jetlab reads them only if it finds in each a name, and a filter or a policy.', count);
  return all;
}

function addConsumer(named: Named, stream: string, into: Assets): void {
  const { name, config, line } = named;
  if (/^(?:true|yes)$/i.test(String(config['ephemeral'])) || /^(?:false|no)$/i.test(String(config['durable']))) {
    into.isForeign = true;
    return into.found.leftOut(`consumer ${stream}/${name}`, line, EPHEMERAL);
  }
  const { name: written, ...all } = asWritten('consumer', config, into.source);
  const own = Object.entries(all).filter(([key]) => !OF_STREAM.includes(key));
  const { config: read, problems, unknown } = readWritten('consumer', Object.fromEntries(own), 'program');
  for (const key of OF_STREAM)
    if ((config[key] ?? null) !== null && into.source.writtenOf(config, key) !== stream)
      problems.push(`its ${key}, which is not ${stream}`);
  if (typeof written === 'object' && written !== null) problems.push('its name, which is no text');
  for (const key of unknown) delete read[key];
  const consumer = { durable_name: name, ...read, stream };
  if (written !== undefined && consumer.durable_name !== name)
    problems.push(`name ${name}, which differs from durable_name`);
  if (['durable', 'durable_name'].some((key) => config[key] === '' || config[key] === null))
    into.found.remarks.push(assumed(`Jetlab takes ${name} as durable, although its durable name is empty.`, line));
  if (read['ack_policy'] === undefined) into.found.remarks.push(assumedAckPolicy(name, line));
  into.consumers.push(consumer);
  put(into, 'consumer', `${stream}/${consumerName(consumer)}`, named, [...unknown, ...problems]);
}

function addTaken(value: unknown, into: Assets): void {
  if (value === null || typeof value !== 'object') return;
  for (const [key, inner] of Object.entries(value)) {
    into.taken.add(into.source.offsetOf(value, key));
    addTaken(inner, into);
  }
}

function put(
  into: Assets,
  is: 'stream' | 'consumer',
  became: string,
  { key: label, name, config, isByName, line }: Named,
  left: string[],
): void {
  const { found, source } = into;
  addTaken(config, into);
  if (isByName && plainName(label) !== plainName(name))
    found.remarks.push(leftOut(`The design has ${became} without its key ${label}.`, line));
  else if (isByName && !('name' in config) && mayBeSection(label))
    found.remarks.push(assumed(`Jetlab takes the key ${label} as the name of a ${is}.`, line));
  for (const key of bareDurations(is, config)) {
    // Treat a file with a unitless duration as not being a Jetlab design, so that this importer handles it and adds a
    // remark. Real Jetlab designs can have unitless durations too, but they have a `version` and never get here.
    into.isForeign = true;
    if (left.some((problem) => problem.startsWith(`${key} is`))) continue;
    found.remarks.push(assumedNanoseconds(key, became, source.lineOf(config, key)));
  }
  const lineOf = (key: string): number | null => source.lineOf(config, key);
  found.remarks.push(...assumedSizes(is, config, lineOf), ...assumedMeanings(is, config, lineOf));
  const why = left.length === 0 ? '' : `Left out: ${left.join(', ')}.`;
  found.lines.push({ part: '', line, found: became, is, became, why });
}
