import { Turns } from '#basics/node/wait/turns.ts';
import { completeSubject } from '#basics/subject/complete.ts';
import type { OutputOf } from '#features/contracts.ts';
import type { Design } from '../model/document.ts';
import { plannedTokens } from '../model/match/planned-tokens.ts';
import { placeholdersByName } from '../model/placeholder.ts';
import type { DesignReader } from './design-reader.ts';

const MAX_COMPLETIONS = 30;
/** The maximum number of designs to keep in memory. The most recently changed ones are kept. */
const MAX_DESIGNS = 8;

interface Read {
  changedAt: number;
  bytes: number;
  /** `null` if the design is not readable. */
  design: Promise<Design | null>;
}

/**
 * Suggests subjects from the workspace's designs, for autocompletion in input fields. Reads a design again when its
 * file has changed.
 */
export class Completions {
  readonly #reader: DesignReader;
  #read = new Map<string, Read>();

  constructor(reader: DesignReader) {
    this.#reader = reader;
  }

  async of(typed: string): Promise<OutputOf<'design.complete'>['subjects']> {
    const turns = new Turns();
    const found = new Map<string, { subject: string; design: string; purpose: string }>();
    for (const [id, read] of this.#current()) {
      const design = await read.design;
      const known = plannedTokens(placeholdersByName(design?.placeholders ?? []));
      for (const planned of design?.subjects ?? []) {
        if (turns.isDue) await turns.give();
        for (const subject of completeSubject(typed, planned.subject, known)) {
          if (!found.has(subject)) found.set(subject, { subject, design: id, purpose: planned.purpose ?? '' });
        }
        if (found.size >= MAX_COMPLETIONS) return [...found.values()].slice(0, MAX_COMPLETIONS);
      }
    }
    return [...found.values()];
  }

  #current(): ReadonlyMap<string, Read> {
    const next = new Map<string, Read>();
    for (const { id, changedAt, bytes } of this.#reader.files.list().slice(0, MAX_DESIGNS)) {
      const known = this.#read.get(id);
      const isSame = known?.changedAt === changedAt && known.bytes === bytes;
      next.set(id, isSame ? known : { changedAt, bytes, design: this.#designOf(id) });
    }
    this.#read = next;
    return next;
  }

  async #designOf(id: string): Promise<Design | null> {
    try {
      return await this.#reader.read({ id });
    } catch {
      // Ignores errors here, because the Designer shows them.
      return null;
    }
  }
}
