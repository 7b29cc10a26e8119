import type { NamedLine } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/** Matches a key that only groups settings, also as a part of a key with dots. */
const GROUP =
  /^(?:nats|jetstream|mqtt|kafka|rabbit(?:mq)?|amqp|broker|messaging|spring|cloud|bindings|app|application|config|settings)$/i;
/** Matches the key of names that also says how they are used, such as `publish_subjects`. */
const WITH_USE = /^(?:pub|sub(?!j)|produc|consum|in|out|filter|reply|send|receiv|listen|read|write)/i;

/**
 * Finds the keys above the names in a file of settings, and those of empty maps. They can be streams, consumers,
 * services or directions, which a list of subjects lacks.
 *
 * @param holdsNames tells whether the value of a key was read as names
 */
export function keysAbove(value: unknown, holdsNames: (key: string) => boolean, source: ImportSource): NamedLine[] {
  const places: NamedLine[] = [];
  const visit = (holder: unknown, parent: string): boolean => {
    if (holder === null || typeof holder !== 'object') return false;
    const entries = Object.entries(holder);
    const leading = entries.filter(([key, inner]) => holdsNames(key) || visit(inner, key));
    for (const [key] of Array.isArray(holder) ? [] : leading)
      if (holdsNames(key) ? WITH_USE.test(key) : !isGroup(key, parent)) places.push([key, source.lineOf(holder, key)]);
    return leading.length > 0 || entries.length === 0;
  };
  visit(value, '');
  return places;
}

/** Whether a key only groups settings, as `nats` and `app.config` do. */
export function isGroup(key: string, parent = ''): boolean {
  const parts = [parent.split('.').at(-1), ...key.split('.')];
  // Only in the name of Spring Cloud Stream is "stream" no stream.
  return parts.slice(1).every((part = '', at) => GROUP.test(part) || (part === 'stream' && parts[at] === 'cloud'));
}
