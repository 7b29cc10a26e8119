import { fieldsAsDigits, parseTemplate, type TemplateSources } from '#features/message/model/message-template.ts';
import { hasParts, jsonOr, partAt, textOf, type Json } from './json-value.ts';
import type { Variables } from './request-file.ts';

/** A placeholder for use in an expected value. It matches anything, as long as the value is not missing. */
export const ANY = '{{any}}';

/** Whether a value is `ANY`, or contains `ANY` at any depth. */
export function hasAny(value: Json): boolean {
  return value === ANY || (hasParts(value) && Object.values(value).some(hasAny));
}

/**
 * Returns an error message if an expected value, at any depth, is exactly an escaped `{{any}}`. Filling in the template
 * fields removes the escape, so the value would match anything instead of that literal text.
 */
export function problemOfEscapedAny(expected: unknown): string | null {
  const hasOne = JSON.stringify(expected ?? null).includes(JSON.stringify(`\\${ANY}`));
  return hasOne ? `Jetlab cannot compare with the text ${ANY}, because that value matches anything` : null;
}

/** Whether an expected value has `{{any}}` as a part of a text, at any depth. */
export function hasPartialAny(expected: unknown): boolean {
  return JSON.stringify(expected ?? null)
    .replaceAll(`"${ANY}"`, '')
    .replaceAll(`\\${ANY}`, '')
    .includes(ANY);
}

const JSON_STRING = /"(?:[^"\\]|\\.)*"/gs;
const ONE_FIELD = /^\{\{([^{}]*)\}\}$/;
/** Matches a field that can name a part of a variable, such as `{{order.items[0].id}}`. */
const PART = /\{\{\s*([\w-]+[.[][^{}\s]+)\s*\}\}/g;
/** The template fields (see message-template.ts) whose value is a number. */
const NUMBERS = new Set(['n', 'counter', 'int', 'float', 'unix', 'unixMs']);

/** Why a field cannot be filled in. */
export interface FillProblem {
  text: string;
  /** The variable that an unknown field refers to: `order` for `{{order.id}}`. */
  variable?: string | undefined;
}

/** Fills in the `{{…}}` fields of a request, and records those that are unknown. */
export class Filler {
  readonly #variables: Variables;
  readonly #texts: Map<string, string>;
  readonly #sources: TemplateSources;
  readonly #problems = new Map<string, FillProblem>();

  /** @param originals the texts from which variables were parsed, to be inserted into a text unchanged */
  constructor(variables: Variables, sources: TemplateSources, originals: ReadonlyMap<string, string> = new Map()) {
    this.#variables = variables;
    this.#texts = new Map(
      Object.entries(variables).map(([name, value]) => [name, originals.get(name) ?? textOf(value)]),
    );
    this.#sources = sources;
  }

  /** One sentence for each unknown field. */
  get problems(): string[] {
    return [...this.#problems.keys()];
  }

  /** Like `problems`, with the variable that each is about. */
  get unfilled(): FillProblem[] {
    return [...this.#problems.values()];
  }

  text(written: string): string {
    this.#addParts(written);
    return this.#render(written, this.#texts);
  }

  /** Like `text`, for a name or a subject, which cannot be empty. */
  name(written: string): string {
    const name = this.text(written);
    const text = `${written} is empty, so it names nothing.`;
    if (name === '') this.#problems.set(text, { text });
    return name;
  }

  /** Fills in a field whose value must be a sequence number. */
  sequence(written: number | string | null): number | null {
    if (typeof written !== 'string') return written;
    const text = this.text(written);
    if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
    const problem = `${written} is “${text}”, which is no sequence.`;
    if (this.#problems.size === 0) this.#problems.set(problem, { text: problem });
    return null;
  }

  /**
   * Fills in the fields in a JSON value. A string that consists of only one field gets the type of that field's value,
   * so that numbers stay numbers.
   */
  value(written: Json): Json {
    if (typeof written === 'string') return this.#typed(written);
    if (Array.isArray(written)) return written.map((item) => this.value(item));
    if (!hasParts(written)) return written;
    return this.fields(written, (one) => this.value(one));
  }

  /** Fills in the names of an object's fields, and maps their values. Names that become equal are a problem. */
  fields<From, To>(written: Readonly<Record<string, From>>, fill: (value: From) => To): Record<string, To> {
    const filled = new Map<string, To>();
    for (const [key, value] of Object.entries(written)) {
      const name = this.text(key);
      const text = `Two fields get the name ${name}, so one of their values would be lost.`;
      if (filled.has(name)) this.#problems.set(text, { text });
      filled.set(name, fill(value));
    }
    return Object.fromEntries(filled);
  }

  /**
   * Fills in the `{{…}}` fields of a body. If the body is JSON text, values that go inside a JSON string are escaped,
   * so that a quote in a value does not end the string.
   */
  body(written: Json): string {
    if (typeof written !== 'string' || !isJsonTemplate(written)) return textOf(this.value(written));
    this.#addParts(written);
    const outside = written.split(JSON_STRING).map((part) => this.text(part));
    const escaped = new Map([...this.#texts].map(([name, text]) => [name, JSON.stringify(text).slice(1, -1)]));
    const inside = (written.match(JSON_STRING) ?? []).map((part) => this.#render(part, escaped));
    return outside.map((part, i) => part + (inside[i] ?? '')).join('');
  }

  /** Fills in an expected body. JSON text is escaped like that of a body that is sent. */
  expected(written: Json): Json {
    return typeof written === 'string' && isJsonTemplate(written) && !written.includes(ANY)
      ? this.body(written)
      : this.value(written);
  }

  #valueOf(name: string): Json | undefined {
    return Object.hasOwn(this.#variables, name) ? this.#variables[name] : partAt(this.#variables, name);
  }

  #addParts(written: string): void {
    for (const [, name = ''] of written.matchAll(PART)) {
      const part = this.#valueOf(name);
      if (part !== undefined) this.#texts.set(name, textOf(part));
    }
  }

  #render(written: string, texts: ReadonlyMap<string, string>): string {
    const template = parseTemplate(written, texts);
    for (const { text, unknown } of template.problems)
      this.#problems.set(text, { text, variable: unknown?.split(/[.[]/)[0] });
    return template.render(this.#sources);
  }

  #typed(written: string): Json {
    if (written === ANY) return written;
    const field = ONE_FIELD.exec(written)?.[1]?.trim();
    if (field === undefined) return this.text(written);
    const value = this.#valueOf(field);
    if (value !== undefined) return value;
    const text = this.text(written);
    return NUMBERS.has(field.replace(/\s[^]*/, '')) && text !== written ? jsonOr(text) : text;
  }
}

/** Matches one JSON string, or the outline of an object in which a field can stand for several members. */
const LIKE_JSON = new RegExp(String.raw`^(?:${JSON_STRING.source}|(?=.*"\s*:)[[{].*[\]}])$`, 's');

/** Whether a text with fields is one JSON document, or has one on each line. */
function isJsonTemplate(text: string): boolean {
  const isJson = (part: string): boolean => hasParts(jsonOr(fieldsAsDigits(part)));
  if (!text.includes('{{')) return false;
  return isJson(text) || LIKE_JSON.test(fieldsAsDigits(text).trim()) || text.trim().split(/\n+/).every(isJson);
}

/** Escapes every `{{…}}` in a text, so that a template (message-template.ts) reproduces the text unchanged. */
export function withoutFields(text: string): string {
  return text.replace(/\{\{[^{}]*\}\}/g, String.raw`\$&`);
}
