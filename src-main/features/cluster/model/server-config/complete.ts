import { SERVER_OPTIONS, type ServerOption } from './options.ts';

const TOKENS = /"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?|(?:#|\/\/).*|[{}[\],;:=\n]|[^\s{}[\],;:="'#]+/g;

interface Open {
  /** The option name before the opening `{` or `[`; empty for a `{` inside a list. */
  name: string;
  isList: boolean;
}

/**
 * Returns the names of the configuration blocks that are still open at the end of the text; `null` if an option name
 * cannot follow there.
 */
function blocksAt(text: string): string[] | null {
  const open: Open[] = [];
  /** The last name that has no value yet. */
  let name = '';
  for (const [token] of text.matchAll(TOKENS)) {
    if (/^(?:#|\/\/)/.test(token)) continue;
    if (token === '{' || token === '[') {
      open.push({ name, isList: token === '[' });
      name = '';
    } else if (token === '}' || token === ']') {
      open.pop();
      name = '';
    } else if (token === '\n' || token === ',' || token === ';') name = '';
    else if (token !== ':' && token !== '=' && name === '') name = token.replace(/^["']|["']$/g, '').toLowerCase();
  }
  const isComment = /(?:^|\s)(?:#|\/\/)[^\n]*$/.test(text);
  return name !== '' || isComment || open.at(-1)?.isList ? null : open.flatMap((open) => open.name || []);
}

/**
 * Returns the server options that are valid at the position `at`, and where the word that the user is typing starts.
 */
export function completeServerOptions(
  text: string,
  at: number,
): { from: number; options: readonly ServerOption[] } | null {
  const from = at - (/\w*$/.exec(text.slice(0, at))?.[0].length ?? 0);
  const blocks = blocksAt(text.slice(0, from));
  if (blocks === null) return null;
  const options = blocks.reduce<readonly ServerOption[]>(
    (known, name) => known.find((option) => option.name === name)?.inside ?? [],
    SERVER_OPTIONS,
  );
  return { from, options };
}
