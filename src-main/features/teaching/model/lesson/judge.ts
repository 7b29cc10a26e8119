import { leavesOf, type Condition, type Leaf } from './condition.ts';
import type { Facts } from './facts.ts';
import { formatReading } from './format-reading.ts';
import { unitOf, formatValue } from './format-value.ts';
import { nodeMeant, readFact } from './read-facts.ts';
import type { Value } from './reading.ts';

export interface JudgedPart {
  /** The condition as text: "Messages in LAB_ORDERS: at least 10". */
  text: string;
  /** The current value of the reading, as text: "7 messages". */
  seen: string;
  isMet: boolean;
}

export interface Judgement {
  isMet: boolean;
  mode: 'all' | 'any';
  parts: JudgedPart[];
}

/** Whether a condition is true, and the present value of each part. */
export function judge(condition: Condition, facts: Facts): Judgement {
  const parts = leavesOf(condition).map((leaf) => judgeLeaf(leaf, facts));
  const mode = 'any' in condition ? 'any' : 'all';
  const isMet = mode === 'any' ? parts.some((part) => part.isMet) : parts.every((part) => part.isMet);
  return { isMet, mode, parts };
}

function judgeLeaf(leaf: Leaf, facts: Facts): JudgedPart {
  const value = readFact(leaf, facts);
  const unit = unitOf(leaf);
  return {
    text: `${formatReading(withNode(leaf, facts))}: ${formatComparison(leaf, facts)}`,
    seen: formatValue(value, unit),
    isMet: isMet(leaf, value, facts),
  };
}

/**
 * Replaces a node reference of the form `value NAME` with the node that the lesson has measured and stored under that
 * name.
 */
function withNode(leaf: Leaf, facts: Facts): Leaf {
  if (!('node' in leaf) || !leaf.node?.startsWith('value ')) return leaf;
  return { ...leaf, node: nodeMeant(leaf.node, facts) ?? leaf.node };
}

/** Whether a value satisfies a comparison. An unknown value never does, not even "is not". */
function isMet(leaf: Leaf, value: Value, { values }: Facts): boolean {
  if (value === null) return false;
  const kept = (name: string): Value => values.get(name) ?? null;
  if (leaf.is !== undefined && value !== leaf.is) return false;
  if (leaf.isNot !== undefined && value === leaf.isNot) return false;
  if (leaf.atLeast !== undefined && !(typeof value === 'number' && value >= leaf.atLeast)) return false;
  if (leaf.atMost !== undefined && !(typeof value === 'number' && value <= leaf.atMost)) return false;
  if (leaf.sameAs !== undefined && value !== kept(leaf.sameAs)) return false;
  return leaf.differsFrom === undefined || (kept(leaf.differsFrom) !== null && value !== kept(leaf.differsFrom));
}

function formatComparison(leaf: Leaf, { values }: Facts): string {
  const unit = unitOf(leaf);
  const words = (value: Value): string => formatValue(value, unit);
  const { is, isNot, atLeast, atMost, sameAs, differsFrom } = leaf;
  return [
    is === undefined ? '' : words(is),
    isNot === undefined ? '' : isNot === '' ? 'any' : `not ${words(isNot)}`,
    atLeast === undefined ? '' : `at least ${words(atLeast)}`,
    atMost === undefined ? '' : atMost === 0 ? 'none' : `at most ${words(atMost)}`,
    sameAs === undefined ? '' : `${words(values.get(sameAs) ?? null)} as before`,
    differsFrom === undefined ? '' : `not ${words(values.get(differsFrom) ?? null)}`,
  ]
    .filter((part) => part !== '')
    .join(', ');
}
