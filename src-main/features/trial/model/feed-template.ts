const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const ID_FIELD = /^(?:id|uuid|key)$|[_-]id$|[a-z]I[dD]$/;
/**
 * Stands in for the id while the payload is serialized, and is then replaced by the id's template field. A numeric
 * template field has no quotes and is not valid JSON, so it cannot be serialized directly.
 */
const NUMBER = '\u0000number';

/**
 * Turns a JSON payload into a template that gives each message a new id, so that a worker does not skip the message as
 * a duplicate. The id is the field `id`, or else the first field whose name or value looks like an id. Returns `null`
 * if the payload has no such field.
 *
 * @param firstNumber where numeric ids begin
 */
export function templateOf(payload: string, firstNumber: number): string | null {
  let value: unknown;
  try {
    value = JSON.parse(payload);
  } catch {
    return null;
  }
  const fields = fieldsOf(value);
  const id =
    fields.find(({ name }) => name.toLowerCase() === 'id') ??
    fields.find(({ name, owner }) => ID_FIELD.test(name) || UUID.test(String(owner[name])));
  if (id === undefined) return null;
  const old = id.owner[id.name];
  id.owner[id.name] = NUMBER;
  const prefix = /^[a-z]+[-_]/i.exec(String(old))?.[0] ?? '';
  const field =
    typeof old === 'number'
      ? `{{n ${firstNumber}}}`
      : UUID.test(String(old))
        ? '"{{uuid}}"'
        : `"${prefix}{{n ${firstNumber}}}"`;
  return JSON.stringify(value)
    .replaceAll('{{', '\\{{')
    .replace(JSON.stringify(NUMBER), () => field);
}

/** Lists the string and number fields of an object at any depth, with its top-level fields first. */
function fieldsOf(value: unknown): { owner: Record<string, unknown>; name: string }[] {
  if (typeof value !== 'object' || value === null) return [];
  const owner = value as Record<string, unknown>;
  const own = Object.keys(owner).filter((name) => ['string', 'number'].includes(typeof owner[name]));
  return [...own.map((name) => ({ owner, name })), ...Object.values(owner).flatMap(fieldsOf)];
}
