import { hclLanguage } from 'codemirror-lang-hcl';

export type Node = ReturnType<typeof hclLanguage.parser.parse>['topNode'];

/** Parses HCL into its syntax tree. The offsets of its nodes are those of `plain`, and of `text` too. */
export function parseHcl(text: string) {
  const heredocs = new Map<number, string>();
  // Replace each heredoc with an empty string, padded to keep all offsets and lines, because the parser needs many
  // seconds for a long heredoc.
  const plain = text.replaceAll(HEREDOC, (whole: string, _name: string, inner: string, at: number) => {
    heredocs.set(at, whole.startsWith('<<-') ? withoutIndent(inner) : inner);
    return `""${whole.slice(2).replaceAll(/[^\n]/g, ' ')}`;
  });
  // The parser does not know exponents such as `1e3`, so give it zeros of the same length instead. The values are still
  // read from `plain`.
  const readable = withoutTypes(plain).replaceAll(EXPONENT, (found) => '0'.repeat(found.length));
  const { topNode } = hclLanguage.parser.parse(readable);
  const body = topNode.getChild('Body');
  return { plain, heredocs, body, errorAt: firstErrorIn(topNode) };
}

/** Puts a number in place of each type such as `map(object({ … }))`, because the parser fails on some of them. */
function withoutTypes(text: string): string {
  let [rest, from] = ['', 0];
  for (const { index } of text.matchAll(/(?<=\btype[ \t]*=[ \t]*)(?:map|list|set|object|tuple)\(/g)) {
    if (index < from) continue;
    const marks = /"(?:[^"\\\n]|\\.)*"|(?:#|\/\/).*|[()]/g;
    marks.lastIndex = index;
    let depth = 0;
    for (const { 0: mark, index: at } of text.matchAll(marks)) {
      depth += Number(mark === '(') - Number(mark === ')');
      if (depth > 0) continue;
      rest += `${text.slice(from, index)}0${text.slice(index + 1, at + 1).replaceAll(/[^\n]/g, ' ')}`;
      from = at + 1;
      break;
    }
    if (depth > 0) break;
  }
  return rest + text.slice(from);
}

/** Removes the indentation that all lines share, as Terraform does in a heredoc that begins with `<<-`. */
function withoutIndent(text: string): string {
  const indents = [...text.matchAll(/^[ \t]*(?=\S)/gm)].map(([indent]) => indent.length);
  const shared = indents.reduce((a, b) => Math.min(a, b), indents[0] ?? 0);
  return text.replaceAll(new RegExp(`^[ \\t]{0,${shared}}`, 'gm'), '');
}

function firstErrorIn(node: Node): number | null {
  for (const cursor = node.cursor(); cursor.next();) if (cursor.type.isError) return cursor.from;
  return null;
}

export function hasError(node: Node): boolean {
  return node.type.isError || childrenOf(node).some(hasError);
}

const EXPONENT = /(?<=\d)e[+-]?\d+\b/gi;
const HEREDOC = /<<-?(\w+)\n([^]*?)\n?[ \t]*\1\b/g;

export function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child);
  return children;
}
