import { consumerName, type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import { Found } from '../../found.ts';
import { fields, type Fields, type ImportFormat } from '../../imported-design.ts';
import { reason, remark } from '../../remarks/remark.ts';
import { fieldRemarks } from '../../remarks/unused-fields.ts';
import { plainDocuments } from '../../source/further-documents.ts';
import type { ImportSource } from '../../source/source.ts';
import { assumedMeanings, assumedSizes, bareDurations, doubtfulDurations } from '../../values/config-doubts.ts';
import { fieldNamed, knownField, plainName, type Kind } from '../../values/field-names.ts';
import { isAnswer, readWritten, type WrittenConfig } from '../../values/written-config.ts';
import { withTexts } from '../json-config/config-texts.ts';
import { doubtOfKeys, mayBeSection } from './asset-keys.ts';
import { isPlainlyDesign } from './design-text.ts';

const STREAMS = /(?:^|[._-]|(?<=[a-z]))streams?$/i;
const CONSUMERS = /(?:^|[._-]|(?<=[a-z]))(?:consumers?|durables?)$/i;
/** The keys with which a consumer names its stream. */
const OF_STREAM = ['stream', 'stream_name', 'streamName'];
const MAX_LEVELS = 8;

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
  const found = new Found();
  const empty = { streams: [], consumers: [], others: [], lists: [] };
  const into: Assets = { ...empty, found, source, isForeign, taken: new Set() };
  for (const document of source.documents) {
    // Skip a Jetlab design, which has `version` and `subjects` at the top level.
    if (typeof fields(document)['version'] === 'number' && Array.isArray(fields(document)['subjects'])) return null;
    walk(document, into, 0);
  }
  if (into.streams.length + into.consumers.length === 0 || !into.isForeign) return null;
  found.remarks.push(...fieldRemarks(otherFields(into)), ...plainDocuments(source));
  for (const line of into.lists.slice(1)) found.remarks.push(remark('project-further-list', line));
  return found.withConfigs('Streams of a project', source.name, into.streams, into.consumers);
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
  const { found, source } = into;
  const parent = path.at(-1) ?? '';
  for (const [key, inner] of Object.entries(value)) {
    const assets = STREAMS.test(key) && depth <= MAX_LEVELS ? assetsIn('stream', inner, source) : [];
    const hasScalar = [inner].flat(Infinity).some((item) => typeof item !== 'object') || isEmptyEntry(inner, depth);
    if (hasScalar && !Array.isArray(value)) into.others.push({ key, parent, offset: source.offsetOf(value, key) });
    const isOwnList = depth === 0 && key === 'consumers';
    if (assets.length === 0 && !isOwnList) walk(inner, into, depth + 1, Array.isArray(value) ? path : [...path, key]);
    if (!isOwnList && holdsConsumers(key))
      for (const item of assetsIn('consumer', inner, source))
        found.leftOut(`consumer ${item.name}`, item.line, reason('project-misplaced'));
    if (assets.length === 0) continue;
    found.remarks.push(...doubtOfKeys('stream', [...path, key], source.lineOf(value, key)));
    into.isForeign ||= depth > 0 || key !== 'streams';
    if (Array.isArray(inner) || assets[0]?.isByName) into.lists.push(source.lineOf(value, key));
    for (const asset of assets) {
      const { name, config, isByName, line } = asset;
      if (name === '' || (isByName && Object.keys(config).length === 0)) {
        const title = isByName ? asset.key : `item ${Number(asset.key) + 1} of ${key}`;
        found.leftOut(title, line, reason('project-no-name'));
        continue;
      }
      if (!isAsset('stream', config)) found.remarks.push(remark('project-among-streams', line, { name }));
      addStream(asset, into);
    }
  }
  if (depth > 0) return;
  for (const item of consumersIn(fields(value)['consumers'], 'consumers', source.lineOf(value, 'consumers'), into)) {
    const stream = OF_STREAM.map((key) => source.writtenOf(item.config, key)).find(Boolean);
    if (!stream) found.leftOut(item.name, item.line, reason('no-stream'));
    else addConsumer(item, stream, into);
    into.isForeign ||= Boolean(stream) && !('stream' in item.config);
    if (stream && !into.streams.some(({ name }) => name === stream))
      found.remarks.push(remark('project-unknown-stream', item.line, { stream }));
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

/** Returns the items of a list, or of a map keyed by name. The name of an item is empty if it has none. */
function itemsIn(kind: Kind, value: unknown, source: ImportSource): Named[] {
  const isByName = !Array.isArray(value);
  return Object.entries(typeof value === 'object' && value !== null ? value : {}).map(([key, one]): Named => {
    const config = fields(one);
    const ownKey = Object.keys(config).find(
      (name) =>
        fieldNamed(kind, name) === (kind === 'stream' ? 'name' : 'durable_name') &&
        (/name$/i.test(name) || !isAnswer(config[name])),
    );
    const named = source.writtenOf(config, 'name') ?? source.writtenOf(config, ownKey ?? 'name');
    const line = source.lineOf(value, isByName ? key : Number(key));
    return { key, name: named || (isByName ? key : ''), config, isByName, line };
  });
}

/** Returns the items if at least one looks like a stream, or if all look like consumers. Otherwise returns none. */
function assetsIn(kind: Kind, value: unknown, source: ImportSource): Named[] {
  // The value can also be a single stream: `stream: { name: ORDERS, subjects: … }`.
  const own = fields(value);
  const name = source.writtenOf(own, 'name');
  if (isAsset(kind, own) && name !== null)
    return [{ key: 'name', name, config: own, isByName: false, line: source.lineOf(own, 'name') }];
  const all = itemsIn(kind, value, source);
  const isOne = (item: Named): boolean => item.name !== '' && isAsset(kind, item.config);
  return (kind === 'stream' ? all.some(isOne) : all.every(isOne)) ? all : [];
}

function isAsset(kind: Kind, config: Fields): boolean {
  const field = kind === 'stream' ? 'subjects' : 'filter_subjects';
  const key = Object.keys(config).find((name) => fieldNamed(kind, name) === field);
  const subjects = config['subjects'] ?? config['subject'] ?? config['filter'] ?? config[key ?? 'filter_subject'];
  const isNamed =
    typeof subjects === 'string' ||
    (Array.isArray(subjects) && subjects.every((subject) => typeof subject !== 'object'));
  const isConsumer = Object.keys(config).some(
    (name) => OF_STREAM.includes(name) || /_policy$|^(?:max_deliver|ack_wait)$/.test(fieldNamed(kind, name) ?? ''),
  );
  const others = ['mirror', 'sources', 'ack_policy', 'ackPolicy'];
  return isNamed || (kind === 'consumer' && isConsumer) || others.some((name) => name in config);
}

function addStream(named: Named, into: Assets): void {
  const { name, config, isByName } = named;
  const own = Object.entries(asWritten('stream', config, into.source)).filter(([key]) => !holdsConsumers(key));
  const read = readKnown('stream', own);
  into.isForeign ||=
    isByName || own.some(([key]) => fieldNamed('stream', key) !== key) || own.length < Object.keys(config).length;
  into.streams.push({ ...read.config, name });
  put(into, 'stream', name, named, read);
  for (const [key, inner] of Object.entries(config))
    if (holdsConsumers(key)) addConsumers(key, inner, name, into.source.lineOf(config, key), into);
}

/** Like `readWritten`, but without the fields that no server knows. */
function readKnown(kind: Kind, entries: readonly [string, unknown][]): WrittenConfig {
  const read = readWritten(kind, Object.fromEntries(entries), 'program');
  for (const key of read.unknown) delete read.config[key];
  return read;
}

/** Like `withTexts`, but also restores the source text of a number such as `100.000`, which YAML has parsed as 100. */
function asWritten(kind: Kind, config: Fields, source: ImportSource): Fields {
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
  if (all.length > 0) into.found.remarks.push(...doubtOfKeys('consumer', [key], line));
  for (const item of all) addConsumer(item, stream, into);
}

/**
 * Returns the consumers in a list or map. If any item is not a consumer, returns none, and reports the whole list or
 * map as left out.
 */
function consumersIn(value: unknown, title: string, line: number | null, { found, source }: Assets): Named[] {
  const all = assetsIn('consumer', value, source);
  const isGiven = typeof value === 'number' || typeof value === 'boolean' || Object.keys(value ?? {}).length > 0;
  if (all.length > 0 || !isGiven) return all;
  // A map with plain values is one consumer's settings, and not several consumers.
  const unread = itemsIn('consumer', value, source).filter(
    ({ key, config }) => Array.isArray(value) || config === fields(value)[key],
  );
  const names = unread.flatMap(({ name }) => name || []);
  const lacking = names.length > 0 ? [reason('project-lacks', { names })] : [];
  found.leftOut(title, line, [reason('project-no-consumers'), ...lacking], unread.length);
  return [];
}

function addConsumer(named: Named, stream: string, into: Assets): void {
  const { name, config, line } = named;
  if (/^(?:true|yes)$/i.test(String(config['ephemeral'])) || /^(?:false|no)$/i.test(String(config['durable']))) {
    into.isForeign = true;
    return into.found.leftOut(`consumer ${stream}/${name}`, line, reason('ephemeral'));
  }
  const { name: written, ...all } = asWritten('consumer', config, into.source);
  const own = Object.entries(all).filter(([key]) => !OF_STREAM.includes(key));
  const read = readKnown('consumer', own);
  const { problems } = read;
  for (const key of OF_STREAM)
    if ((config[key] ?? null) !== null && into.source.writtenOf(config, key) !== stream)
      problems.push(reason('project-other-stream', { key, stream }));
  if (typeof written === 'object' && written !== null) problems.push(reason('project-odd-name'));
  const consumer = { durable_name: name, ...read.config, stream };
  if (written !== undefined && consumer.durable_name !== name) problems.push(reason('project-second-name', { name }));
  if (['durable', 'durable_name'].some((key) => config[key] === '' || config[key] === null))
    into.found.remarks.push(remark('project-empty-durable', line, { name }));
  if (read.config['ack_policy'] === undefined)
    into.found.remarks.push(remark('default-ack-policy', line, { consumer: name }));
  into.isForeign ||= own.some(([key]) => knownField('consumer', key)?.keyUnit !== undefined);
  into.consumers.push(consumer);
  put(into, 'consumer', `${stream}/${consumerName(consumer)}`, named, read);
}

function addTaken(value: unknown, into: Assets): void {
  if (value === null || typeof value !== 'object') return;
  for (const [key, inner] of Object.entries(value)) {
    into.taken.add(into.source.offsetOf(value, key));
    addTaken(inner, into);
  }
}

function put(into: Assets, is: Kind, became: string, named: Named, { unknown, problems }: WrittenConfig): void {
  const { key: label, name, config, isByName, line } = named;
  const { found, source } = into;
  addTaken(config, into);
  if (isByName && plainName(label) !== plainName(name))
    found.remarks.push(remark('project-lost-key', line, { became, label }));
  else if (isByName && !('name' in config) && mayBeSection(label))
    found.remarks.push(remark('project-key-as-name', line, { label, is }));
  for (const key of bareDurations(is, config)) {
    // Treat a file with a unitless duration as not being a Jetlab design, so that this importer handles it and adds a
    // remark. Real Jetlab designs can have unitless durations too, but they have a `version` and never get here.
    into.isForeign = true;
    if (problems.some(({ about }) => about['key'] === key)) continue;
    const isDoubtful = doubtfulDurations(is, { [key]: config[key] }).length > 0;
    found.remarks.push(
      remark(isDoubtful ? 'nanoseconds' : 'likely-nanoseconds', source.lineOf(config, key), {
        field: key,
        name: became,
      }),
    );
  }
  const lineOf = (key: string): number | null => source.lineOf(config, key);
  found.remarks.push(...assumedSizes(is, config, lineOf), ...assumedMeanings(is, config, lineOf));
  const why = [...unknown.map((key) => reason('project-field', { key })), ...problems];
  found.lines.push({ part: '', line, found: became, is, became, why });
}
