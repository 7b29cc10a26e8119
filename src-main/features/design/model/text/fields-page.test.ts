import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { Design } from '../document.ts';
import { rulesJsonSchema } from '../house/house-rules.ts';

const PAGE = join(import.meta.dirname, '../../../../../docs/reference/design-fields.md');
const UPDATE = 'npx vitest run --project unit --update=true fields-page';

/** The keywords of a JSON Schema that the page shows. */
interface Schema {
  type?: string | string[];
  description?: string;
  enum?: unknown[];
  anyOf?: Schema[];
  items?: Schema;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
}

test('the reference has every field of a design and of the rules for names', async () => {
  // The published schema has references in place of repeated parts. This one repeats them, so each can be read in place.
  const design = z.toJSONSchema(Design, { io: 'input', unrepresentable: 'any' }) as Schema;
  const parts = fieldsOf(design).filter(([, field]) => fieldsOf(field).length > 0);
  const page = [
    '# Reference: the fields of a design\n',
    `<!-- This page is written from the schemas: ${UPDATE} -->\n`,
    '[Design your subjects and streams](../design.md) has the tasks. For your editor, `resources/schemas` has both JSON Schemas.',
    'Streams and consumers also take every field of the server, with durations such as `30d` and sizes such as `1GiB`.\n',
    section('The file', fieldsOf(design).map(row)),
    ...parts.map(([name, part]) => section(`\`${name}\``, rowsOf(part))),
    section('Rules for names', rowsOf(rulesJsonSchema())),
  ];

  await expect(page.join('\n')).toMatchFileSnapshot(PAGE);
});

function section(title: string, rows: string[]): string {
  return `## ${title}\n\n| field | value | |\n|---|---|---|\n${rows.join('\n')}\n`;
}

/** The fields of an object, of the items of a list, or of the values of a map, whose keys are shown as NAME. */
function fieldsOf({ properties, items, anyOf, additionalProperties: values }: Schema): [string, Schema][] {
  if (properties) return Object.entries(properties).filter(([name]) => name !== '$schema');
  if (typeof values === 'object') return fieldsOf(values).map(([name, field]) => [`NAME.${name}`, field]);
  return items ? fieldsOf(items) : (anyOf ?? []).flatMap(fieldsOf);
}

function rowsOf(schema: Schema, prefix = ''): string[] {
  return fieldsOf(schema).flatMap(([name, field]) => [
    row([prefix + name, field]),
    ...rowsOf(field, `${prefix}${name}.`),
  ]);
}

function row([name, field]: [string, Schema]): string {
  const description = (field.description ?? '').replaceAll(/[*_<|]/g, String.raw`\$&`);
  return `| \`${name}\` | ${valueOf(field)} | ${description} |`;
}

function valueOf({ enum: choices, anyOf, type = 'any' }: Schema): string {
  if (choices) return choices.map((choice) => `\`${String(choice)}\``).join(', ');
  if (anyOf) return [...new Set(anyOf.map(valueOf))].join(' or ');
  return [type].flat().join(' or ').replace('array', 'list');
}
