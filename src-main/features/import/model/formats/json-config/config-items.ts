import { configIn } from '#features/config/model/config-in.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import type { ImportSource } from '../../source/source.ts';
import { fieldNamed } from '../../values/field-names.ts';

/** The fields that hold lists in API responses and monitoring pages. */
const LISTS = ['streams', 'consumers', 'account_details', 'stream_detail', 'consumer_detail'];

/** The items of a list, or of the lists inside an API response, each with its account if the response names it. */
export function itemsIn(value: unknown, outer: string): { value: unknown; account: string }[] {
  const map = fields(value);
  const account = ('stream_detail' in map ? text(map['name']) : undefined) ?? outer;
  const inside = (item: unknown) => itemsIn(item, account);
  if (Array.isArray(value)) return value.flatMap(inside);
  // Unwrap the output of `nats server request`, which puts each server's response into `data`.
  if ('server' in map && 'data' in map) return inside(map['data']);
  // An account without streams has only its limits and its usage.
  if ('id' in map && 'reserved_storage' in map && !('stream_detail' in map)) return [];
  const lists = LISTS.flatMap((list) => items(map[list]));
  const isAnswer = text(map['type'])?.startsWith('io.nats.jetstream.api.') === true || 'account_details' in map;
  if (isAnswer && lists.length > 0) return lists.flatMap(inside);
  const inner = [map['stream_detail'], map['consumer_detail']].flatMap(items);
  if (inner.length > 0) return [...('config' in map ? [{ value, account }] : []), ...inner.flatMap(inside)];
  return [{ value: backupIn(map) ?? value, account }];
}

/** The configuration in a file of `nats account backup`. */
function backupIn({ type, configuration }: Fields): unknown {
  if ((type !== 'stream' && type !== 'consumer') || typeof configuration !== 'string') return undefined;
  // Declare `atob` by hand: Node and the browser both have it, but this layer is compiled without their types.
  const { atob } = globalThis as unknown as { atob(text: string): string };
  try {
    const bytes = [...atob(configuration)].map((item) => item.charCodeAt(0).toString(16).padStart(2, '0'));
    return JSON.parse(decodeURIComponent(bytes.map((byte) => `%${byte}`).join(''))) as unknown;
  } catch {
    return undefined;
  }
}

/**
 * Returns the configuration of a stream or consumer if `value` holds one; otherwise `null`. In the result, `stream` is
 * the name of a consumer's stream, or `null` if the configuration is a stream's.
 */
export function assetOf(value: unknown, source: ImportSource): { stream: string | null; config: Fields } | null {
  const item = fields(value);
  const stream = source.writtenOf(item, 'stream_name' in item ? 'stream_name' : 'stream');
  const own = fields(configIn(value));
  if (isConsumerConfig(own, item)) return { stream: stream ?? '', config: own };
  // The server reads the keys in any letter case.
  const { subjects, mirror, sources, retention, storage, name } =
    hasOnlyFields('stream', own) && Object.keys(own).length > 2
      ? Object.fromEntries(Object.entries(own).map(([key, inner]) => [key.toLowerCase(), inner]))
      : own;
  const isNamed = name !== undefined && /^(?:file|memory)$/.test(String(storage)) && hasOnlyFields('stream', own);
  const isSubjects = Array.isArray(subjects) && subjects.every((subject) => typeof subject !== 'object');
  const isCopy = 'name' in fields(mirror) || Array.isArray(sources);
  const isSaid = Object.keys(own).some((key) => key !== 'subjects' && key !== 'description');
  const isStream =
    (isSubjects && isSaid) ||
    (subjects === undefined && (isCopy || isNamed || (retention !== undefined && storage !== undefined)));
  return isStream && !('version' in own) ? { stream: null, config: own } : null;
}

/** Whether a configuration is a consumer's, by its own fields or those of the request or response that holds it. */
function isConsumerConfig(config: Fields, holder: Fields): boolean {
  const isInRequest = config !== holder && 'stream_name' in holder && 'durable_name' in config;
  // The settings of a program can have a `durable_name` too.
  const isDurable = 'durable_name' in config && hasOnlyFields('consumer', config);
  return 'ack_policy' in config || 'deliver_policy' in config || isInRequest || isDurable;
}

function hasOnlyFields(kind: 'stream' | 'consumer', config: Fields): boolean {
  return Object.keys(config).every((key) => key === 'stream_name' || fieldNamed(kind, key) !== null);
}

/** The keys beside the configurations of a document, such as `state`, that the import does not read. */
export function besideConfigs(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(besideConfigs);
  const { config, ...others } = fields(value);
  const { name, durable_name: durable } = fields(config);
  const ofStream = isConsumerConfig(fields(config), others) && ('stream_name' in others ? 'stream_name' : 'stream');
  const isRead = (key: string): boolean =>
    key === 'name'
      ? others[key] === (durable ?? name)
      : key === 'type'
        ? String(others[key]).startsWith('io.nats.')
        : key === ofStream && typeof others[key] !== 'object';
  return config === undefined
    ? []
    : Object.keys(others).filter((key) => !isRead(key) && !(LISTS.includes(key) && Array.isArray(others[key])));
}
