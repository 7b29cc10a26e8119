import { visit, type Document, type LineCounter, type Scalar } from 'yaml';
import { runSteps, type Steps } from '../steps.ts';
import { parseYamlInSteps } from './parse-yaml.ts';

/** A template field such as `{{orderId}}`. Without quotes, YAML would read it as a map inside a map. */
const FIELD = /\{\{ *[A-Za-z$][^{}\n'"\\]*\}\}/g;
const SYNTAX = /[{}[\],:#]/g;
/** During the parse, private-use characters of one of these blocks stand in for the syntax of a field. */
const BLOCKS = Array.from({ length: 16 }, (_, at) => `e${at.toString(16)}`);

/**
 * Parses YAML that a person has typed. A lone carriage return ends a line. A template field such as `{{orderId}}` is
 * read as a string, whether or not it is quoted. Offsets in the document are those of the given text.
 */
export function parseTypedYaml(given: string, lineCounter?: LineCounter): Document.Parsed {
  return runSteps(parseTypedYamlInSteps(given, lineCounter));
}

/** Like `parseTypedYaml`, for a caller that pauses between the steps. */
export function* parseTypedYamlInSteps(given: string, lineCounter?: LineCounter): Steps<Document.Parsed> {
  const text = given.replaceAll(/\r(?!\n)/g, '\n');
  // Compare keys as they are written, because long numbers can have the same value after rounding.
  const options = { ...(lineCounter && { lineCounter }), keyOf: ({ source }: Scalar) => source };
  const block = text.includes('{{') ? BLOCKS.find((one) => !usesBlock(text, one)) : undefined;
  if (block === undefined) return yield* parseYamlInSteps(text, options);
  const [offset, hidden] = [Number.parseInt(`${block}00`, 16), charactersOf(block)];
  const masked = text.replaceAll(FIELD, (field) => shift(field, SYNTAX, offset));
  const document = yield* parseYamlInSteps(masked, options);
  const restore = (part: string): string => shift(part, hidden, -offset);
  const restoreComments = (node: { comment?: string | null; commentBefore?: string | null }): void => {
    node.comment &&= restore(node.comment);
    node.commentBefore &&= restore(node.commentBefore);
  };
  restoreComments(document);
  visit(document, {
    Collection: (_, node) => restoreComments(node),
    Scalar(_, node) {
      restoreComments(node);
      if (typeof node.value === 'string') node.value = node.source = restore(node.value);
    },
  });
  return document;
}

function charactersOf(block: string): RegExp {
  return new RegExp(`[\\u${block}00-\\u${block}7f]`, 'g');
}

/** Whether a text has a character of the block, as itself or as an escape. */
function usesBlock(text: string, block: string): boolean {
  return charactersOf(block).test(text) || new RegExp(String.raw`\\u(?:0000)?${block}`, 'i').test(text);
}

function shift(text: string, characters: RegExp, by: number): string {
  return text.replaceAll(characters, (character) => String.fromCharCode(character.charCodeAt(0) + by));
}
