import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { isMqttStream } from '#basics/nats/mqtt-streams.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { withoutServerFields, type LiveAssets } from '#features/design/model/compare/live.ts';
import { emptyDesign, type Design, type Placeholder, type PlannedSubject } from '#features/design/model/document.ts';
import { placeholderAccepts } from '#features/design/model/placeholder.ts';
import { isRelay } from './rename/relay.ts';
import { newLevel, overlay, tokensOf, type Level, type Seen, type SeenTree } from './traffic/seen-tree.ts';

/** A token that Jetlab suggests as a placeholder, for the user to confirm. */
export interface Inference {
  path: string;
  name: string;
  type: Placeholder['type'];
  values: string[];
  distinct: number;
  because: string;
}

/** A level of the subject tree with this many distinct tokens becomes a placeholder. */
const MANY = 12;
/** The maximum number of distinct values that a suggested placeholder lists. */
const LISTED = 24;
const SHAPES = ['uuid', 'date', 'integer'] as const;
const GENERATED = /^(?=.*\d)[A-Za-z0-9_-]{6,}$/;

/**
 * Creates a design from the subjects of the cluster. A level of the subject tree becomes a placeholder if it has many
 * different tokens, or tokens that look generated (numbers, ids, dates). The branches below that level are then merged.
 * All other tokens stay literal.
 *
 * @param withBuckets whether the design also gets the streams of KV buckets and object stores
 */
export function discover(
  live: LiveAssets,
  { tree, seconds }: { tree: SeenTree; seconds: number },
  name: string,
  { withBuckets = false } = {},
): { design: Design; inferences: Inference[]; seen: Map<string, Seen> } {
  for (const stream of live.streams) {
    for (const subject of stream.subjects ?? []) {
      // Add each stream subject that has no wildcards to the design, even if no message was seen on it.
      if (!/[*>]/.test(subject) && !subject.startsWith('$')) tree.add(subject, { messages: 0 });
    }
  }
  const inferences: Inference[] = [];
  const found = new Map<string, Seen>();
  const names = new Set<string>();
  collect(tree.root, [], { inferences, found, names });
  const subjects = [...found].map(([subject, { messages, bytes }]): PlannedSubject => {
    const rate = messages / Math.max(seconds, 1e-3);
    const size = messages === 0 ? 0 : Math.round(bytes / messages);
    return {
      subject,
      ...(rate > 0 ? { rate: Math.round(rate * 100) / 100 } : {}),
      ...(size > 0 ? { size } : {}),
    };
  });
  const isWanted = (stream: string): boolean => !isMqttStream(stream) && (withBuckets || !isBucketStream(stream));
  const streams = live.streams.filter((stream) => isWanted(stream.name) && !isRelay(stream.name));
  const placeholders = inferences.map(({ name: of, type, values, distinct }): Placeholder => {
    const given: Partial<Placeholder> = type === 'enum' ? { values } : { examples: values.slice(0, 3), distinct };
    return { name: of, type, ...given };
  });
  const stored = streams.flatMap((stream) => stream.subjects ?? []);
  return {
    design: {
      ...emptyDesign(name),
      placeholders,
      subjects: subjects.map((planned) => ({
        ...planned,
        durability: stored.some((pattern) => isSubset(planned.subject.replace(/\{[^{}.]+\}/g, '*'), pattern))
          ? ('loss-critical' as const)
          : ('loss-tolerant' as const),
      })),
      streams: streams.map(withoutServerFields),
      consumers: live.consumers
        .filter((consumer) => consumer.durable_name !== undefined && isWanted(consumer.stream))
        .map(withoutServerFields),
      mappings: [...live.mappings],
      roles: [...live.roles],
    },
    inferences,
    seen: found,
  };
}

function collect(
  level: Level,
  path: string[],
  into: { inferences: Inference[]; found: Map<string, Seen>; names: Set<string> },
): void {
  if (level.seen !== null && path.length > 0) into.found.set(path.join('.'), level.seen);
  const tokens = tokensOf(level);
  const isFirst = path.length === 0 && level.tokens === null;
  const shape = isFirst ? null : (shapeOf(tokens) ?? alikeBelow(level));
  if (shape === null) {
    for (const [token, child] of level.children) collect(child, [...path, token], into);
    return;
  }
  const name = freeName(nameFor(path, shape.type), into.names);
  into.inferences.push({
    path: [...path, '*'].join('.'),
    name,
    type: shape.type,
    values: tokens.slice(0, LISTED),
    distinct: tokens.length,
    because: shape.because,
  });
  const merged = newLevel();
  for (const child of level.children.values()) overlay(merged, child);
  collect(merged, [...path, `{${name}}`], into);
}

function shapeOf(tokens: readonly string[]): { type: Placeholder['type']; because: string } | null {
  if (tokens.length === 0) return null;
  for (const type of SHAPES) {
    if (tokens.every((token) => placeholderAccepts({ name: 'x', type }, token))) {
      return { type, because: `every value is ${type === 'integer' ? 'a whole number' : `a ${type}`}` };
    }
  }
  const slugs = tokens.every((token) => placeholderAccepts({ name: 'x', type: 'slug' }, token));
  if (tokens.length >= 2 && tokens.every((token) => GENERATED.test(token))) {
    return { type: slugs ? 'slug' : 'string', because: 'every value has digits and looks generated' };
  }
  if (tokens.length >= MANY) {
    if (tokens.length <= LISTED) return { type: 'enum', because: `there are ${tokens.length} different values` };
    return { type: slugs ? 'slug' : 'string', because: `there are ${tokens.length} different values` };
  }
  return null;
}

/**
 * Suggests a placeholder for sibling tokens that have the same branches below them: `orders.eu` and `orders.us`, each
 * with `created` and `paid`.
 */
function alikeBelow(level: Level): { type: Placeholder['type']; because: string } | null {
  if (level.children.size < 2) return null;
  const below = [...level.children.values()].map((child) => skeletonOf(child));
  const union = new Set(below.flatMap((item) => [...item]));
  if (below.some((item) => item.size < 2 || item.size * 2 <= union.size)) return null;
  const type = level.children.size <= LISTED ? 'enum' : 'string';
  return { type, because: 'each value has the same branches below it' };
}

/** Returns the token paths below a node of the subject tree, with `*` in place of tokens that look generated. */
function skeletonOf(level: Level): Set<string> {
  const paths = new Set<string>();
  const isMadeUp = shapeOf(tokensOf(level)) !== null;
  for (const [token, child] of level.children) {
    const key = isMadeUp ? '*' : token;
    if (child.seen !== null || child.children.size === 0) paths.add(key);
    for (const rest of skeletonOf(child)) paths.add(`${key}.${rest}`);
    if (paths.size > 1_000) break;
  }
  return paths;
}

/** Derives a placeholder's name from the literal token before it: `orders` -> `orderId`. */
export function nameFor(path: readonly string[], type: Placeholder['type']): string {
  const before = path.findLast((token) => !token.startsWith('{')) ?? 'value';
  const word = before
    .replace(/[^A-Za-z0-9]+(.)?/g, (_, letter: string | undefined) => (letter ?? '').toUpperCase())
    .replace(/s$/, '');
  if (type === 'date') return `${word}Date`;
  return type === 'enum' ? `${word}Name` : `${word}Id`;
}

function freeName(wanted: string, taken: Set<string>): string {
  let name = wanted;
  for (let n = 2; taken.has(name); n += 1) name = `${wanted}${n}`;
  taken.add(name);
  return name;
}
