import { visit, type Document } from 'yaml';

export interface Comment {
  /** Without its `#` and the space after that. */
  text: string;
  /**
   * The offset of the key or value that it is about: the one before it on its line, or else the next one. At the end of
   * a text, the length of the text.
   */
  about: number;
}

/** Where a key or a value is in a text. Both are -1 for an empty value. */
interface Scalar {
  valueStart: number;
  valueEnd: number;
}

/** Finds the comments of a YAML text, which are what begins with `#` between its keys and values. */
export function commentsBetween(text: string, scalars: readonly Scalar[]): Comment[] {
  const comments: Comment[] = [];
  const pattern = /(?<=^|[\s\ufeff])#/g;
  const nextFrom = (offset: number): number => {
    pattern.lastIndex = offset;
    return pattern.exec(text)?.index ?? Infinity;
  };
  let before: Scalar | null = null;
  let at = nextFrom(0);
  for (const scalar of [...scalars, { valueStart: text.length, valueEnd: text.length }]) {
    if (scalar.valueStart < 0) continue;
    while (at < scalar.valueStart) {
      const end = lineEnd(text, at);
      const isInline = before !== null && lineEnd(text, before.valueEnd - 1) > at;
      const about = (isInline && before ? before : scalar).valueStart;
      comments.push({
        text: text
          .slice(at + 1, end)
          .replace(/^ /, '')
          .trimEnd(),
        about,
      });
      at = nextFrom(end);
    }
    if (at < scalar.valueEnd) at = nextFrom(scalar.valueEnd);
    before = scalar;
  }
  return comments;
}

/** Like `commentsBetween`, for a text that `yaml` has parsed. */
export function commentsOf(text: string, documents: readonly Document[]): Comment[] {
  const scalars: Scalar[] = [];
  for (const document of documents)
    visit(document, {
      Scalar(_, { range, type }) {
        const [start = 0, valueEnd = 0] = range ?? [];
        // The header of a block can have a comment.
        const valueStart = type?.startsWith('BLOCK') ? lineEnd(text, start) : start;
        if (valueEnd > valueStart) scalars.push({ valueStart, valueEnd });
      },
    });
  return commentsBetween(text, scalars);
}

function lineEnd(text: string, from: number): number {
  const pattern = /[\r\n]/g;
  pattern.lastIndex = from;
  return pattern.exec(text)?.index ?? text.length;
}
