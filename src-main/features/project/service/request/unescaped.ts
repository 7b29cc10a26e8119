/** Ends a long value of which a message shows only the beginning. */
export const CUT = '…';

/** A text with some of its escapes decoded. */
export interface Reading {
  text: string;
  /** Converts a position in `text` to the position in the original text. */
  originOf(at: number): number;
}

interface Escapes {
  /** Matches one escape sequence, or an incomplete one that is truncated by `CUT`. */
  pattern: RegExp;
  decode(escape: string): string;
}

const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const ESCAPES: readonly Escapes[] = [
  {
    pattern: /\\(?:u[\da-fA-F]{4}|["\\/bfnrt]|(?:u[\da-fA-F]{0,3})?…)/g,
    decode: (escape) => JSON.parse(`"${escape}"`) as string,
  },
  {
    pattern: /(?:%[c-f][\da-f](?:%[89ab][\da-f]){0,2})?%[\da-f]?…|%[0-7][\da-f]|%[c-f][\da-f](?:%[89ab][\da-f]){1,3}/gi,
    decode: decodeURIComponent,
  },
  {
    pattern: /&(?:(?:amp|lt|gt|quot|apos|#\d{1,7}|#x[\da-fA-F]{1,6});|#?\w{0,7}…)/g,
    decode: (escape) => ENTITIES[escape.slice(1, -1)] ?? String.fromCodePoint(Number(`0${escape.slice(2, -1)}`)),
  },
];

/**
 * The maximum number of layers of escaping to decode. There are three layers if the text of a failed comparison quotes
 * JSON that was itself a string field of a JSON reply.
 */
const MAX_LAYERS = 3;

/**
 * Returns all variants of a text: the text itself, and the results of decoding JSON, URL and XML escapes in every
 * order, up to `MAX_LAYERS` layers deep.
 */
export function readingsOf(text: string): Reading[] {
  const all = new Map<string, Reading>([[text, { text, originOf: (at) => at }]]);
  let last = [...all.values()];
  for (let layer = 0; layer < MAX_LAYERS; layer += 1) {
    last = last.flatMap((reading) =>
      ESCAPES.flatMap((escapes) => {
        const next = decoded(reading, escapes);
        if (all.has(next.text)) return [];
        all.set(next.text, next);
        return next;
      }),
    );
  }
  return [...all.values()];
}

function decoded(reading: Reading, escapes: Escapes): Reading {
  /** For each escape, where it ends in the new text and in the old one. */
  const ends: [now: number, before: number][] = [];
  let removed = 0;
  const text = reading.text.replaceAll(escapes.pattern, (escape, at: number) => {
    const plain = plainOf(escape, escapes);
    removed += escape.length - plain.length;
    ends.push([at + escape.length - removed, at + escape.length]);
    return plain;
  });
  const originOf = (at: number): number => {
    let [low, high] = [0, ends.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle]?.[0] ?? 0) <= at) low = middle + 1;
      else high = middle;
    }
    const [now, before] = ends[low - 1] ?? [0, 0];
    return reading.originOf(before + at - now);
  };
  return { text, originOf };
}

function plainOf(escape: string, { decode }: Escapes): string {
  if (escape.endsWith(CUT)) return CUT;
  try {
    return decode(escape);
  } catch {
    // Keep text that looks like an escape but cannot be decoded, such as `%C0%80`.
    return escape;
  }
}
