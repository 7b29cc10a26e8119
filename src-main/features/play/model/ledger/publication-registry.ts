import type { Publication } from '../plan.ts';

/** The size of each publication's range of ids: id = publication number × this constant + message number. */
const IDS_PER_PUBLICATION = 2 ** 32;

/** How many messages the publication of a message had sent before it. */
export function countOf(id: number): number {
  return id % IDS_PER_PUBLICATION;
}

/** A publication, how many messages it has sent, and every line on which one of those messages was expected. */
interface PublicationRecord<Line> {
  publication: Publication;
  sent: number;
  lines: Set<Line>;
}

/** Assigns an id to each message. Given an id, finds the message's publication and the lines that may have it. */
export class PublicationRegistry<Line> {
  readonly #records: PublicationRecord<Line>[] = [];
  readonly #numbers = new Map<string, number>();

  /** The records of all publications, including those that an edit of the design has removed while it is played. */
  get records(): readonly PublicationRecord<Line>[] {
    return this.#records;
  }

  use(publication: Publication): void {
    const number = this.#numbers.get(publication.key) ?? this.#records.length;
    this.#numbers.set(publication.key, number);
    this.#records[number] = { sent: 0, lines: new Set(), ...this.#records[number], publication };
  }

  /**
   * Returns the id for the next message of a publication, and the number of messages that the publication has sent so
   * far.
   */
  nextId({ key }: Publication): { id: number; count: number } {
    const number = this.#numbers.get(key) ?? 0;
    const known = this.#records[number];
    const count = known ? known.sent++ : 0;
    return { id: number * IDS_PER_PUBLICATION + count, count };
  }

  /** Returns the publication that a message belongs to; `undefined` if no stand-in has sent this id. */
  publicationOf(id: number): Publication | undefined {
    const known = this.#recordOf(id);
    return known !== undefined && id % IDS_PER_PUBLICATION < known.sent ? known.publication : undefined;
  }

  /** Records that a line expects the message. */
  add(id: number, line: Line): void {
    this.#recordOf(id)?.lines.add(line);
  }

  /** Returns the lines that may have the message: all lines that have had any message of its publication. */
  linesOf(id: number): Iterable<Line> {
    return this.#recordOf(id)?.lines ?? [];
  }

  #recordOf(id: number): PublicationRecord<Line> | undefined {
    return this.#records[Math.floor(id / IDS_PER_PUBLICATION)];
  }
}
