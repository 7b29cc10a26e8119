const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const ID_FIELD = /^(?:id|uuid|key)$|[_-]id$|[a-z]I[dD]$/;
/**
 * Marks where a numeric template field goes. The field has no quotes, so it is put in only after the JSON is
 * serialized.
 */
const NUMBER = '\u0000number';

/**
 * Turns a JSON payload into a template that gives each message ids of its own, so that a worker does not skip it as
 * known. It changes the field `id`, or else the first field that is named or shaped like an id. `null` if the payload
 * has none.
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
