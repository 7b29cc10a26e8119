import { parseConf, type ConfBlock, type ConfNode } from '#basics/nats/server-config/parse-conf.ts';
import type { TextProblem } from '#basics/yaml/read-yaml.ts';

/** A value in nats-server.conf. Numbers, sizes and durations are kept as strings. */
export type ConfValue = string | boolean | ConfValue[] | ConfMap;
export interface ConfMap {
  [key: string]: ConfValue;
}

interface Conf {
  value: ConfMap;
  includes: { file: string; offset: number }[];
  /** The variables that the text uses but does not define, such as environment variables. */
  open: Set<string>;
  /** The names of the variables that the text both defines and uses. */
  used: Set<string>;
  /** The offsets of unquoted subjects such as `$JS.API.>`, which the server takes for variables. */
  unquoted: number[];
  /** The keys that replace an earlier key of the same map. */
  repeated: { key: string; offset: number }[];
  /** For each map in `value`, the offsets of its keys in the text. Each key can also be looked up in lower case. */
  offsets: Map<unknown, Map<string, number>>;
}

/**
 * The file that an entry of `text` includes; `null` if the entry is not an include. The server accepts the keyword
 * `include` in any letter case, but only if it has no quotes and is not followed by `:` or `=`.
 */
export function includedName(text: string, { start, value }: ConfBlock['entries'][number]): string | null {
  if (!/^include\s+$/i.test(text.slice(start, value.start)) || value.kind === 'map' || value.kind === 'list')
    return null;
  return value.kind === 'text' ? value.value : text.slice(value.start, value.end);
}

/** Wraps options that have no includes or variables. */
export function plainConf(value: ConfMap): Conf {
  return { value, includes: [], open: new Set(), used: new Set(), unquoted: [], repeated: [], offsets: new Map() };
}

/** Reads a nats-server.conf as plain values. Replaces variables that the text defines. */
export function readConf(text: string): Conf | TextProblem {
  const file = parseConf(text);
  if ('offset' in file) return file;
  const conf = plainConf({});
  // Caches the value of each syntax node, so that a variable is evaluated only once, however often it is used.
  const values = new Map<ConfNode, ConfValue>();

  function valueOf(node: ConfNode): ConfValue {
    const value = values.get(node) ?? convert(node);
    values.set(node, value);
    return value;
  }

  function convert(node: ConfNode): ConfValue {
    if (node.kind === 'map') return mapOf(node);
    if (node.kind === 'list') return node.items.map(valueOf);
    if (node.kind === 'text' && /^\$\w+\./.test(text.slice(node.start, node.end))) conf.unquoted.push(node.start);
    if (node.kind !== 'variable') return node.value;
    if (node.target === null) conf.open.add(`$${node.name}`);
    else conf.used.add(node.name);
    return node.target === null ? `$${node.name}` : valueOf(node.target);
  }

  function mapOf({ entries }: ConfBlock): ConfMap {
    const own = new Map<string, ConfValue>();
    for (const entry of entries) {
      const { key, start, value } = entry;
      const included = includedName(text, entry);
      if (own.has(key)) conf.repeated.push({ key, offset: start });
      if (included === null) own.set(key, valueOf(value));
      else conf.includes.push({ file: included, offset: start });
    }
    const map = Object.fromEntries(own);
    conf.offsets.set(
      map,
      new Map(
        entries.flatMap(({ key, start }) => [
          [key.toLowerCase(), start],
          [key, start],
        ]),
      ),
    );
    return map;
  }

  return { ...conf, value: mapOf(file) };
}
