/** Matches a valid NAME in `{{secret.NAME}}` or `{{env.NAME}}`. */
export const SECRET_FIELD_NAME = /^[A-Za-z_]\w{0,99}$/;

/** Returns each distinct NAME of the `{{secret.NAME}}` or `{{env.NAME}}` fields in a text, depending on `of`. */
export function fieldNamesIn(text: string, of: 'secret' | 'env'): string[] {
  const fields = text.matchAll(new RegExp(String.raw`\{\{\s*${of}\.([^{}\s]+)\s*\}\}`, 'g'));
  return [...new Set([...fields].map(([, name = '']) => name))];
}
