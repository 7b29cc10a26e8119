import { readTerraform, type ToolConfig } from '#features/codegen/model/config/read-tool.ts';
import { reason, toolProblems, type Reason } from '../../remarks/remark.ts';
import { withoutIgnored } from '../../values/ignored-by-tools.ts';
import { openIn, type HclObject, type HclValue } from './hcl-values.ts';
import type { HclBlock } from './hcl.ts';

type OnWildcard = (subject: string, written: string) => void;

const NAMES = new Set(['stream_id', 'name', 'durable_name']);
const SUBJECTS = new Set(['subjects', 'filter_subject', 'filter_subjects']);
/** The blocks that Terraform reads, and not its provider. */
const OF_TERRAFORM = new Set(['lifecycle', 'timeouts']);
/** The fields that decide whether the provider ignores other fields. */
const DECIDING = new Set(['delivery_subject', 'placement_cluster', 'mirror', 'republish_source']);

/**
 * Converts a resource to a stream or consumer configuration. An unresolved value becomes a wildcard in a subject, stays
 * as text in a name, and is otherwise left out and listed in `problems`.
 *
 * @param own the `count` or `each` of the instance
 */
export function configOf(
  kind: 'stream' | 'consumer',
  block: HclBlock,
  own: HclObject,
  onWildcard: OnWildcard,
): Omit<ToolConfig, 'problems'> & { problems: Reason[] } {
  const { count: _count, for_each: _each, provider: _provider, depends_on: _after, ...given } = block.attributes(own);
  const inner = block.blocks.filter(({ type }) => !OF_TERRAFORM.has(type));
  const known: Record<string, unknown> = {};
  const open = new Map<string, Reason>();
  for (const [field, value] of Object.entries({ ...given, ...valuesOf(inner, own) })) {
    const expressions = openIn(value);
    if (NAMES.has(field)) known[field] = String(value);
    else if (expressions.length === 0) known[field] = value;
    else if (!SUBJECTS.has(field)) open.set(field, reason('terraform-open-field', { field, expressions }));
    else {
      open.set(field, reason('terraform-open-subject', { expressions: expressions.join(' and '), field }));
      if (field === 'filter_subject' || Array.isArray(value)) known[field] = withoutOpen(value, onWildcard);
    }
  }
  const read = readTerraform(kind, known, [...open.keys()]);
  const problems = [...toolProblems(read.problems), ...open.values()];
  for (const { type } of block.blocks) if (OF_TERRAFORM.has(type)) problems.push(reason('terraform-block', { type }));
  const isCertain = ![...open.keys()].some((field) => DECIDING.has(field));
  return { ...read, config: isCertain ? withoutIgnored('the provider', read.config, problems) : read.config, problems };
}

/** The values of blocks, as one list for each type of block. */
function valuesOf(blocks: readonly HclBlock[], own: HclObject): HclObject {
  return Object.fromEntries(
    [...Map.groupBy(blocks, ({ type }) => type)].map(([type, same]) => [
      type,
      same.map((block) => ({ ...block.attributes(own), ...valuesOf(block.blocks, own) })),
    ]),
  );
}

/** Replaces each unresolved token of a subject with a wildcard. */
function withoutOpen(value: HclValue, onWildcard: OnWildcard): HclValue {
  if (Array.isArray(value)) return value.map((item) => withoutOpen(item, onWildcard));
  // An expression can have braces of its own.
  const widened = String(value).replaceAll(/(?:[^.]*?\$\{(?:[^{}]|\{[^{}]*\})*\})+[^.]*/g, '*');
  if (widened !== String(value)) onWildcard(widened, String(value));
  return widened;
}
