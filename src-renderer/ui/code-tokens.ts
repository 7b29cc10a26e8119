/**
 * A token of a line of code, for syntax colouring. `word` is a keyword or a command-line option; `plain` is not
 * coloured.
 */
export interface CodeToken {
  kind: 'plain' | 'string' | 'number' | 'word' | 'comment';
  text: string;
}

const RULES: readonly (readonly [CodeToken['kind'], RegExp])[] = [
  ['comment', /^(?:\s*#.*|\s*\/\/.*)$/y],
  ['string', /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`/y],
  ['word', /--[a-z][\w-]*/y],
  ['number', /-?\b\d[\d_.]*(?:[a-zµ]{1,3}|[KMGT]i?B)?\b/iy],
  [
    'word',
    /\b(?:true|false|null|None|True|False|nil|await|async|const|let|var|new|import|from|func|package|public|class|using|use|let|resource|apiVersion|kind)\b/y,
  ],
  ['plain', /[\w$]+|\s+|./y],
];

/**
 * Splits one line for colouring: strings, numbers, options, keywords and whole-line comments. The same rules are used
 * for every language; unknown parts stay plain.
 */
export function tokensOf(line: string): CodeToken[] {
  const tokens: CodeToken[] = [];
  let at = 0;
  while (at < line.length) {
    const found = next(line, at);
    const last = tokens.at(-1);
    if (last && last.kind === found.kind) last.text += found.text;
    else tokens.push(found);
    at += found.text.length;
  }
  return tokens;
}

function next(line: string, at: number): CodeToken {
  for (const [kind, rule] of RULES) {
    rule.lastIndex = at;
    const text = rule.exec(line)?.[0];
    if (text) return { kind, text };
  }
  return { kind: 'plain', text: line.slice(at, at + 1) };
}
