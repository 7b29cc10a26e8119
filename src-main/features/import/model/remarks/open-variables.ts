import type { Design } from '#features/design/model/document.ts';
import type { ImportSource } from '../source/source.ts';
import { remark, type Remark } from './remark.ts';

/**
 * Matches what tools and people write for a value to fill in: `${A}`, `$(A)`, `{{ a }}`, `<a>`, `__A__`, `%A%`, `@A@`.
 */
const VARIABLE = /\$\{[^{}]+\}|\$\([^()]+\)|\{\{[^{}]+\}\}|<[\w-]+>|(__|%|@)[A-Z][A-Z_]*\1/g;

/** Matches a variable without braces, as Kotlin, PHP and shells write it, but no prefix such as `$KV` or `$share`. */
export const BARE_VARIABLE = /\$(?!(?:SYS|JSC?|KV|O|SRV|NRG|MQTT|share|aws)\b)[A-Za-z_]\w*/g;

/** Matches a function in the destination of a transform, such as `{{wildcard(1)}}`. */
export const MAPPING_FUNCTION = /\{\{\s*\w+\s*\([^)]*\)\s*\}\}/g;

/** Says that a variable is taken as unset. The account shows no default that can be a secret. */
export function variableDefault(variable: string, value: string, line: number): Remark {
  const isSecret = /(?:PASS|PASSWORD|TOKEN|CREDS|SECRET|KEY)$/i.test(variable) || value.includes('@');
  // The default of an inner variable can be one too.
  const shown = value.replaceAll(/(\$\{\w+):?-[^{}]*\}/g, '$1}');
  return isSecret
    ? remark('secret-default', line, { variable })
    : remark('variable-default', line, { variable, value: shown });
}

/** Matches a value that is only a variable as `envsubst` reads it. A name such as `$MQTT_msgs` is literal. */
const WHOLE_VARIABLE = /^\$(?!(?:SYS|G)$)[A-Z][A-Z\d_]*$/;

/**
 * Names each variable, such as `${PREFIX}`, that is still in a text of an imported design. The tool that
 * reads the original file would fill it in.
 */
export function openVariables(
  { subjects, streams, consumers, roles, mappings, accounts }: Design,
  source: ImportSource,
): Remark[] {
  const configs = [...streams, ...consumers];
  const texts = textsIn([
    configs.map(({ description: _, ...config }) => config),
    roles.map(({ name, publish, subscribe }) => [name, publish, subscribe]),
    subjects.map(({ publishers, subscribers }) => [publishers, subscribers]),
    mappings,
    accounts,
  ]);
  const descriptions = textsIn(configs.map((config) => config['description']));
  const variables = [
    ...texts.flatMap((text) => text.match(VARIABLE) ?? []),
    ...texts.flatMap((text) => text.match(text.includes('.') ? BARE_VARIABLE : WHOLE_VARIABLE) ?? []),
    ...textsIn(configs.map(({ name, durable_name: durable, subjects: own }) => [name, durable, own])).flatMap(
      (text) => [...(text.match(BARE_VARIABLE) ?? []), ...(text.match(/%(?:\(\w+\))?[sdv](?![a-z\d])/g) ?? [])],
    ),
    // A description can have `<id>` or `$5` as plain text.
    ...descriptions.flatMap((text) => text.match(/\$\{\w+\}/g) ?? []),
    // The configuration of a server also has variables in lower case.
    ...roles.flatMap(({ name }) => name.match(/^\$\w+$/) ?? []),
    ...textsIn(accounts).flatMap((text) => text.match(/^\$[a-z]\w*$/) ?? []),
    ...mappings.flatMap(({ to }) => to.flatMap(({ subject }) => subject.match(/^\$[A-Za-z_]\w*$/) ?? [])),
  ];
  return [...new Set(variables)].map((variable) =>
    remark('unknown-value', lineOfVariable(variable, [...texts, ...descriptions], source), { written: variable }),
  );
}

/** Matches a placeholder or another broker's wildcard, such as `{id}`, `:id` or `#`, but no variable. */
const PLACEHOLDER = /(?<![${])\{[^{}]+\}|[./](?:[+#]|:\w+|\[[^[\]]+\]|\(?[\w-]+(?:\|[\w-]+)+\)?|\*\*)(?:[./]|$)/;

/** Names the subjects with a placeholder in the parts of a design that go to a server, for which it is plain text. */
export function literalPlaceholders(
  { streams, consumers, roles, mappings, accounts }: Design,
  source: ImportSource,
): Remark[] {
  const texts = textsIn([
    [...streams, ...consumers].map(({ description: _description, metadata: _metadata, ...config }) => config),
    roles.map(({ publish, subscribe }) => [publish, subscribe]),
    mappings,
    accounts,
  ]);
  return [...new Set(texts)]
    .filter((text) => PLACEHOLDER.test(text) && !/\s.*\s/.test(text))
    .map((text) => remark('literal-placeholder', source.lineWithPart(text), { text }));
}

/** The keys and texts in a value at any depth, without the functions of subject transforms. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value.replaceAll(MAPPING_FUNCTION, '*')];
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(textsIn) : [];
}

/** The line of a variable that a text of the design has. Elsewhere in the file, the same variable can be filled in. */
function lineOfVariable(variable: string, texts: readonly string[], source: ImportSource): number | null {
  const whole = texts.find((text) => text.includes(variable)) ?? variable;
  // Quotes and escapes are what keeps a shell or a server from filling it in.
  const spellings = [`'${whole}'`, whole.replace(variable, () => `\\${variable}`), `"${whole}"`, whole, variable];
  return spellings.reduce<number | null>((line, part) => line ?? source.lineWithPart(part), null);
}

/**
 * Matches a value with a YAML tag of another tool, such as `!secret door_topic`. Also matches comments, to skip them.
 */
const TAGGED = /#.*|(?<=[:,[-] {0,20})(![A-Za-z]\w*) +["']?([^\s"',\]}]+)/g;

/**
 * Reports each tagged YAML value, such as `!secret door_topic`, that the design has taken literally. The tool that owns
 * the file would replace it with another value.
 */
export function takenTags(design: Design, source: ImportSource): Remark[] {
  const tagged = typeof source.documents[0] === 'object' ? [...source.text.matchAll(TAGGED)] : [];
  const taken = tagged.length === 0 ? '' : JSON.stringify(design);
  const numbers = new Set(taken.match(/(?<=(?<!"version"):)\d+/g));
  return tagged
    .filter(([, tag, value]) => tag !== undefined && (taken.includes(`"${value}"`) || numbers.has(value ?? '')))
    .map(({ 1: tag = '', 2: value = '', index }) => remark('unknown-tag', source.lineAt(index), { tag, value }));
}
