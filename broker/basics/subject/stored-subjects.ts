import type { StreamConfig, StreamSource } from '../nats/stream-config/schema.ts';
import { isSubset, subjectsCollide } from './subject.ts';
import { parseTransform, transformImage } from './transform/transform.ts';

type Config = Pick<StreamConfig, 'subjects' | 'subject_transform' | 'mirror' | 'sources'>;

/**
 * Returns the subjects under which a stream stores its messages: those published to it, and those that it copies as a
 * mirror or from sources. Returns `null` if the stream copies from a stream that is not in `others`.
 *
 * @param others the configurations of the streams that it mirrors or sources, directly or indirectly
 */
export function storedSubjects(config: Config, others: ReadonlyMap<string, Config>): string[] | null {
  return storedBy(config, others, []);
}

/**
 * Whether a message that a stream stores can match one of the filters; `null` if that is unknown. Without filters,
 * every message matches.
 *
 * @param stored the result of `storedSubjects`
 */
export function canMatch(filters: readonly string[], stored: readonly string[] | null): boolean | null {
  if (filters.length === 0) return true;
  return stored && filters.some((filter) => stored.some((subject) => subjectsCollide(filter, subject)));
}

function storedBy(config: Config, others: ReadonlyMap<string, Config>, passed: readonly Config[]): string[] | null {
  // Stops at a cycle: two streams can copy each other.
  if (passed.includes(config)) return [];
  const taken = [...(config.subjects ?? [])];
  for (const from of [...(config.mirror ? [config.mirror] : []), ...(config.sources ?? [])]) {
    const origin = from.external ? undefined : others.get(from.name);
    const stored = origin && storedBy(origin, others, [...passed, config]);
    if (!stored) return null;
    taken.push(...copied(from, stored));
  }
  const { src, dest } = config.subject_transform ?? {};
  return dest === undefined ? taken : renamed(taken, src || '>', dest, 'and others');
}

function copied({ filter_subject: filter, subject_transforms: transforms }: StreamSource, stored: string[]): string[] {
  if ((transforms ?? []).length > 0)
    return (transforms ?? []).flatMap(({ src, dest }) => renamed(stored, src || '>', dest, 'only'));
  return filter ? renamed(stored, filter, '', 'only') : stored;
}

/**
 * Returns the subjects after a transform from `source` to `destination`. Subjects that do not match `source` are
 * dropped if `which` is `only`, and kept otherwise. An empty `destination` renames nothing.
 */
function renamed(subjects: string[], source: string, destination: string, which: 'only' | 'and others'): string[] {
  const concerned = subjects.filter((subject) => subjectsCollide(subject, source));
  const others = which === 'only' ? [] : subjects.filter((subject) => !isSubset(subject, source));
  if (concerned.length === 0) return others;
  const { transform } = destination === '' ? { transform: null } : parseTransform(source, destination);
  if (transform !== null) return [...others, transformImage(transform)];
  return [...others, ...concerned.map((subject) => (isSubset(subject, source) ? subject : source))];
}
