import { z } from 'zod';
import type { OutputOf } from '#features/contracts.ts';
import { TEMPLATE_FIELDS } from '#features/message/model/message-template.ts';
import { choicesAsWritten, type SchemaField } from '#features/message/model/payload-schema.ts';
import { keysIn, cursorContextAt, type CursorContext } from '../../model/request/cursor-context.ts';
import { RequestSequence, SingleRequest } from '../../model/request/request-file.ts';

type Completed = OutputOf<'request.complete'>;
type Option = Completed['options'][number];

/** The names that a request can refer to. */
export interface Known {
  subjects(typed: string): Promise<{ subject: string; from: string }[]>;
  fields(subject: string): SchemaField[];
  /** The names of the variables that the project's environments define. */
  variables: readonly string[];
}

interface Shape {
  properties?: Record<string, Shape>;
  items?: Shape;
  enum?: unknown[];
  type?: unknown;
  description?: string;
}

let file: Shape | null = null;

/** Returns the JSON Schema properties of a request file, merged from `SingleRequest` and `RequestSequence`. */
function fileShape(): Shape {
  const shapeOf = (schema: z.ZodType): Shape => z.toJSONSchema(schema, { io: 'input' }) as Shape;
  return (file ??= { properties: { ...shapeOf(SingleRequest).properties, ...shapeOf(RequestSequence).properties } });
}

/**
 * Returns the completions at a position in a request file. They can be fields of the request, subjects, body fields
 * from the subject's schema, or variables.
 */
export async function completeRequest(text: string, position: number, known: Known): Promise<Completed> {
  const field = /\{\{\s*([\w.-]*)$/.exec(text.slice(Math.max(0, position - 100), position));
  if (field) return { from: position - (field[1] ?? '').length, options: variableOptions(text, known) };
  const cursor = cursorContextAt(text, position);
  const from = position - cursor.typed.length;
  const path = cursor.path[0] === 'steps' ? cursor.path.slice(1) : cursor.path;
  if (path[0] === 'body') return { from, options: bodyOptions(known.fields(cursor.subject), path.slice(1), cursor) };
  if (cursor.isValue && path.at(-1) === 'subject' && !path.includes('body')) {
    const subjects = await known.subjects(cursor.typed);
    return { from, options: subjects.map(({ subject, from: detail }) => ({ label: subject, detail })) };
  }
  const shape = cursor.path.reduce<Shape | undefined>(
    (above, name) => (above?.items ?? above)?.properties?.[name],
    fileShape(),
  );
  if (cursor.isValue) return { from, options: valueOptions(shape?.enum ?? [], shape?.type) };
  const options = Object.entries((shape?.items ?? shape)?.properties ?? {})
    .filter(([name]) => !cursor.siblings.includes(name))
    .map(([label, { description }]) => ({ label, apply: `${label}: `, ...(description && { info: description }) }));
  return { from, options };
}

function bodyOptions(fields: readonly SchemaField[], path: readonly string[], cursor: CursorContext): Option[] {
  const isAt = (steps: readonly string[]): boolean => steps.join('\n') === path.join('\n');
  if (cursor.isValue) {
    const field = fields.find((field) => isAt(field.path));
    return valueOptions(field ? choicesAsWritten(field) : [], field?.type);
  }
  return fields
    .filter((field) => isAt(field.path.slice(0, -1)) && !cursor.siblings.includes(field.path.at(-1) ?? ''))
    .map(({ path: steps, type, isRequired, about }) => {
      const label = steps.at(-1) ?? '';
      const detail = [type !== 'json' && type, isRequired && 'required'].filter(Boolean).join(', ');
      return { label, detail, apply: `${label}: `, ...(about && { info: about }) };
    });
}

function valueOptions(choices: readonly unknown[], type: unknown): Option[] {
  const values = choices.length === 0 && type === 'boolean' ? [true, false] : choices;
  // Offer a string without quotes only if it is a plain word. YAML could read others, such as `true`, as another type.
  const isWord = (value: unknown): value is string =>
    typeof value === 'string' && /^(?!true$|false$|null$)[a-z][\w.-]*$/i.test(value);
  return values.map((value) => ({ label: isWord(value) ? value : JSON.stringify(value) }));
}

function variableOptions(text: string, { variables }: Known): Option[] {
  const own = keysIn(text).flatMap(({ name, above }) =>
    ['variables', 'keep'].includes(above.at(-1) ?? '') ? [name] : [],
  );
  return [
    ...[...new Set([...own, ...variables])].map((label) => ({ label, detail: 'variable' })),
    ...TEMPLATE_FIELDS.map(({ write, gives }) => ({ label: write.slice(2, -2), detail: gives })),
    { label: 'secret.', detail: 'of the keychain' },
  ];
}
