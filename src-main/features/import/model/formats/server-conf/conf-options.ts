import { fields, hasInside, type Fields } from '../../imported-design.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';
import type { ImportSource } from '../../source/source.ts';
import { plainConf, readConf, type ConfMap } from './conf-reader.ts';

/** Matches the nats-server.conf options from which a design can be imported. A file must have at least one of them. */
const PLANNED =
  /^(?:[^#\n]*?["']?\b(?:accounts|authorization|mappings|maps)|Accounts|ACCOUNTS|Authorization|AUTHORIZATION|Mappings|MAPPINGS)["']?\s*[:=]?\s*\{/m;

const PLANNED_KEYS = ['accounts', 'authorization', 'mappings', 'maps'];

/** The maximum depth to search for the options. In the NATS Helm chart they are under `config.merge`. */
const MAX_LEVELS = 4;

/**
 * Parses the server options, from the server's own syntax or from YAML. Returns `null` if the text has no options that
 * a design uses.
 */
export function optionsIn(source: ImportSource): ReturnType<typeof readConf> | null {
  const conf = PLANNED.test(source.text) ? readConf(entryOfConfigMap(source)?.text ?? source.text) : null;
  // Prefer the server's syntax: some configurations are valid YAML too, but YAML has no variables.
  if (
    conf !== null &&
    !('offset' in conf) &&
    Object.keys(conf.value).some((key) => PLANNED_KEYS.includes(key.toLowerCase()))
  )
    return conf;
  const inYaml = source.documents.map((document) => accountsIn(document, 0)).find((fields) => fields !== null);
  return inYaml === undefined ? conf : plainConf(inYaml as ConfMap);
}

/** Matches an entry of YAML with a literal block. Captures the line with its key, the key, and the block. */
const LITERAL_BLOCK = /^(( +)([\w.-]+): *\|[-+]? *\n)((?:\2 .*\n?| *\n)+)/gm;

/** The only configuration in a ConfigMap. Blanks before its `text` keep the offsets of the file. */
export function entryOfConfigMap({ text }: ImportSource): { key: string; offset: number; text: string } | null {
  if (!/^kind: *ConfigMap$/m.test(text)) return null;
  const [entry, other] = [...text.matchAll(LITERAL_BLOCK)].filter(({ 4: block = '' }) => PLANNED.test(block));
  if (entry === undefined || other !== undefined) return null;
  const { 1: head = '', 3: key = '', 4: block = '', index: offset } = entry;
  return { key, offset, text: ' '.repeat(offset + head.length) + block };
}

/** The part of a YAML file that has the options of the server, such as the values of a Helm chart. */
function accountsIn(value: unknown, depth: number): Fields | null {
  const map = fields(value);
  const owners = [...Object.values(fields(map['accounts'])), map['authorization']].map(fields);
  if (owners.some((owner) => Array.isArray(owner['users']))) return map;
  if (depth > MAX_LEVELS) return null;
  return Object.values(map).reduce<Fields | null>((found, item) => found ?? accountsIn(item, depth + 1), null);
}

/**
 * Returns the paths and lines of the fields in a YAML file that lie outside the server's options, such as the other
 * values of a Helm chart.
 */
export function besideOptions(value: unknown, options: unknown, lineOf: LineOf, path = ''): [string, number | null][] {
  if (value === options || typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    hasInside(inner, options)
      ? besideOptions(inner, options, lineOf, `${path}${key}.`)
      : [[`${path}${key}`, lineOf(value, key)]],
  );
}
