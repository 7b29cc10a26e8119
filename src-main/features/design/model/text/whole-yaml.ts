import { offsetsIn } from '#domain/yaml/parse-yaml.ts';
import { readYaml, type TextProblem } from '#domain/yaml/read-yaml.ts';
import { spellingOf } from '#domain/yaml/spelling.ts';
import { isMap, isNode, isPair, isScalar, isSeq, visit, type Document, type Node } from '#domain/yaml/syntax-tree.ts';
import { COMMENT_KEY, isDesignList, keyInMemory, keysInMemory } from './plain-yaml.ts';

export interface WholeYaml {
  /** `undefined` if the text has errors. */
  value: unknown;
  problems: TextProblem[];
  /** The position of a value. For a missing value, the position where it should be. */
  offsetOf(path: readonly PropertyKey[]): number;
  /** Returns a number or a boolean as it is spelled in the text, such as `007`; `null` for any other value. */
  writtenAt(path: readonly PropertyKey[]): string | null;
}

/**
 * Reads any YAML or JSON text with the full parser. Stores each comment with its list item or top-level key, and
 * replaces aliases with their values.
 */
export function readWholeYaml(text: string): WholeYaml {
  const { values, problems, trees } = readYaml(text, {
    isTyped: true,
    key: (key) => spellingOf(key) ?? key.value ?? 'null',
    revive: keysInMemory,
  });
  const [value] = values;
  const [tree] = trees;
  if (tree === undefined) return { value, problems, offsetOf: () => 0, writtenAt: () => null };
  addComments(tree, value);
  return { value, problems, offsetOf: offsetsIn(tree), writtenAt: (path) => spellingOf(tree.getIn(path, true)) };
}

/** Copies the document's comments into `value`, each to its item in a top-level list or to its top-level key. */
function addComments(document: Document, value: unknown): void {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return;
  const root = document.contents;
  if (!isMap(root)) return;
  // Without a prototype, because a section can have any name, such as `constructor`.
  const top = Object.create(null) as Record<string, string[]>;
  const note = (section: string, text: string | null | undefined): void => {
    if (text != null && text !== '') (top[section] ??= []).push(clean(text));
  };
  note(String(firstKey(root) ?? ''), document.commentBefore);
  note(String(firstKey(root) ?? ''), root.commentBefore);
  for (const pair of root.items) {
    const section = isScalar(pair.key) ? String(pair.key.value) : '';
    if (isScalar(pair.key)) note(section, pair.key.commentBefore);
    const held = (value as Record<string, unknown>)[keyInMemory(section)];
    if (isSeq(pair.value) && Array.isArray(held) && isDesignList(section)) {
      if (pair.value.items.length === 0) for (const text of commentsOf(pair.value)) note(section, text);
      else {
        // The YAML parser attaches a comment before the first item to the list, so move it to that item.
        const before = pair.value.commentBefore;
        for (const [index, node] of pair.value.items.entries()) {
          const texts = isNode(node) ? commentsOf(node) : [];
          if (index === 0 && before) texts.unshift(clean(before));
          if (index === pair.value.items.length - 1 && pair.value.comment) texts.push(clean(pair.value.comment));
          const item: unknown = held[index];
          if (texts.length === 0) continue;
          if (item !== null && typeof item === 'object' && !Array.isArray(item)) {
            (item as Record<string, unknown>)[COMMENT_KEY] = texts.join('\n');
          } else for (const text of texts) note(section, text);
        }
      }
    } else if (isNode(pair.value)) for (const text of commentsOf(pair.value)) note(section, text);
  }
  note('', root.comment);
  note('', document.comment);
  const entries = Object.entries(top).map(([section, texts]) => [section, texts.join('\n')]);
  if (entries.length > 0) (value as Record<string, unknown>)[COMMENT_KEY] = Object.fromEntries(entries);
}

function firstKey(root: { items: readonly { key: unknown }[] }): unknown {
  const key = root.items[0]?.key;
  return isScalar(key) ? key.value : undefined;
}

function commentsOf(node: Node): string[] {
  const texts: string[] = [];
  visit(node, (_key, inner) => {
    if (isPair(inner) || !isNode(inner)) return;
    if (inner.commentBefore) texts.push(clean(inner.commentBefore));
    if (inner.comment) texts.push(clean(inner.comment));
  });
  return texts;
}

function clean(comment: string): string {
  return comment
    .split('\n')
    .map((line) => line.replace(/^ /, '').trimEnd())
    .join('\n');
}
