import { basename, join } from 'node:path';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { downloadsFolder } from '#platform/workspace/files/downloads-folder.ts';
import { safeFileName, safePath, safeSegment } from '#platform/workspace/files/file-name.ts';
import { fullPath } from '#platform/workspace/files/full-path.ts';
import { NewFile } from '#platform/workspace/files/new-file.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { resolveObject, subjectToWrite } from './find-object.ts';
import { listObjects } from './leftovers.ts';
import { readVerified } from './read-chunks.ts';
import type { RunningTransfer, TransferTracker } from './transfer-tracker.ts';
import type { UnnamedChunks } from './unnamed-chunks.ts';
import { DEFAULT_CHUNK, ObjectUpload } from './upload.ts';

const MAX_FAULTS = 200;
const MAX_RENAMED = 20;

interface ObjectAddress {
  bucket: string;
  name: string;
}

/** Runs long operations on objects in the host. Each is listed as a transfer, which the user can pause and cancel. */
export class ObjectJobs {
  readonly #account: () => AccountSession;
  readonly #tracker: TransferTracker;
  readonly #chunks: UnnamedChunks;
  readonly #journal: Journal;

  constructor(options: {
    account: () => AccountSession;
    tracker: TransferTracker;
    chunks: UnnamedChunks;
    journal: Journal;
  }) {
    this.#journal = options.journal;
    this.#account = options.account;
    this.#chunks = options.chunks;
    this.#tracker = options.tracker;
  }

  /**
   * Saves one object to a file. Overwrites one only with `replaces`. The file has a temporary name until the object's digest has
   * been checked.
   */
  async save(
    from: ObjectAddress,
    to: { directory: string | null; fileName: string | null; replaces?: boolean | undefined },
  ): Promise<string> {
    const account = this.#account();
    const { bucket, entry } = await resolveObject(account, from.bucket, from.name);
    const directory = to.directory === null ? await downloadsFolder() : fullPath(to.directory);
    const fileName =
      to.fileName === null ? safeFileName(from.name) : to.replaces ? basename(to.fileName) : safeSegment(to.fileName);
    const running = this.#tracker.begin({
      kind: 'download',
      ...from,
      totalBytes: entry.size,
      totalChunks: entry.chunks,
    });
    this.#run(running, async () => {
      const partFile = NewFile.partPath(directory);
      using _noted = this.#journal.begin({
        notice: `Jetlab stopped while it saved the object ${from.name} to ${directory}. It has deleted the incomplete file. Save the object again.`,
        partFiles: [partFile],
      });
      const file = await NewFile.open(directory, fileName, partFile);
      try {
        await this.#read(running, account, bucket, entry, (bytes) => file.write(bytes));
        return { path: await file.keep({ replaces: to.replaces ?? false }), digest: entry.digest };
      } catch (error) {
        await file.discard();
        throw error;
      }
    });
    return running.id;
  }

  /**
   * Saves every object of a bucket to a new folder. No file is written outside that folder, whatever an object is
   * named.
   */
  async exportBucket(bucket: string, directory: string | null): Promise<string> {
    const account = this.#account();
    const objects = await listObjects(account, bucket, 'any');
    const files = objects.filter(({ entry }) => entry.link === null).map(({ entry }) => entry);
    const parent = directory === null ? await downloadsFolder() : fullPath(directory);
    const root = join(parent, safeSegment(bucket));
    const running = this.#tracker.begin({
      kind: 'export',
      bucket,
      name: bucket,
      totalBytes: files.reduce((sum, entry) => sum + entry.size, 0),
      totalChunks: files.reduce((sum, entry) => sum + entry.chunks, 0),
      objects: { done: 0, total: files.length },
      path: root,
    });
    if (objects.length > files.length) running.remark(`Jetlab left out ${objects.length - files.length} links.`);
    this.#run(running, async () => {
      const faults: { name: string; reason: string }[] = [];
      const renamed: string[] = [];
      using noted = this.#journal.begin({
        notice: `Jetlab stopped while it saved the objects of ${bucket} to ${root}. The files there are whole, but some may be missing. Save them again to another folder.`,
      });
      let done = 0;
      const before = { bytes: 0, chunks: 0 };
      for (const entry of files) {
        const parts = safePath(entry.name);
        const fileName = parts.pop() ?? '_';
        const partFile = NewFile.partPath(join(root, ...parts));
        noted.update({ partFiles: [partFile] });
        const file = await NewFile.open(join(root, ...parts), fileName, partFile);
        try {
          await this.#read(running, account, bucket, entry, (bytes) => file.write(bytes), before);
          const path = await file.keep();
          if (path !== join(root, ...entry.name.split('/'))) renamed.push(`Saved ${entry.name} as ${path}`);
        } catch (error) {
          await file.discard();
          running.signal.throwIfAborted();
          faults.push({ name: entry.name, reason: toErrorData(error, entry.name).message });
        }
        done += 1;
        before.bytes += entry.size;
        before.chunks += entry.chunks;
        running.figures({ objects: { done, total: files.length }, name: entry.name, ...before });
      }
      for (const words of renamed.slice(0, MAX_RENAMED)) running.remark(words);
      if (renamed.length > MAX_RENAMED)
        running.remark(`${renamed.length - MAX_RENAMED} more objects got another file name.`);
      return { faults: faults.slice(0, MAX_FAULTS), name: bucket };
    });
    return running.id;
  }

  /** Reads every object of the bucket and checks its size and digest. */
  async verify(bucket: string): Promise<string> {
    const account = this.#account();
    const objects = (await listObjects(account, bucket, 'any')).map(({ entry }) => entry);
    const running = this.#tracker.begin({
      kind: 'verify',
      bucket,
      name: bucket,
      totalBytes: objects.reduce((sum, entry) => sum + entry.size, 0),
      totalChunks: objects.reduce((sum, entry) => sum + entry.chunks, 0),
      objects: { done: 0, total: objects.length },
    });
    this.#run(running, async () => {
      const faults: { name: string; reason: string }[] = [];
      let done = 0;
      const before = { bytes: 0, chunks: 0 };
      for (const entry of objects) {
        try {
          if (entry.link) await resolveObject(account, bucket, entry.name);
          else await this.#read(running, account, bucket, entry, () => Promise.resolve(), before);
        } catch (error) {
          running.signal.throwIfAborted();
          faults.push({ name: entry.name, reason: toErrorData(error, entry.name).message });
        }
        done += 1;
        before.bytes += entry.size;
        before.chunks += entry.chunks;
        running.figures({ objects: { done, total: objects.length }, name: entry.name, ...before });
      }
      return { faults: faults.slice(0, MAX_FAULTS), name: bucket };
    });
    return running.id;
  }

  /** Copies an object to another bucket or name, and verifies its size and digest while reading it. */
  async copy(from: ObjectAddress, to: ObjectAddress, replaces: number): Promise<string> {
    const account = this.#account();
    const { bucket, entry } = await resolveObject(account, from.bucket, from.name);
    const subject = await subjectToWrite(account, to.bucket, to.name, replaces);
    const running = this.#tracker.begin({ kind: 'copy', ...to, totalBytes: entry.size, totalChunks: entry.chunks });
    this.#run(running, async () => {
      const upload = new ObjectUpload(
        account,
        {
          ...to,
          subject,
          replaces,
          chunkSize: entry.maxChunkSize ?? DEFAULT_CHUNK,
          description: entry.description,
          headers: entry.headers,
          metadata: entry.metadata,
        },
        (figures) => running.figures(figures),
      );
      this.#chunks.begin(upload);
      try {
        for await (const chunk of readVerified({ account, bucket, entry, signal: running.signal })) {
          await running.mayGoOn();
          await upload.write(chunk.data);
        }
        const { digest } = await upload.finish();
        this.#chunks.end(upload.nuid);
        return { digest };
      } catch (error) {
        const remark = await this.#chunks.abort(upload);
        if (remark !== null) running.remark(remark);
        throw error;
      }
    });
    return running.id;
  }

  async #read(
    running: RunningTransfer,
    account: AccountSession,
    bucket: string,
    entry: Parameters<typeof readVerified>[0]['entry'],
    take: (bytes: Uint8Array) => Promise<void>,
    before: { bytes: number; chunks: number } = { bytes: 0, chunks: 0 },
  ): Promise<void> {
    let { bytes, chunks } = before;
    let resumed = this.#tracker.get(running.id).resumed;
    const onResume = () => running.figures({ resumed: (resumed += 1) });
    for await (const chunk of readVerified({ account, bucket, entry, signal: running.signal, onResume })) {
      await running.mayGoOn();
      await take(chunk.data);
      bytes += chunk.data.byteLength;
      chunks += 1;
      running.figures({ bytes, chunks });
    }
  }

  #run(running: RunningTransfer, work: () => Promise<Parameters<TransferTracker['done']>[1]>): void {
    work().then(
      (result) => this.#tracker.done(running.id, result),
      (error: unknown) => this.#tracker.failed(running.id, error),
    );
  }
}
