import { randomBytes } from 'node:crypto';
import { link, mkdir, open, stat, unlink, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { move, unwritable } from '#basics/node/files/index.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { numbered } from './file-name.ts';

const MAX_NUMBERS = 10_000;

/**
 * Writes a new file, which replaces an existing one only if asked to. The content goes to a temporary file in the same folder,
 * which gets the final name only when it is complete.
 *
 * @throws JetlabError `file-unwritable`
 */
export class NewFile {
  readonly #directory: string;
  readonly #fileName: string;
  readonly #partial: string;
  readonly #handle: FileHandle;

  private constructor(directory: string, fileName: string, partial: string, handle: FileHandle) {
    this.#directory = directory;
    this.#fileName = fileName;
    this.#partial = partial;
    this.#handle = handle;
  }

  /** Returns a random path in `directory` for the temporary file that holds the content until it is complete. */
  static partPath(directory: string): string {
    return join(directory, `.${randomBytes(6).toString('hex')}.part`);
  }

  /**
   * Begins a new file.
   *
   * @param fileName a name that is safe on every platform (`file-name.ts`)
   * @param partial the temporary path from `partPath`, for a caller that removes that file after a crash
   */
  static async open(directory: string, fileName: string, partial = NewFile.partPath(directory)): Promise<NewFile> {
    try {
      await mkdir(directory, { recursive: true });
      return new NewFile(directory, fileName, partial, await open(partial, 'wx', 0o600));
    } catch (error) {
      throw unwritable(join(directory, fileName), error);
    }
  }

  async write(bytes: Uint8Array): Promise<void> {
    try {
      await this.#handle.writeFile(bytes);
    } catch (error) {
      throw unwritable(join(this.#directory, this.#fileName), error);
    }
  }

  /**
   * Finishes the file and gives it its name. If that is taken, adds a number, as in `report (2).pdf`.
   *
   * @param options.replaces whether the user has agreed to replace a file of that name
   * @returns the path
   */
  async keep({ replaces = false } = {}): Promise<string> {
    try {
      await this.#handle.sync();
      await this.#handle.close();
      for (let count = 1; count <= MAX_NUMBERS; count += 1) {
        const path = join(this.#directory, numbered(this.#fileName, count));
        if (await takeName(this.#partial, path, replaces)) return path;
      }
    } catch (error) {
      await this.discard();
      throw unwritable(join(this.#directory, this.#fileName), error);
    }
    await this.discard();
    throw fileError('file-unwritable', {
      path: join(this.#directory, this.#fileName),
      reason: 'too many files with this name already exist',
    });
  }

  async discard(): Promise<void> {
    await this.#handle.close().catch(() => undefined);
    await unlink(this.#partial).catch(() => undefined);
  }
}

/**
 * Gives the temporary file its final name, and returns `false` if the name is taken. It uses a hard link, which fails
 * if the target exists, where a rename would replace it. If the file system has no hard links, it checks first and then
 * renames.
 */
export async function takeName(partial: string, path: string, replaces = false): Promise<boolean> {
  if (replaces) return move(partial, path).then(() => true);
  try {
    await link(partial, path);
    await unlink(partial);
    return true;
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : '';
    if (code === 'EEXIST') return false;
    if (code !== 'EPERM' && code !== 'ENOTSUP' && code !== 'ENOSYS') throw error;
    const isTaken = await stat(path).then(
      () => true,
      () => false,
    );
    if (isTaken) return false;
    await move(partial, path);
    return true;
  }
}
