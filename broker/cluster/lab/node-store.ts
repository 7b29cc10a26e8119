import { constants } from 'node:fs';
import { cp, open, readdir, realpath, rename, rm, stat, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { faultError } from '../fault/model/fault-errors.ts';
import { labError } from './model/errors.ts';
import type { NodeName } from './model/node.ts';
import { isInside } from './node-files.ts';

/** The size of a node's stored data, or of a copy of that data. */
export interface StoreSize {
  files: number;
  bytes: number;
}

/** One file of a stream's messages, as nats-server stores them: `msgs/12.blk`. */
export interface BlockFile {
  name: string;
  bytes: number;
}

/**
 * The stored data of one node, for faults of its disk. The cluster gives access only while no process writes. This
 * class can change only the store folder and the copy next to it.
 *
 *     store/         jetstream/LAB/streams/ORDERS/msgs/1.blk …
 *     store.copy/    the copy for a roll-back
 *     store.gone/    being deleted       store.new/, store.old/    a roll-back in progress: see `settleStore`
 */
export class NodeStore {
  readonly node: NodeName;
  readonly #lab: string;
  readonly #dir: string;
  readonly #account: string;

  /**
   * `lab` is the lab's folder, which must contain everything that this class changes. `account` is the account that has
   * the streams.
   */
  constructor(options: { node: NodeName; lab: string; dir: string; account: string }) {
    this.node = options.node;
    this.#lab = options.lab;
    this.#dir = options.dir;
    this.#account = options.account;
  }

  /**
   * Returns the size of the stored data.
   *
   * @throws JetlabError `store-outside-lab` if the folder, with symbolic links resolved, is outside the lab's folder
   */
  async size(): Promise<StoreSize> {
    return (await this.#isThere(this.#dir)) ? measure(this.#dir) : { files: 0, bytes: 0 };
  }

  /**
   * Deletes all stored data. The folder is renamed first, so that an interrupted wipe never leaves a half-deleted
   * store.
   */
  async wipe(): Promise<void> {
    if (!(await this.#isThere(this.#dir))) return;
    await move(this.#dir, `${this.#dir}.gone`);
    await remove(`${this.#dir}.gone`);
  }

  /** Copies the node's stored data for a later roll-back. Replaces an earlier copy. */
  async keepCopy(): Promise<StoreSize> {
    if (!(await this.#isThere(this.#dir))) throw faultError('no-disk-copy', { node: this.node });
    const { copy, draft } = { copy: `${this.#dir}.copy`, draft: `${this.#dir}.copy.new` };
    await remove(draft);
    await copyFolder(this.#dir, draft);
    await remove(copy);
    await rename(draft, copy);
    return measure(copy);
  }

  async hasCopy(): Promise<boolean> {
    return this.#isThere(`${this.#dir}.copy`);
  }

  async dropCopy(): Promise<void> {
    if (await this.hasCopy()) await remove(`${this.#dir}.copy`);
  }

  /** Replaces the stored data with the copy, and keeps the copy. @throws JetlabError `no-disk-copy` */
  async rollBack(): Promise<StoreSize> {
    const copy = `${this.#dir}.copy`;
    if (!(await this.#isThere(copy))) throw faultError('no-disk-copy', { node: this.node });
    await this.#isThere(this.#dir);
    await remove(`${this.#dir}.new`);
    await copyFolder(copy, `${this.#dir}.new`);
    await move(this.#dir, `${this.#dir}.old`);
    await rename(`${this.#dir}.new`, this.#dir);
    await remove(`${this.#dir}.old`);
    return measure(this.#dir);
  }

  /**
   * Lists the stream's block files that are not empty, sorted by number.
   *
   * @throws JetlabError `stream-not-on-node`
   */
  async blocks(stream: string): Promise<BlockFile[]> {
    const dir = await this.#messagesOf(stream);
    const names = (await readdir(dir)).filter((name) => /^\d+\.blk$/.test(name));
    const blocks = await Promise.all(names.map(async (name) => ({ name, bytes: (await stat(join(dir, name))).size })));
    return blocks.filter((block) => block.bytes > 0).sort((a, b) => parseInt(a.name, 10) - parseInt(b.name, 10));
  }

  /** Inverts every bit of one byte. Returns the old and the new byte. */
  async flip(stream: string, block: string, offset: number): Promise<{ before: number; after: number }> {
    const file = await open(await this.#block(stream, block), 'r+');
    try {
      const byte = Buffer.alloc(1);
      await file.read(byte, 0, 1, offset);
      const before = byte.readUInt8(0);
      const after = before ^ 0xff;
      await file.write(Buffer.from([after]), 0, 1, offset);
      await file.sync();
      const { bytesRead } = await file.read(byte, 0, 1, offset);
      if (bytesRead !== 1 || byte.readUInt8(0) !== after) throw new Error(`${block}: the byte did not change`);
      return { before, after };
    } finally {
      await file.close();
    }
  }

  /** Truncates a block file of the stream, and returns the new size of the file. */
  async truncate(stream: string, block: string, bytes: number): Promise<number> {
    const path = await this.#block(stream, block);
    const file = await open(path, 'r+');
    try {
      await file.truncate(bytes);
      await file.sync();
    } finally {
      await file.close();
    }
    return (await stat(path)).size;
  }

  async delete(stream: string, block: string): Promise<void> {
    await unlink(await this.#block(stream, block));
  }

  async #block(stream: string, block: string): Promise<string> {
    const known = await this.blocks(stream);
    if (!known.some(({ name }) => name === block)) throw new Error(`${stream} has no block ${block}`);
    return join(await this.#messagesOf(stream), block);
  }

  /**
   * Returns the folder with the stream's block files. The stream name is looked up among the existing folders, so that
   * a name such as `../x` cannot point outside the store.
   */
  async #messagesOf(stream: string): Promise<string> {
    const streams = join(this.#dir, 'jetstream', this.#account, 'streams');
    const isThere = await this.#isThere(streams);
    const known = isThere
      ? (await readdir(streams, { withFileTypes: true })).filter((entry) => entry.isDirectory())
      : [];
    const found = known.find((entry) => entry.name === stream);
    const dir = found && join(streams, found.name, 'msgs');
    if (dir !== undefined && (await this.#isThere(dir))) return dir;
    const names = known.map((entry) => entry.name).sort();
    throw faultError('stream-not-on-node', { stream, node: this.node, known: names });
  }

  async #isThere(path: string): Promise<boolean> {
    const [lab, real] = await Promise.all([realpath(this.#lab), realpathIfThere(path)]);
    if (real === null) return false;
    if (!isInside(lab, real)) throw labError('store-outside-lab', { path: real, lab });
    return true;
  }
}

/**
 * Repairs a store after an earlier process ended in the middle of a change. Undoes an unfinished roll-back, and
 * finishes a wipe. Call it before a server starts on the store.
 */
export async function settleStore(dir: string): Promise<void> {
  const isWhole = (await realpathIfThere(dir)) !== null;
  if (!isWhole && (await realpathIfThere(`${dir}.old`)) !== null) await rename(`${dir}.old`, dir);
  await Promise.all(['.new', '.old', '.gone', '.copy.new'].map((suffix) => remove(`${dir}${suffix}`)));
}

async function measure(dir: string): Promise<StoreSize> {
  const entries = await readdir(dir, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const sizes = await Promise.all(files.map(async (file) => (await stat(join(file.parentPath, file.name))).size));
  return { files: files.length, bytes: sizes.reduce((total, size) => total + size, 0) };
}

/** Uses copy on write if the file system supports it. */
async function copyFolder(from: string, to: string): Promise<void> {
  await cp(from, to, { recursive: true, errorOnExist: true, force: false, mode: constants.COPYFILE_FICLONE });
}

async function move(from: string, to: string): Promise<void> {
  await remove(to);
  await rename(from, to).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
}

async function remove(path: string): Promise<void> {
  await rm(path, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
}

async function realpathIfThere(path: string): Promise<string | null> {
  return realpath(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw error;
  });
}
