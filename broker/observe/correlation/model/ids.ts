/*
 * The words of a message that can identify a piece of work: UUIDs, trace ids, e-mail addresses, and anything with a digit. Nothing
 * here knows a format. A payload is read as text, so JSON, Protobuf and forms all give their ids.
 */

/**
 * The ids of a message, as two lists of the same length. They are plain numbers, because a ledger holds many and sends
 * them to another process.
 */
export interface Ids {
  /** A number for each word. Short words, which can be equal by chance, have negative ones. */
  marks: readonly number[];
  /** Where each word stands, and what form it has. Read it with `placeOf` and `formOf`. */
  fields: readonly number[];
}

export const NO_IDS: Ids = { marks: [], fields: [] };

const PLACES = ['payload', 'subject', 'header', 'traceparent'] as const;
export type Place = (typeof PLACES)[number];
const [PAYLOAD, SUBJECT, HEADER, TRACEPARENT] = [0, 1, 2, 3];

/** `number`: only digits, so it may come from a counter. `random`: too long to be a name, such as a UUID. */
const FORMS = ['word', 'number', 'random'] as const;
export type Form = (typeof FORMS)[number];
const [WORD, NUMBER, RANDOM] = [0, 1, 2];

/** A word with fewer characters than this can occur in two unrelated messages by chance. */
const LONG_WORD = 6;
/** From these lengths on, a word counts as an id also without a digit: any word, and one with many capitals. */
const [RANDOM_WORD, MIXED_WORD] = [16, 8];
/** A number with more digits does not fit into a double. */
const MAX_DIGITS = 15;
const UUID_LENGTH = 36;
const [QUOTE, DASH, DOT, COLON, EQUALS, AT, UNDERSCORE] = [34, 45, 46, 58, 61, 64, 95];

const UUID = /[\da-f]{8}-[\da-f]{4}-[\da-f]{4}-[\da-f]{4}-[\da-f]{12}/iy;
/** RFC 3339, or a Unix time in seconds, milliseconds, microseconds or nanoseconds. */
export const TIME_STAMP =
  /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)?|(?<![\w-])[12]\d{9}(?:\d{3}){0,3}(?:\.\d+)?(?![\w-])/;
const TIME_STAMP_HERE = new RegExp(TIME_STAMP, 'y');
const ADDRESS = /(?<=([\w.+-]{1,64}))@[\w-]{1,63}(?:\.[\w-]{1,63}){1,8}/y;
const HEADER_LINE = /\n([^:\r\n]+):[ \t]*([^\r\n]*)/g;
/** Headers that the servers and the client libraries fill with sequences, times and names. */
const SERVERS_HEADER = /^(?:Nats-(?!Msg-Id$)|KV-)/i;

export const placeOf = (field: number): Place => PLACES[(field >> 2) & 3] ?? 'payload';
export const formOf = (field: number): Form => FORMS[field & 3] ?? 'word';
/** The same for all words at one JSON key, header or token of the subject, whatever their form. */
export const keyOf = (field: number): number => field >> 2;

/**
 * Reads the ids of a message, up to `max` of them.
 *
 * @param message its header block and its payload have one character for each byte
 */
export function readIds(message: { subject: string; headers: string; payload: string }, max: number): Ids {
  const reader = new IdReader(max);
  const headers = message.headers === '' ? [] : [...message.headers.matchAll(HEADER_LINE)];
  for (const [, name = '', value = ''] of headers)
    if (name.toLowerCase() === 'traceparent') reader.read(value.slice(3, -3), TRACEPARENT, 0);
  reader.read(message.subject, SUBJECT, 0);
  for (const [, name = '', value = ''] of headers) {
    if (name.toLowerCase() !== 'traceparent' && !SERVERS_HEADER.test(name))
      reader.read(value, HEADER, hashOf(name, 0, name.length));
  }
  reader.read(message.payload, PAYLOAD, 0);
  return { marks: reader.marks, fields: reader.fields };
}

/** The keys under which a program may count for itself, whatever its input has under the same key. */
export const COUNTER_KEYS = new Set(
  ['id', 'ID', 'Id', 'n', 'i', 'no', 'num', 'number', 'seq', 'sequence', 'count', 'counter', 'index'].map((name) =>
    keyOf(fieldOf(hashOf(name, 0, name.length), PAYLOAD, NUMBER)),
  ),
);

/** The number that a mark of the form `number` stands for. */
export function numberOf(mark: number): number {
  return mark < 0 ? -mark - 1 : mark;
}

/** Scans text by hand, because a trace reads thousands of messages, and regular expressions take ten times as long. */
class IdReader {
  readonly marks: number[] = [];
  readonly fields: number[] = [];
  readonly #max: number;
  #text = '';
  #place = PAYLOAD;
  /** A hash of the name that the next words stand under. */
  #key = 0;

  constructor(max: number) {
    this.#max = max;
  }

  read(text: string, place: number, key: number): void {
    [this.#text, this.#place, this.#key] = [text, place, key];
    for (let at = 0; at < text.length && this.marks.length < this.#max;) {
      const code = text.charCodeAt(at);
      if (isAlphanumeric(code)) at = this.#timeStampEnd(at) ?? this.#word(at);
      else at = code === AT ? this.#address(at) : at + 1;
      if (code === DOT && place === SUBJECT) this.#key++;
    }
  }

  #timeStampEnd(start: number): number | null {
    const text = this.#text;
    if (!isDigit(text.charCodeAt(start + 3)) || !isDigit(text.charCodeAt(start + 9))) return null;
    TIME_STAMP_HERE.lastIndex = start;
    return TIME_STAMP_HERE.test(text) ? TIME_STAMP_HERE.lastIndex : null;
  }

  /**
   * Reads a word, and returns its end. Its parts between `-` and `_` are ids too, because the input `order-17` may have
   * the result `invoice-17`.
   */
  #word(start: number): number {
    const text = this.#text;
    const before = this.marks.length;
    let [end, part, isWhole] = [start, start, true];
    for (; ; part = ++end) {
      while (isAlphanumeric(text.charCodeAt(end))) end++;
      // In a binary payload, a UUID can have letters directly before and after it.
      if (end - part >= 8 && text.charCodeAt(end) === DASH && this.#isUuid(end - 8)) {
        this.#add(end - 8, (end += UUID_LENGTH - 8), true);
        isWhole = false;
        if (isAlphanumeric(text.charCodeAt(end))) return end;
        part = end;
      }
      if (end > part) this.#add(part, end, true);
      if (!isJoint(text.charCodeAt(end)) || !isAlphanumeric(text.charCodeAt(end + 1))) break;
    }
    if (part !== start && isWhole && this.#place !== TRACEPARENT) this.#add(start, end, false);
    // A name that is an id itself, as in a map from ids to amounts, does not begin a field of its own.
    if (this.marks.length === before && this.#isKey(end)) this.#key = hashOf(text, start, end);
    return end;
  }

  /** Reads the e-mail address around an `@`, and returns where to go on. */
  #address(at: number): number {
    ADDRESS.lastIndex = at;
    const [, before = ''] = ADDRESS.exec(this.#text) ?? [];
    if (before === '') return at + 1;
    this.#push(hashOf(this.#text, at - before.length, ADDRESS.lastIndex), WORD);
    return ADDRESS.lastIndex;
  }

  #isUuid(start: number): boolean {
    UUID.lastIndex = start;
    return UUID.test(this.#text);
  }

  #isKey(end: number): boolean {
    const next = this.#text.charCodeAt(this.#text.charCodeAt(end) === QUOTE ? end + 1 : end);
    return this.#place === PAYLOAD && (next === COLON || next === EQUALS);
  }

  /** @param canBeRandom false for several parts: `eu-west-1-payments` is long, and still a name */
  #add(start: number, end: number, canBeRandom: boolean): void {
    const text = this.#text;
    const length = end - start;
    let [digits, capitals] = [0, 0];
    for (let at = start; at < end; at++) {
      const code = text.charCodeAt(at);
      if (isDigit(code)) digits++;
      else if (code >= 65 && code <= 90) capitals++;
    }
    // A random id of letters in both cases can lack a digit by chance. No name has so many capitals.
    const isMixed = length >= MIXED_WORD && capitals < length && 4 * capitals >= length + 4;
    if (digits === 0 && ((length < RANDOM_WORD && !isMixed) || !canBeRandom)) return;
    const isNumber = digits === length && length <= MAX_DIGITS;
    const value = isNumber ? Number(text.slice(start, end)) : hashOf(text, start, end);
    // A prefix makes a short number an id: `ord-1`.
    const isShort = length < LONG_WORD && (canBeRandom || isDigit(text.charCodeAt(start)));
    const mark = isShort || value === 0 ? -value - 1 : value;
    const form = isNumber ? NUMBER : length >= RANDOM_WORD && canBeRandom ? RANDOM : WORD;
    this.#push(mark, form);
  }

  #push(mark: number, form: number): void {
    const field = fieldOf(this.#key, this.#place, form);
    // An amount can equal a short id, so a short word is kept for each place where it stands.
    const known = this.marks.lastIndexOf(mark);
    if (known !== -1 && (mark > 0 || this.fields[known] === field)) return;
    this.marks.push(mark);
    this.fields.push(field);
  }
}

function fieldOf(key: number, place: number, form: number): number {
  return ((key & 0xff_ffff) << 4) | (place << 2) | form;
}

const isDigit = (code: number) => code >= 48 && code <= 57;
const isAlphanumeric = (code: number) => isDigit(code) || ((code | 32) >= 97 && (code | 32) <= 122 && code < 128);
const isJoint = (code: number) => code === DASH || code === UNDERSCORE;

/** A 52-bit hash. Letter case and dashes do not count in a UUID, because languages write it differently. */
function hashOf(text: string, start: number, end: number): number {
  const isLoose = end - start >= 32;
  let [low, high] = [0x811c9dc5, 0x9e3779b9];
  for (let at = start; at < end; at++) {
    const code = text.charCodeAt(at);
    if (isLoose && code === DASH) continue;
    low = Math.imul(low ^ (isLoose ? code | 32 : code), 0x01000193);
    high = Math.imul(high ^ (isLoose ? code | 32 : code), 0x85ebca6b);
    high ^= high >>> 15;
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0);
}
