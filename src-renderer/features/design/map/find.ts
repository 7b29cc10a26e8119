import type { TokenNode, TokenTree } from '#features/design/model/tree/token-tree.ts';

/** What a search found on the map. */
export interface Found {
  paths: ReadonlySet<string>;
  /** The matching nodes, in reading order. */
  nodes: readonly TokenNode[];
  /** `true` if there are more matches than `nodes` holds. */
  isMore: boolean;
}

const MAX_MATCHES = 5_000;

/**
 * Finds the tokens that contain the query, ignoring case. A query with a dot searches the whole path, so `ders.{r`
 * finds `orders.{region}`. Returns `null` for an empty query.
 */
export function findTokens(tree: TokenTree, query: string): Found | null {
  const wanted = query.trim().toLowerCase();
  if (wanted === '') return null;
  const wholePath = wanted.includes('.');
  const nodes: TokenNode[] = [];
  let isMore = false;
  const waiting = tree.roots.toReversed();
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    if (isHit(node, wanted, wholePath)) {
      if (nodes.length === MAX_MATCHES) {
        isMore = true;
        break;
      }
      nodes.push(node);
    }
    for (let i = node.children.length - 1; i >= 0; i--) waiting.push(node.children[i]!);
  }
  return { paths: new Set(nodes.map((node) => node.path)), nodes, isMore };
}

/**
 * Whether a token matches the search text. With `wholePath`, the match must end inside this token, so that the tokens
 * below it do not all match too.
 */
function isHit(node: TokenNode, wanted: string, wholePath: boolean): boolean {
  if (!wholePath) return node.token.text.toLowerCase().includes(wanted);
  const path = node.path.toLowerCase();
  const at = path.lastIndexOf(wanted);
  return at >= 0 && at + wanted.length > path.length - node.token.text.length;
}
