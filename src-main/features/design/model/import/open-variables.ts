import { consumerName, type Design } from '../document.ts';
import { MAPPING_FUNCTION } from './command-values.ts';
import { assumed, type Remark } from './remark.ts';
import type { ImportSource } from './source.ts';

/**
 * Matches what tools and people write for a value to fill in: `${A}`, `$(A)`, `{{ a }}`, `<a>`, `__A__`, `%A%`, `@A@`.
 */
const VARIABLE = /\$\{[^{}]+\}|\$\([^()]+\)|\{\{[^{}]+\}\}|<[\w-]+>|(__|%|@)[A-Z][A-Z_]*\1/g;

/** Matches a variable without braces, as Kotlin, PHP and shells write it, but not a prefix of NATS such as `$KV`. */
export const BARE_VARIABLE = /\$(?!(?:SYS|JSC?|KV|O|SRV|NRG|MQTT)\b)[A-Za-z_]\w*/g;

/** The fields of a stream that have names and subjects inside. */
const NESTED = ['mirror', 'sources', 'republish', 'subject_transform', 'placement', 'metadata'];

/**
 * Names each variable, such as `${PREFIX}`, that is still in a name or a subject of an imported design. The tool that
 * reads the original file would fill it in.
 */
export function openVariables({ streams, consumers, roles, mappings }: Design, source: ImportSource): Remark[] {
  const names = [...streams, ...roles].map(({ name }) => name).concat(consumers.map(consumerName));
  const subjects = [
    ...streams.flatMap((stream) => stream.subjects ?? []),
    ...consumers.flatMap((consumer) => consumer.filter_subjects ?? consumer.filter_subject ?? []),
    ...streams.flatMap((stream) => NESTED.flatMap((field) => textsIn(stream[field]))),
    ...mappings.flatMap(textsIn),
    ...consumers.flatMap((consumer) => [consumer.stream, consumer['deliver_subject'], consumer['deliver_group']]),
  ].filter((value) => typeof value === 'string');
  const variables = [
    ...[...names, ...subjects].flatMap((text) => text.match(VARIABLE) ?? []),
    ...subjects.filter((text) => text.includes('.')).flatMap((text) => text.match(BARE_VARIABLE) ?? []),
    // In a name, `$NAME` counts as a variable only as a whole user name or destination: `$MQTT_msgs` is literal.
    ...roles.flatMap(({ name }) => name.match(/^\$\w+$/) ?? []),
    ...mappings.flatMap(({ to }) => to.flatMap(({ subject }) => subject.match(/^\$[A-Za-z_]\w*$/) ?? [])),
  ];
  return [...new Set(variables)].map((variable) =>
    assumed(
      `Jetlab cannot work out what ${variable} is. The design has it as written.`,
      source.lineWith(variable) ?? lineWithPart(source, variable),
    ),
  );
}

/** The texts in a value at any depth, without the functions of subject transforms. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value.replaceAll(MAPPING_FUNCTION, '*')];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

function lineWithPart(source: ImportSource, part: string): number | null {
  const offset = source.text.indexOf(part);
  return offset < 0 ? null : source.lineAt(offset);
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
  return tagged
    .filter(([, tag, value]) => tag !== undefined && taken.includes(`"${value}"`))
    .map(({ 1: tag, 2: value, index }) =>
      assumed(`Jetlab cannot work out what ${tag} ${value} is. The design has ${value}.`, source.lineAt(index)),
    );
}
