import { patternAccepts } from './token-pattern.ts';

/** Picks an index from 0 to `from - 1`. */
type Pick = (from: number) => number;
/** How many repetitions a sample may have beyond the minimum that a quantifier requires. */
const MORE = 3;
const MAX_LETTERS = 60;
const CLASSES: Record<string, string> = { d: '0123456789', w: 'abcdefghijklmnopqrstuvwxyz0123456789_' };
const ANY = 'abcdefghijklmnopqrstuvwxyz0123456789';

/**
 * Generates a sample text that matches a regular expression. Supports literals, character classes, groups, alternatives
 * and repetitions. Returns `null` if the expression uses anything else, or if the generated text does not match.
 */
export function patternSample(pattern: string, random: () => number): string | null {
  const text = new Reader(pattern, (from) => Math.min(from - 1, Math.floor(random() * from))).whole();
  return text !== null && text.length > 0 && patternAccepts(pattern, text) === true ? text : null;
}

class Reader {
  readonly #pattern: string;
  readonly #pick: Pick;
  #at = 0;
  #isKnown = true;

  constructor(pattern: string, pick: Pick) {
    this.#pattern = pattern;
    this.#pick = pick;
  }

  whole(): string | null {
    const make = this.#alternatives();
    return this.#isKnown && this.#at === this.#pattern.length ? make().slice(0, MAX_LETTERS) : null;
  }

  #alternatives(): () => string {
    const all = [this.#sequence()];
    while (this.#take('|')) all.push(this.#sequence());
    return () => all[this.#pick(all.length)]?.() ?? '';
  }

  #sequence(): () => string {
    const parts: (() => string)[] = [];
    while (this.#isKnown && this.#at < this.#pattern.length && !'|)'.includes(this.#next())) {
      const part = this.#atom();
      parts.push(this.#repeated(part));
    }
    return () => parts.map((part) => part()).join('');
  }

  #atom(): () => string {
    const letter = this.#next();
    this.#at += 1;
    if (letter === '^' || letter === '$') return () => '';
    if (letter === '(') return this.#group();
    if (letter === '[') return this.#oneOf(this.#class());
    if (letter === '.') return this.#oneOf(ANY);
    if (letter === '\\') return this.#oneOf(this.#escaped());
    return () => letter;
  }

  #group(): () => string {
    if (this.#take('?') && !this.#take(':')) this.#isKnown = false;
    const make = this.#alternatives();
    if (!this.#take(')')) this.#isKnown = false;
    return make;
  }

  #escaped(): string {
    const letter = this.#next();
    this.#at += 1;
    if (/[A-Za-z0-9]/.test(letter) && CLASSES[letter] === undefined) this.#isKnown = false;
    return CLASSES[letter] ?? letter;
  }

  #class(): string {
    let letters = '';
    if (this.#next() === '^') this.#isKnown = false;
    while (this.#at < this.#pattern.length && this.#next() !== ']') {
      const from = this.#next();
      this.#at += 1;
      if (from === '\\') letters += this.#escaped();
      else if (this.#next() === '-' && !['', ']'].includes(this.#pattern[this.#at + 1] ?? '')) {
        const to = this.#pattern.charCodeAt(this.#at + 1);
        for (let code = from.charCodeAt(0); code <= to && letters.length < 200; code += 1)
          letters += String.fromCharCode(code);
        this.#at += 2;
      } else letters += from;
    }
    if (!this.#take(']') || letters.includes('[:')) this.#isKnown = false;
    return letters;
  }

  #repeated(part: () => string): () => string {
    const [least, most] = this.#bounds();
    if (this.#take('?')) return this.#repeated(part);
    return () => Array.from({ length: least + this.#pick(most - least + 1) }, part).join('');
  }

  #bounds(): [number, number] {
    if (this.#take('*')) return [0, MORE];
    if (this.#take('+')) return [1, 1 + MORE];
    if (this.#take('?')) return [0, 1];
    const counted = /^\{(\d{1,4})(,?)(\d{0,4})\}/.exec(this.#pattern.slice(this.#at, this.#at + 12));
    if (counted === null) return [1, 1];
    const [all, from, comma, to] = counted;
    this.#at += all.length;
    const min = Number(from);
    return [min, comma === '' ? min : to === '' ? min + MORE : Math.min(Number(to), min + MORE)];
  }

  #oneOf(letters: string): () => string {
    return () => letters[this.#pick(letters.length)] ?? '';
  }

  #next(): string {
    return this.#pattern[this.#at] ?? '';
  }

  #take(letter: string): boolean {
    if (this.#next() !== letter) return false;
    this.#at += 1;
    return true;
  }
}
