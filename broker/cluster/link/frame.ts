/**
 * One operation of the NATS client protocol, such as PUB or SUB. All numbers are offsets into `bytes`. Texts are decoded
 * when they are asked for, because decoding costs more than cutting.
 *
 *     start       headersAt   payloadAt   payloadEnd   end
 *     HPUB a 9 12 NATS/1.0…   abc         \r\n
 */
export class Frame {
  /** The verb in capitals: `PUB`, `MSG`, `SUB`, `-ERR`. Empty for bytes that are not an operation. */
  readonly verb: string;
  readonly bytes: Buffer;
  readonly start: number;
  readonly headersAt: number;
  payloadAt: number;
  payloadEnd: number;
  end: number;
  /** Where the words of a message's first line are; 0 for a word that it does not have. */
  subjectAt = 0;
  subjectEnd = 0;
  sidAt = 0;
  sidEnd = 0;
  replyAt = 0;
  replyEnd = 0;
  #headers: string | null = null;

  constructor(verb: string, bytes: Buffer, start: number, lineEnd: number) {
    this.verb = verb;
    this.bytes = bytes;
    this.start = start;
    this.headersAt = lineEnd;
    this.payloadAt = lineEnd;
    this.payloadEnd = lineEnd;
    this.end = lineEnd;
  }

  /** Whether it is a PUB, HPUB, MSG or HMSG. */
  get isMessage(): boolean {
    return this.subjectEnd > 0;
  }

  get subject(): string {
    return this.bytes.toString('utf8', this.subjectAt, this.subjectEnd);
  }

  /** The id of the subscription that a MSG is for. */
  get sid(): string {
    const { bytes, sidAt, sidEnd } = this;
    // Most connections have few subscriptions, and a string of one character needs no decoder.
    return sidEnd - sidAt === 1 ? String.fromCharCode(bytes[sidAt] ?? 0) : bytes.toString('latin1', sidAt, sidEnd);
  }

  get reply(): string | null {
    return this.replyEnd === 0 ? null : this.bytes.toString('utf8', this.replyAt, this.replyEnd);
  }

  /** The header block with one character for each byte, so that a position in it is an offset too. */
  get headers(): string {
    if (this.payloadAt === this.headersAt) return '';
    return (this.#headers ??= this.bytes.toString('latin1', this.headersAt, this.payloadAt));
  }

  /** The size of the payload in bytes. */
  get size(): number {
    return this.payloadEnd - this.payloadAt;
  }

  /** What follows the verb in the first line. */
  get arguments(): string {
    return this.bytes.toString('utf8', this.start, this.headersAt).trim().slice(this.verb.length).trim();
  }

  /** The start of the payload as text. */
  text(maxBytes: number): string {
    return this.bytes.toString('utf8', this.payloadAt, Math.min(this.payloadEnd, this.payloadAt + maxBytes));
  }

  /** Whether the bytes at an offset spell this ASCII text. */
  has(text: string, at: number): boolean {
    for (let i = 0; i < text.length; i++) if (this.bytes[at + i] !== text.charCodeAt(i)) return false;
    return true;
  }
}
