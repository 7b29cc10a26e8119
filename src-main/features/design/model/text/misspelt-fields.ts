import { nearestName } from '#basics/text/nearest-name.ts';
import { UNITS } from '#features/codegen/model/config/field-units.ts';
import { isServerField, type PlannedConsumer, type PlannedStream } from '../document.ts';

/**
 * Finds the fields of a stream or a consumer, and of its environments, that are near a field of the server. Other
 * unknown fields pass, because a newer server may know them.
 */
export function misspeltFields(
  kind: 'stream' | 'consumer',
  item: PlannedStream | PlannedConsumer,
): { path: string[]; nearest: string }[] {
  const ofEnvironments = Object.entries(item.environments ?? {}).flatMap(([name, own]) =>
    Object.keys(own).map((key) => ['environments', name, key]),
  );
  return [...Object.keys(item).map((key) => [key]), ...ofEnvironments].flatMap((path) => {
    const key = path.at(-1) ?? '';
    if (key === 'stream' || !isServerField(key) || Object.hasOwn(UNITS[kind], key)) return [];
    const nearest = key === 'replicas' ? 'num_replicas' : nearestName(key, Object.keys(UNITS[kind]));
    return nearest === null ? [] : { path, nearest };
  });
}
