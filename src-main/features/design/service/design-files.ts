import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError } from '#basics/errors/errors.ts';
import { readLimited, writeWhole } from '#basics/node/files/index.ts';
import { DESIGN_FILE } from '#basics/text/file-limit.ts';
import { fileText, lossyText } from '#basics/text/file-text.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { OpenedFiles } from '#platform/workspace/files/opened-files.ts';
import { linkedDesigns } from '#platform/workspace/project-folder.ts';
import type { DesignFile, TextEdit } from '../model/design.ts';
import { designError } from '../model/errors.ts';

/** The last save of each file, by path. It is shared, because several features have a `DesignFiles` for one folder. */
const lastSaves = new Map<string, { version: string; by: Actor | undefined }>();

/**
 * Reads and writes the YAML files of designs: those in the workspace, the project's, and those opened in place. A
 * save writes a temporary file and then renames it, so that a crash never leaves a half-written file.
 */
export class DesignFiles {
  readonly opened: OpenedFiles;
  readonly #dir: string;
  /** The text received so far for each save that is split over several calls, by design id. */
  readonly #coming = new Map<string, { base: string | null; text: string }>();
  /** The cache of `list`, so that it reads only files that have changed. */
  readonly #listed = new Map<string, DesignFile>();

  constructor(dir: string) {
    this.#dir = dir;
    this.opened = new OpenedFiles(dir);
  }

  /** Lists the designs, most recently changed first. Ignores files whose name is not that of a design. */
  list(): DesignFile[] {
    const [linked, opened] = [this.#elsewhere(), this.opened.read()];
    return [...new Set([...namesIn(this.#dir), ...[...linked.keys()].map((id) => `${id}.yaml`)])]
      .flatMap((name): DesignFile[] => {
        try {
          const path = linked.get(name.slice(0, -5)) ?? join(this.#dir, name);
          const { size, mtimeMs } = statSync(path);
          const known = this.#listed.get(name);
          if (known?.bytes === size && known.changedAt === mtimeMs && known.path === opened.get(known.id))
            return [known];
          // List an oversized file without reading it, so that the user can open it and see why it cannot be read.
          const bytes = size > DESIGN_FILE.maxBytes ? Buffer.alloc(0) : readLimited(path, DESIGN_FILE);
          const version = versionOf(bytes);
          const saved = lastSaves.get(path);
          const file = {
            id: name.slice(0, -5),
            bytes: size,
            subjects: countSubjects(bytes),
            changedAt: mtimeMs,
            version,
            ...(opened.has(name.slice(0, -5)) && { path }),
            ...(saved?.version === version && saved.by && { changedBy: saved.by }),
          };
          this.#listed.set(name, file);
          return [file];
        } catch {
          // The file was deleted after the folder was read.
          return [];
        }
      })
      .toSorted((a, b) => b.changedAt - a.changedAt || (a.id < b.id ? -1 : 1));
  }

  /** Returns the id under which a file anywhere is read and saved. @throws JetlabError `file-not-text` */
  open(path: string): string {
    fileText(path, readLimited(path, DESIGN_FILE));
    return this.opened.add(path, linkedDesigns(this.#dir));
  }

  /** @throws JetlabError `design-unknown`, `file-not-text` */
  read(id: string): { text: string; version: string } {
    const bytes = this.#bytes(id);
    return { text: fileText(`${id}.yaml`, bytes), version: versionOf(bytes) };
  }

  /**
   * @param by who saves. `list` names them for as long as the file has this version
   * @throws JetlabError `design-unknown`, `design-changed`, `design-exists`, `design-not-saved`
   */
  save(id: string, base: string | null, edit: TextEdit, more: boolean, by?: Actor): { version: string | null } {
    const coming = this.#coming.get(id);
    this.#coming.delete(id);
    const before = coming?.base === base ? coming.text : this.#textAt(id, base);
    if (edit.from + edit.remove > before.length) throw designError('design-changed', { id });
    const text = before.slice(0, edit.from) + edit.insert + before.slice(edit.from + edit.remove);
    if (more) {
      this.#coming.set(id, { base, text });
      return { version: null };
    }
    if (coming) this.#textAt(id, base);
    this.#write(id, text);
    const version = versionOf(text);
    lastSaves.set(this.#path(id), { version, by });
    return { version };
  }

  /** @throws JetlabError `design-unknown`, `design-exists` */
  rename(id: string, to: string): void {
    this.#requireOwn(id);
    if (this.opened.read().has(id))
      throw commandError('not-allowed', {
        reason: `${id} is the file ${this.#path(id)}`,
        wayOut: 'Rename it in its folder.',
      });
    this.#bytes(id);
    if (this.#isThere(to)) throw designError('design-exists', { id: to });
    renameSync(this.#path(id), this.#path(to));
  }

  /**
   * Moves the file to the folder for removed designs, where it replaces any earlier file of the same name. A file that
   * was opened in place stays where it is.
   */
  remove(id: string): { text: string } {
    this.#requireOwn(id);
    const { text } = this.read(id);
    if (this.opened.close(id)) return { text };
    const removed = join(this.#dir, 'removed');
    mkdirSync(removed, { recursive: true });
    renameSync(this.#path(id), join(removed, `${id}.yaml`));
    return { text };
  }

  /** Whether the design's file is in the folder of the project. */
  isLinked(id: string): boolean {
    return linkedDesigns(this.#dir).has(id);
  }

  #requireOwn(id: string): void {
    if (!this.isLinked(id)) return;
    throw commandError('not-allowed', {
      reason: `${id} is the file ${this.#path(id)} of the project`,
      wayOut: 'Rename or delete it in its folder, and change design in jetlab.yaml.',
    });
  }

  #bytes(id: string): Buffer {
    try {
      return readLimited(this.#path(id), DESIGN_FILE);
    } catch (cause) {
      if (cause instanceof JetlabError) throw cause;
      throw designError('design-unknown', { id }, { cause });
    }
  }

  #textAt(id: string, base: string | null): string {
    if (base === null) {
      if (this.#isThere(id)) throw designError('design-exists', { id });
      return '';
    }
    const { text, version } = this.read(id);
    if (version !== base) throw designError('design-changed', { id });
    return text;
  }

  #write(id: string, text: string): void {
    const path = this.#path(id);
    try {
      mkdirSync(this.#dir, { recursive: true });
      writeWhole(path, text);
    } catch (cause) {
      throw designError(
        'design-not-saved',
        { id, reason: cause instanceof Error ? cause.message : String(cause) },
        { cause },
      );
    }
  }

  #isThere(id: string): boolean {
    return this.#elsewhere().has(id) || namesIn(this.#dir).includes(`${id}.yaml`);
  }

  /** Returns the path of a design's file, whether or not the file exists. */
  pathOf(id: string): string {
    return this.#path(id);
  }

  #path(id: string): string {
    return this.#elsewhere().get(id) ?? join(this.#dir, `${id}.yaml`);
  }

  #elsewhere(): Map<string, string> {
    return new Map([...this.opened.read(), ...linkedDesigns(this.#dir)]);
  }
}

function versionOf(text: string | Buffer): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 24);
}

/** Counts the items under `subjects` without parsing the YAML, which would take seconds for a large design. */
function countSubjects(bytes: Buffer): number {
  const text = lossyText(bytes);
  const start = text.search(/^subjects:/m);
  if (start < 0) return 0;
  const [section = ''] = text.slice(start).split(/\n(?=\w)/, 1);
  return section.match(/(?:^ *- +\{? *|[[,] *\{ *)subject: /gm)?.length ?? 0;
}

function namesIn(dir: string): string[] {
  try {
    return readdirSync(dir).filter((name) => /^[a-z0-9][a-z0-9-]{0,60}\.yaml$/.test(name));
  } catch {
    return [];
  }
}
