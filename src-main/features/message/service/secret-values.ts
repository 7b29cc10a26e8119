import { asBuffer } from '#basics/node/as-buffer.ts';
import type { LineMessage } from './transfer/message-line.ts';

/** Shorter values stand in any data by chance. */
const SHORTEST = 4;
const STAR = 0x2a;

/** The value of a `{{secret.NAME}}`. */
export interface SecretValue {
  name: string;
  value: string;
}

/** Returns the secrets whose values Jetlab knows now. */
export type KnownSecrets = () => Promise<SecretValue[]>;

/** Masks known secrets in an export. Each byte becomes `*`, so that binary formats with lengths stay readable. */
export class ExportMask {
  readonly #forms: { name: string; bytes: Buffer }[];
  readonly #found = new Set<string>();

  constructor(secrets: readonly SecretValue[]) {
    this.#forms = secrets
      .flatMap(({ name, value }) => formsOf(value).map((form) => ({ name, bytes: Buffer.from(form) })))
      .toSorted((a, b) => b.bytes.length - a.bytes.length);
  }

  /** The names of the secrets that were masked so far. */
  get names(): string[] {
    return [...this.#found].toSorted();
  }

  message<Message extends LineMessage>(message: Message): Message {
    if (this.#forms.length === 0) return message;
    const { subject, headers, data } = message;
    const masked = headers.map(([name, value]) => [this.text(name), this.text(value)] as const);
    return { ...message, subject: this.text(subject), headers: masked, data: this.bytes(data) };
  }

  text(text: string): string {
    return this.#forms.length === 0 ? text : this.bytes(Buffer.from(text)).toString();
  }

  bytes(data: Uint8Array): Buffer {
    const original = asBuffer(data);
    let masked = original;
    for (const { name, bytes } of this.#forms)
      for (let at = original.indexOf(bytes); at >= 0; at = original.indexOf(bytes, at + 1)) {
        if (masked === original) masked = Buffer.from(original);
        masked.fill('*', at, at + bytes.length);
        this.#found.add(name);
      }
    return masked;
  }
}

/** Whether `masked` is `original` with a part that `ExportMask` could have replaced. */
export function isMaskOf(masked: Uint8Array, original: Uint8Array): boolean {
  if (masked.length !== original.length) return false;
  let replaced = 0;
  for (let at = 0; at < masked.length; at += 1) {
    if (masked[at] === original[at]) continue;
    if (masked[at] !== STAR) return false;
    replaced += 1;
  }
  return replaced >= SHORTEST;
}

/** The forms in which a request sends a value: as it is, without the blanks that a header drops, and inside JSON. */
function formsOf(value: string): string[] {
  if (value.trim().length < SHORTEST) return [];
  return [...new Set([value.trim(), JSON.stringify(value.trim()).slice(1, -1)])];
}
