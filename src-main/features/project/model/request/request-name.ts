const MAX_NAME_LENGTH = 1_000;

/**
 * Checks the path of a new request or mock, relative to its folder. Returns the problem as a sentence, or `null`.
 */
export function checkRequestName(path: string): string | null {
  const parts = path.split('/');
  if (path.startsWith('/') || parts.includes('..'))
    return 'The file must stay in its folder. Write a name without .. and without / at its start.';
  if (/[\\:\p{Cc}]/u.test(path)) return 'A name cannot have \\, : or control characters. Write / between folders.';
  if (parts.includes('')) return 'A folder needs a name. Write only one / after it.';
  if (parts.some((part) => part.startsWith('.') || part === 'node_modules'))
    return 'Jetlab does not list node_modules and names that begin with a dot. Choose another name.';
  return path.length > MAX_NAME_LENGTH ? `A name has at most ${MAX_NAME_LENGTH} characters.` : null;
}
