import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { commandError } from '#basics/errors/command-errors.ts';
import { isDescriptor, unwritable, writeWhole } from '#basics/node/files/index.ts';
import { fileText } from '#basics/text/file-text.ts';

/** What a command writes. The syntax alone, such as JSON or Markdown, is no kind. */
export interface FileKind {
  /** Such as "a trace in OTLP". */
  name: string;
  /** Recognises the text of such a file. Of a very large file, it gets only the beginning and the end. */
  own?: { test(text: string): boolean };
  /** A comment in the syntax of the file. It becomes the last line of a text that `own` would not recognise. */
  mark?: string;
}

export const JUNIT_REPORT: FileKind = {
  name: 'a report in JUnit XML',
  own: /^\s*(?:<\?xml[^>]*>\s*)?<testsuites?[\s>]/,
};

/** A page from `htmlDocument` whose title begins with `title`. */
export function pageKind(name: string, title: string): FileKind {
  const head = /^<!doctype html>\n(?:.*\n){3}.*default-src 'none'; style-src 'unsafe-inline'">\n.*\n<title>(.*)/;
  return { name, own: { test: (text) => head.exec(text)?.[1]?.startsWith(title) === true } };
}

const STDOUT = /^\/(?:dev\/stdout|(?:dev|proc\/self)\/fd\/1)$/;
const PART_BYTES = 8_000_000;

/**
 * A file that a command writes, and the only way for a command to write one. It replaces only a file of its own kind,
 * so that a mistyped or forgotten name loses nothing. Create it before the work begins.
 */
export class OutputFile {
  readonly path: string;
  readonly #kind: FileKind;
  #isWritten = false;

  /** For an option that may be missing. @throws JetlabError `not-allowed` */
  static optional(path: string | undefined, kind: FileKind): OutputFile | undefined {
    return path === undefined ? undefined : new OutputFile(path, kind);
  }

  /** @throws JetlabError `not-allowed` */
  constructor(path: string, kind: FileKind) {
    this.path = path;
    this.#kind = kind;
    this.#requireReplaceable();
  }

  /** Writes the file whole or not at all. @throws JetlabError `not-allowed`, `file-unwritable` */
  write(text: string | readonly string[]): void {
    const parts = [text].flat();
    if (STDOUT.test(this.path)) return parts.forEach((part) => process.stdout.write(part));
    // A file can have appeared during the work, for example by another option of the same command.
    if (!this.#isWritten) this.#requireReplaceable();
    const { own, mark } = this.#kind;
    const needsMark = mark !== undefined && this.#size() !== null && !own?.test(parts[0] ?? '');
    try {
      writeWhole(this.path, needsMark ? [...parts, `${mark}\n`] : parts);
    } catch (cause) {
      throw unwritable(this.path, cause);
    }
    this.#isWritten = true;
  }

  #requireReplaceable(): void {
    const size = this.#size();
    if (!size || this.#isOwn(size)) return;
    throw commandError('not-allowed', {
      reason: `${this.path} exists, and is not ${this.#kind.name}`,
      wayOut: 'It stays as it is. Choose another name, or delete that file first.',
    });
  }

  /** 0 for a file that does not exist; `null` for a pipe, a device, and a bad path, which the write reports. */
  #size(): number | null {
    try {
      const stats = statSync(this.path, { throwIfNoEntry: false });
      return isDescriptor(this.path) || stats?.isFile() === false ? null : (stats?.size ?? 0);
    } catch {
      return null;
    }
  }

  #isOwn(size: number): boolean {
    const { own, mark } = this.#kind;
    try {
      // Git can have changed the line ends.
      const text = readEnds(this.path, size).replaceAll('\r\n', '\n');
      return (mark !== undefined && text.trimEnd().endsWith(mark)) || own?.test(text) === true;
    } catch {
      // A file that cannot be read or parsed is of another kind.
      return false;
    }
  }
}

function readEnds(path: string, size: number): string {
  const descriptor = openSync(path, 'r');
  const read = (from: number, length: number): Buffer => {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, from));
  };
  try {
    if (size <= 2 * PART_BYTES) return fileText(path, read(0, size));
    return `${read(0, PART_BYTES).toString()}\n${read(size - PART_BYTES, PART_BYTES).toString()}`;
  } finally {
    closeSync(descriptor);
  }
}
