import type { Design } from '../document.ts';
import { mergeBranches } from '../move/branches.ts';
import { toPattern } from '../tokens.ts';
import type { TokenNode, TokenTree } from '../tree/token-tree.ts';
import { isGenericTop } from './subject-rules.ts';
import type { Fix, RuleResult } from './violation.ts';

/** Groups of synonyms. The first word of each group is the one to suggest. */
const SYNONYMS: readonly string[][] = [
  ['created', 'added', 'new', 'inserted', 'made'],
  ['updated', 'changed', 'modified', 'edited'],
  ['deleted', 'removed', 'destroyed', 'erased'],
  ['cancelled', 'canceled', 'aborted'],
  ['completed', 'finished', 'done'],
  ['failed', 'error', 'errored', 'failure'],
  ['shipped', 'dispatched', 'sent'],
  ['started', 'begun', 'launched'],
  ['customer', 'client', 'buyer'],
  ['vehicle', 'car', 'truck'],
  ['cmd', 'command', 'commands'],
  ['evt', 'event', 'events'],
  ['request', 'req'],
  ['response', 'reply', 'resp'],
];
const synonymOf = new Map(SYNONYMS.flatMap((words, group) => words.map((word) => [word, group] as const)));

interface Shape {
  lower: string;
  /** The token in lower case and without separators. */
  joined: string;
  singular: string;
  separator: string;
}
const shapes = new Map<string, Shape>();

/** Reports similar literal tokens at the same level of the tree, and first tokens that are too generic. */
export function checkSiblings(tree: TokenTree): RuleResult[] {
  const reported: RuleResult[] = [];
  for (const root of tree.roots) {
    if (root.token.is === 'literal' && isGenericTop(root.token.text)) {
      const text = `The first token ${root.token.text} does not name a domain.`;
      reported.push({ rule: 'generic-top', target: { is: 'branch', path: root.path }, text });
    }
  }
  checkLevel(tree.roots, reported);
  for (const node of tree.nodes) if (node.children.length > 1) checkLevel(node.children, reported);
  return reported;
}

/** Finds subjects that differ only in the names of placeholders. */
export function checkSamePatterns(design: Design): RuleResult[] {
  const reported: RuleResult[] = [];
  const seen = new Map<string, string>();
  for (const { subject } of design.subjects) {
    if (!subject.includes('{')) continue;
    const pattern = patternOf(subject);
    const before = seen.get(pattern);
    if (before !== undefined && before !== subject) {
      reported.push({
        rule: 'same-pattern',
        target: { is: 'subject', subject },
        also: [{ is: 'subject', subject: before }],
        text: `The server reads both ${subject} and ${before} as ${pattern}.`,
      });
    } else seen.set(pattern, subject);
  }
  return reported;
}

/** A cache of each subject's pattern, because most subjects are unchanged after an edit. */
const patterns = new Map<string, string>();

function patternOf(subject: string): string {
  let pattern = patterns.get(subject);
  if (pattern === undefined) {
    pattern = toPattern(subject);
    if (patterns.size > 200_000) patterns.clear();
    patterns.set(subject, pattern);
  }
  return pattern;
}

function checkLevel(nodes: readonly TokenNode[], reported: RuleResult[]): void {
  const byLower = new Map<string, TokenNode>();
  const byJoined = new Map<string, TokenNode>();
  const bySingular = new Map<string, TokenNode>();
  const bySynonym = new Map<number, TokenNode>();
  const separators = new Map<string, TokenNode>();
  for (const node of nodes) {
    if (node.token.is !== 'literal') continue;
    const shape = shapeOf(node.token.text);
    const sameCase = byLower.get(shape.lower);
    const sameLetters = byJoined.get(shape.joined);
    const sameWord = bySingular.get(shape.singular);
    if (sameCase !== undefined)
      reported.push(alike('mixed-case', sameCase, node, 'differ only in upper and lower case'));
    else if (sameLetters !== undefined)
      reported.push(alike('mixed-separator', sameLetters, node, 'differ only in the separator'));
    else if (sameWord !== undefined)
      reported.push(alike('mixed-plural', sameWord, node, 'are the singular and plural of the same word'));
    byLower.set(shape.lower, node);
    byJoined.set(shape.joined, node);
    bySingular.set(shape.singular, node);
    const group = synonymOf.get(shape.lower);
    if (group !== undefined) {
      const other = bySynonym.get(group);
      if (other !== undefined && sameCase === undefined && sameWord === undefined)
        reported.push(alike('synonyms', other, node, 'mean the same'));
      else bySynonym.set(group, node);
    }
    if (shape.separator !== '' && !separators.has(shape.separator)) separators.set(shape.separator, node);
  }
  if (separators.size < 2) return;
  const [first, second] = [...separators.values()];
  if (first !== undefined && second !== undefined) {
    reported.push(alike('mixed-separator', first, second, 'use different separators between words', false));
  }
}

function alike(rule: RuleResult['rule'], a: TokenNode, b: TokenNode, how: string, merges = true): RuleResult {
  const fixes: Fix[] = merges
    ? [
        {
          title: `Merge into ${a.token.text}`,
          safe: false,
          change: (design) => mergeBranches(design, [a.path, b.path], a.token.text),
        },
      ]
    : [];
  return {
    rule,
    target: { is: 'branch', path: b.path },
    also: [{ is: 'branch', path: a.path }],
    text: `${a.path} and ${b.path} ${how}.`,
    fixes,
  };
}

function shapeOf(text: string): Shape {
  const known = shapes.get(text);
  if (known !== undefined) return known;
  const lower = text.toLowerCase();
  const shape: Shape = {
    lower,
    joined: lower.replace(/[-_]/g, ''),
    singular: singularOf(lower),
    separator: /[a-z0-9]-[a-z0-9]/i.test(text) ? '-' : text.includes('_') ? '_' : /[a-z][A-Z]/.test(text) ? 'aA' : '',
  };
  // Clear the cache when it is large. It is shared by all designs, and would otherwise grow without limit.
  if (shapes.size > 50_000) shapes.clear();
  shapes.set(text, shape);
  return shape;
}

function singularOf(word: string): string {
  if (word.endsWith('ies') && word.length > 4) return `${word.slice(0, -3)}y`;
  if (/(?:ss|x|ch|sh)es$/.test(word)) return word.slice(0, -2);
  return word.endsWith('s') && !word.endsWith('ss') && word.length > 3 ? word.slice(0, -1) : word;
}
