import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { Declared, mergeDeclared, type SyncPlan } from '#features/config/model/asset-change.ts';

const Stored = z.object({
  /** Everything that any version of the design has declared since the lab last matched the design. */
  design: Declared.default({}),
  /**
   * The time of the latest undo in the designer that this record accounts for: the assets that it restored have been
   * added to `design`. `null` until the lab is first compared with a design.
   */
  undoneUntil: z.number().nullable().default(null),
  /**
   * Like `design`, for the items that `jetlab.yaml` has declared, such as `bucket:NAME`, `object store:NAME`, `server`
   * and `config`.
   */
  project: z.array(z.string()).default([]),
  /** For each bucket's stream, the fingerprint of the first keys or files that were stored in it. */
  contents: z.record(z.string(), z.string()).default({}),
});
type Stored = z.infer<typeof Stored>;

/**
 * Records what the project's files declared at earlier set-ups. Jetlab needs this to distinguish an asset that was
 * removed from a file from an asset that a program has created.
 */
export class SetUpRecord {
  readonly #file: string | null;
  #stored: Stored;

  /** @param isReadOnly keeps changes in memory, for a preview */
  constructor(workspace: string, { isReadOnly }: { isReadOnly: boolean }) {
    const file = join(workspace, 'set-up.json');
    this.#file = isReadOnly ? null : file;
    this.#stored = read(file);
  }

  get design(): Declared {
    return this.#stored.design;
  }

  /** Adds what a version of the design declares. */
  addDesign(declared: Declared): void {
    this.#update({ design: mergeDeclared(this.#stored.design, declared) });
  }

  /** Whether the lab may have assets that a design has created, including those that an undo has restored. */
  get hasHadDesign(): boolean {
    return this.#stored.undoneUntil !== null || Object.keys(this.#stored.design).length > 0;
  }

  get undoneUntil(): number {
    return this.#stored.undoneUntil ?? 0;
  }

  /**
   * Adds the assets that an undo in the designer has restored to the assets recorded as declared by the design. Each
   * undo is recorded only once, because a program may later create its own assets with the same names.
   */
  addUndone({ declared, until }: SyncPlan['undone']): void {
    this.#update({ design: mergeDeclared(this.#stored.design, declared), undoneUntil: until });
  }

  /**
   * Replaces the recorded assets with those that the design declares now. Keeps the old entries of the assets in
   * `differing`, for which the lab does not match the design yet.
   */
  settleDesign(declared: Declared, differing: ReadonlySet<string>): void {
    const kept = Object.entries(this.#stored.design).filter(([id]) => differing.has(id));
    this.#update({ design: { ...declared, ...Object.fromEntries(kept) } });
  }

  /** The items that `jetlab.yaml` declares or has declared. */
  get items(): readonly string[] {
    return this.#stored.project;
  }

  setItem(id: string, isDeclared: boolean): void {
    const { project } = this.#stored;
    if (project.includes(id) === isDeclared) return;
    this.#update({ project: isDeclared ? [...project, id] : project.filter((other) => other !== id) });
  }

  contentOf(stream: string): string | undefined {
    return this.#stored.contents[stream];
  }

  setContent(stream: string, fingerprint: string): void {
    this.#update({ contents: { ...this.#stored.contents, [stream]: fingerprint } });
  }

  #update(change: Partial<Stored>): void {
    const before = JSON.stringify(this.#stored);
    this.#stored = { ...this.#stored, ...change };
    const after = JSON.stringify(this.#stored);
    if (this.#file !== null && after !== before) replaceFile(this.#file, after);
  }
}

function read(file: string): Stored {
  try {
    return Stored.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    // Start with an empty record. The set-up then deletes nothing that was removed from the files, so no data is lost.
    return Stored.parse({});
  }
}
