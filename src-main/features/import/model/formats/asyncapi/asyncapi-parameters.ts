import { PLACEHOLDER_TYPES, type Placeholder } from '#features/design/model/document.ts';
import { parameterOf } from '#features/design/model/export/asyncapi.ts';
import { fields, text, type Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';

/**
 * Adds the parameter of a channel to the design's placeholders. A design has only one placeholder per name, so this
 * returns remarks if the parameter differs from an earlier channel's parameter of the same name.
 *
 * @param parameters the parameters of the channels read so far, by name
 */
export function addParameter(
  own: Placeholder,
  parameters: Map<string, Placeholder>,
  placeholders: Map<string, Placeholder>,
  line: number | null,
): Remark[] {
  const { name } = own;
  const about = { name: `{${name}}` };
  const remarks: Remark[] = [];
  const earlier = parameters.get(name) ?? own;
  const values = earlier.values && own.values && [...new Set([...earlier.values, ...own.values])];
  if (earlier.type !== own.type)
    remarks.push(remark('parameter-type', line, { ...about, type: own.type, kept: earlier.type }));
  else if (values?.length !== earlier.values?.length || values?.length !== own.values?.length)
    remarks.push(remark('parameter-values', line, about));
  for (const field of ['description', 'examples', 'distinct'] as const)
    if (own[field] !== undefined && String(own[field]) !== String(earlier[field]))
      remarks.push(remark('parameter-field', line, { field, ...about }));
  parameters.set(name, { ...earlier, ...(values && { values }) });
  const known = placeholders.get(name);
  if (known !== undefined && earlier === own && JSON.stringify(parameterOf(known)) !== JSON.stringify(parameterOf(own)))
    remarks.push(remark('parameter-differs', line, about));
  if (known === undefined) placeholders.set(name, own);
  else if (known.type === 'enum' && values !== undefined) placeholders.set(name, { ...known, values });
  return remarks;
}

/** Converts the parameter of a channel to a placeholder. */
export function placeholderOf(name: string, parameter: Fields): Placeholder {
  const schema = fields(parameter['schema']);
  const values = strings(parameter['enum']) ?? strings(schema['enum']);
  const examples = strings(parameter['examples']) ?? strings(schema['examples']);
  const given = PLACEHOLDER_TYPES.find((type) => type === parameter['x-type']);
  const format = schema['format'];
  const type =
    given ??
    (values !== undefined
      ? 'enum'
      : format === 'uuid'
        ? 'uuid'
        : format === 'date'
          ? 'date'
          : schema['type'] === 'integer'
            ? 'integer'
            : 'string');
  const distinct = parameter['x-distinct'];
  const description = text(parameter['description']);
  return {
    name,
    type,
    values,
    examples,
    ...(typeof distinct === 'number' ? { distinct } : {}),
    ...(description === undefined || description === type ? {} : { description }),
  };
}

/** Reports that the type or format of a parameter is lost, because its placeholder accepts any string. */
export function lostType({ name, type }: Placeholder, parameter: Fields, line: number | null): Remark[] {
  const schema = fields(parameter['schema']);
  const given = text(parameter['x-type']) ?? text(schema['format']) ?? text(schema['type']) ?? type;
  const [format, about] = [text(schema['format']) ?? type, { name: `{${name}}` }];
  if (type !== 'string' && format !== type) return [remark('parameter-format', line, { format, ...about })];
  return type === 'string' && given !== type ? [remark('parameter-as-text', line, { ...about, given })] : [];
}

/**
 * Reports an `enum` or `examples` list that differs between a parameter and its schema. The parameter's own list takes
 * precedence.
 */
export function lostLists(name: string, parameter: Fields, lineOf: LineOf): Remark[] {
  const schema = fields(parameter['schema']);
  return ['enum', 'examples']
    .filter((list) => strings(parameter[list]) && strings(schema[list]))
    .filter((list) => JSON.stringify(parameter[list]) !== JSON.stringify(schema[list]))
    .map((list) => remark('parameter-list', lineOf(schema, list), { list, name: `{${name}}` }));
}

function strings(value: unknown): string[] | undefined {
  return Array.isArray(value) && value.length > 0 ? value.map(String) : undefined;
}
