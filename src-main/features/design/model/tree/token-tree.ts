import { tokenOf, type Token } from '#basics/subject/tokens.ts';
import type { PlannedSubject } from '../document.ts';

/**
 * The subjects of a design as a tree of tokens, in the order of the design's list. The path of a node is its tokens,
 * joined by dots: `orders.{region}`.
 */
export interface TokenNode {
  token: Token;
  path: string;
  /** Position among all nodes, in the order in which they first occur in the design. */
  order: number;
  /** 0 for the first token of a subject. */
  depth: number;
  parent: TokenNode | null;
  children: TokenNode[];
  /** Index of the subject that ends here; -1 if there is none. */
  subject: number;
  /** Number of subjects that end here or below. */
  count: number;
}

export interface TokenTree {
  roots: readonly TokenNode[];
  /** All nodes, indexed by their `order`. */
  nodes: readonly TokenNode[];
  /** Indexes of subjects that repeat an earlier one in the list. */
  repeated: readonly number[];
  at(path: string): TokenNode | undefined;
}

/** With more children than this, a node looks them up in a map by token text instead of searching the list. */
const FEW = 8;

const trees = new WeakMap<readonly PlannedSubject[], TokenTree>();

/** Returns the token tree of a list of subjects, cached for each list. */
export function tokenTreeOf(subjects: readonly PlannedSubject[]): TokenTree {
  let tree = trees.get(subjects);
  if (tree === undefined) {
    tree = buildTokenTree(subjects);
    trees.set(subjects, tree);
  }
  return tree;
}

/**
 * Builds the token tree. Neighbouring subjects usually share their first tokens, so each search starts at the node of
 * the previous subject.
 */
function buildTokenTree(subjects: readonly PlannedSubject[]): TokenTree {
  const roots: TokenNode[] = [];
  const nodes: TokenNode[] = [];
  const repeated: number[] = [];
  const byText = new Map<readonly TokenNode[], Map<string, TokenNode>>();
  let node: TokenNode | null = null;
  for (let index = 0; index < subjects.length; index += 1) {
    const { subject } = subjects[index] as PlannedSubject;
    while (node !== null && !isInBranch(subject, node.path)) node = node.parent;
    let from = node === null ? 0 : node.path.length + 1;
    while (from <= subject.length) {
      const dot = subject.indexOf('.', from);
      const end = dot === -1 ? subject.length : dot;
      const text = subject.slice(from, end);
      const siblings: TokenNode[] = node === null ? roots : node.children;
      node = childIn(siblings, text, byText) ?? add(dot === -1 ? subject : subject.slice(0, end), text, node);
      from = end + 1;
    }
    if (node === null) continue;
    if (node.subject !== -1) {
      repeated.push(index);
      continue;
    }
    node.subject = index;
    for (let above: TokenNode | null = node; above !== null; above = above.parent) above.count += 1;
  }

  function add(path: string, text: string, parent: TokenNode | null): TokenNode {
    const made: TokenNode = {
      token: tokenOf(text),
      path,
      order: nodes.length,
      depth: parent === null ? 0 : parent.depth + 1,
      parent,
      children: [],
      subject: -1,
      count: 0,
    };
    const siblings = parent === null ? roots : parent.children;
    siblings.push(made);
    if (siblings.length > FEW) byText.get(siblings)?.set(text, made);
    nodes.push(made);
    return made;
  }

  return {
    roots,
    nodes,
    repeated,
    at(path) {
      let found: TokenNode | undefined;
      let siblings = roots;
      for (const text of path.split('.')) {
        found = childIn(siblings, text, byText);
        if (found === undefined) return undefined;
        siblings = found.children;
      }
      return found;
    },
  };
}

function childIn(
  siblings: readonly TokenNode[],
  text: string,
  byText: Map<readonly TokenNode[], Map<string, TokenNode>>,
): TokenNode | undefined {
  if (siblings.length <= FEW) {
    for (const sibling of siblings) if (sibling.token.text === text) return sibling;
    return undefined;
  }
  let known = byText.get(siblings);
  if (known === undefined) {
    known = new Map(siblings.map((sibling) => [sibling.token.text, sibling]));
    byText.set(siblings, known);
  }
  return known.get(text);
}

/** Indexes of the subjects that end at the node or below, in the order of the tree. */
export function subjectsUnder(node: TokenNode): number[] {
  const found: number[] = [];
  const waiting = [node];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (next.subject !== -1) found.push(next.subject);
    for (let i = next.children.length - 1; i >= 0; i -= 1) waiting.push(next.children[i] as TokenNode);
  }
  return found;
}

/** Whether `subject` equals `path` or starts with its tokens: `orders.eu.created` is in the branch `orders.eu`. */
export function isInBranch(subject: string, path: string): boolean {
  // Do the cheap length check first, because the tree calls this for each of its subjects.
  const endsThere = subject.length === path.length || subject.charCodeAt(path.length) === 46;
  return endsThere && subject.startsWith(path);
}
