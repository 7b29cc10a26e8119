/** Matches a string of a program, with its escapes. */
export const STRING = /(["'`])(?:(?!\1)[^\\]|\\.){0,1000}\1/g;

/** The strings of a statement that have an escape. Jetlab reads none, because each language has its own. */
export function escapedStrings(statement: string): string[] {
  return (statement.match(STRING) ?? []).filter((text) => text.includes('\\'));
}

/** The items of a statement's value that have no string, such as a constant in a list of subjects. */
export function itemsWithoutString(statement: string): string[] {
  return statement
    .replaceAll(STRING, '"')
    .replace(/^[^"=]*=/, '')
    .replaceAll(/\([^()"]{0,200}\)\s*=>/g, '')
    .replaceAll(/<[\w\s,]{1,100}>/g, '')
    .split(/[,;|]|(?<=[)\]])\s*\+|\+\s*(?=\[)/)
    .filter((item) => !item.includes('"') && /\w/.test(item.replace(/\bas const\b/, '')))
    .map((item) => item.replaceAll(/^[\s([{]+|(?<!\()[\s)\]}]+$/g, ''));
}
