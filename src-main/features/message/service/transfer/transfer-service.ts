import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { open, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { unwritable } from '#basics/node/files/index.ts';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { transfer as transferPart } from '../../contract/transfer.ts';
import { messageError } from '../../model/errors.ts';
import { type TransferJob } from '../../model/transfer.ts';
import type { PublishService } from '../publish/publish-service.ts';
import { ExportMask, type KnownSecrets } from '../secret-values.ts';
import { checkFile } from './check-file.ts';
import { exportStream } from './export-stream.ts';
import { idPrefixOf, importFile } from './import-file.ts';
import { Job } from './transfer-job.ts';

const MAX_JOBS = 20;
const MAX_RUNNING = 3;
const ACK_TIMEOUT_MS = 10_000;

const Info = z.object({
  config: z.object({ subjects: z.array(z.string()).catch([]) }),
  state: z.object({ first_seq: z.number(), last_seq: z.number(), messages: z.number() }),
});

/** Exports messages to files of the workspace, and imports them. */
export class TransferService {
  readonly served: Served<typeof transferPart>;
  readonly #target: Target;
  readonly #publish: PublishService;
  readonly #dir: string;
  readonly #journal: Journal;
  readonly #secrets: KnownSecrets;
  #jobs: Job[] = [];
  readonly #list = new Cell<TransferJob[]>([]);
  readonly #playing = new Set<Promise<void>>();
  /** Files that were to be removed while a job was using them. Each is deleted as soon as that job has ended. */
  readonly #unwanted = new Set<string>();

  constructor(options: {
    target: Target;
    publish: PublishService;
    journal: Journal;
    dir: string;
    secrets: KnownSecrets;
  }) {
    this.#secrets = options.secrets;
    this.#journal = options.journal;
    this.#target = options.target;
    this.#publish = options.publish;
    this.#dir = options.dir;
    // Delete the transfer files that the previous host process left behind. Its jobs ended with it, so nothing refers
    // to these files.
    rmSync(options.dir, { recursive: true, force: true });
    options.target.beforeStop(() => this.#close());
    this.served = serve(transferPart, {
      'transfer.export': (asked) => this.#export(asked),
      'transfer.upload': (piece) => this.#upload(piece),
      'transfer.check': async ({ file, stream }) => {
        const { config } = await this.#info(stream);
        const path = await this.#existing(file);
        const { maxPayload } = await this.#publish.checkContext(Infinity);
        return this.#begin({ kind: 'check', stream, file }, (job) =>
          checkFile({ path, stream, subjects: config.subjects, maxPayload }, job),
        );
      },
      'transfer.import': async ({ file, stream, leaveOutActing, messageIds }) => {
        const { config } = await this.#info(stream);
        const path = await this.#existing(file);
        const to = await this.#publish.to({ how: 'jetstream', timeoutMs: ACK_TIMEOUT_MS });
        await this.#publish.checkContext(Infinity);
        return this.#begin({ kind: 'import', stream, file }, async (job) => {
          using _entry = this.#journal.begin({
            notice: `Jetlab stopped during the import of messages into ${stream}. The stream may have only a part of them. Check it before you import again, which can store messages twice.`,
          });
          const idPrefix = messageIds ? await idPrefixOf(path) : null;
          await importFile({ path, stream, subjects: config.subjects, leaveOutActing, idPrefix }, to, job);
        });
      },
      'transfer.cancel': ({ id }) => this.#jobs.find((job) => job.state.id === id)?.cancel(),
      'transfer.jobs': () => this.#list,
      'transfer.read': ({ file, offset, length }) => this.#read(file, offset, length),
      'transfer.removeFile': async ({ file }) => {
        if (this.#jobs.some(({ state }) => state.file === file && state.at === 'running')) {
          this.#unwanted.add(file);
          return;
        }
        await rm(this.#path(file), { force: true });
        this.#jobs = this.#jobs.filter(({ state }) => state.file !== file || state.at === 'running');
        this.#notify('now');
      },
    });
  }

  async #close(): Promise<void> {
    for (const job of this.#jobs) job.cancel();
    await Promise.race([Promise.all(this.#playing), new Promise((resolve) => void setTimeout(resolve, 1_000).unref())]);
  }

  async #export(options: {
    stream: string;
    format: 'ndjson' | 'csv';
    subject: string | null;
    from: number | null;
    to: number | null;
    withSecrets: boolean;
  }) {
    const [wrong] = options.subject === null ? [] : checkSubject(options.subject);
    if (wrong)
      throw natsError('invalid-config', {
        field: 'subject',
        reason: describeSubjectProblem(wrong).replace(/\.$/, ''),
      });
    const { account } = this.#target.run;
    const { state } = await this.#info(options.stream);
    const mask = new ExportMask(options.withSecrets ? [] : await this.#secrets());
    const from = Math.max(options.from ?? 0, state.first_seq, 1);
    const to = Math.min(options.to ?? Infinity, state.last_seq);
    const stamp = new Date().toISOString().replaceAll(/[-:]/g, '').replace('T', '-').slice(0, 15);
    const file = this.#freeName(
      `${options.stream.replaceAll(/[^\p{L}\p{N}_-]/gu, '_').slice(0, 120)}-${stamp}`,
      options.format,
    );
    const path = this.#path(file);
    return this.#begin({ kind: 'export', stream: options.stream, file }, async (job) => {
      const isWhole = options.from === null && options.to === null && options.subject === null;
      job.set({ total: isWhole ? state.messages : null });
      await exportStream(
        account,
        { stream: options.stream, subject: options.subject, from, to, format: options.format, path, mask },
        job,
      );
    });
  }

  /** Returns an unused file name, with a number if needed, because two exports can start within a second. */
  #freeName(name: string, format: string): string {
    for (let n = 1; ; n += 1) {
      const file = `${name}${n === 1 ? '' : `-${n}`}.${format}`;
      if (!this.#jobs.some(({ state }) => state.file === file) && !existsSync(this.#path(file))) return file;
    }
  }

  async #upload({ file, offset, base64 }: { file: string; offset: number; base64: string }): Promise<{ size: number }> {
    const bytes = Buffer.from(base64, 'base64');
    const handle = await open(this.#path(file), offset === 0 ? 'w' : 'r+').catch((error: unknown) => {
      if (offset === 0) throw unwritable(this.#path(file), error);
      throw messageError('transfer-file', { file, reason: 'the file does not exist' });
    });
    try {
      const { size } = await handle.stat();
      if (size !== offset)
        throw messageError('transfer-file', { file, reason: `it has ${size} bytes instead of ${offset}` });
      // Write in a loop: on a nearly full disk, a write can succeed in part, and only the next write fails.
      for (let at = 0; at < bytes.length;)
        at += (await handle.write(bytes, at, bytes.length - at, offset + at)).bytesWritten;
      return { size: offset + bytes.length };
    } catch (error) {
      if (!(error instanceof JetlabError)) await rm(this.#path(file), { force: true });
      throw unwritable(this.#path(file), error);
    } finally {
      await handle.close();
    }
  }

  async #read(file: string, offset: number, length: number): Promise<{ base64: string; size: number }> {
    const handle = await open(await this.#existing(file), 'r');
    try {
      const { size } = await handle.stat();
      const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, offset);
      return { base64: buffer.subarray(0, bytesRead).toString('base64'), size };
    } finally {
      await handle.close();
    }
  }

  /** Starts a transfer job. @throws JetlabError `not-allowed` if too many transfers are running */
  #begin(
    what: Pick<TransferJob, 'kind' | 'stream' | 'file'>,
    work: (job: Job) => Promise<void>,
  ): { id: string; file: string } {
    if (this.#playing.size >= MAX_RUNNING)
      throw commandError('not-allowed', {
        reason: `${MAX_RUNNING} transfers are already running`,
        wayOut: 'Wait for one to end, or cancel it.',
      });
    const id = randomUUID();
    const job = new Job({ id, ...what }, () => this.#notify());
    this.#jobs.unshift(job);
    this.#jobs.length = Math.min(this.#jobs.length, MAX_JOBS);
    const { over } = this.#target.run;
    const cancel = (): void => job.cancel();
    over.signal.addEventListener('abort', cancel, { once: true });
    const playing: Promise<void> = job.play(work).finally(() => {
      over.signal.removeEventListener('abort', cancel);
      this.#playing.delete(playing);
      if (this.#unwanted.delete(what.file)) rmSync(this.#path(what.file), { force: true });
    });
    this.#playing.add(playing);
    this.#notify('now');
    return { id, file: what.file };
  }

  #notify(urgency?: 'now'): void {
    const isEnded = this.#jobs.some(({ state }) => state.endedAt !== null && Date.now() - state.endedAt < 100);
    this.#list.set(
      this.#jobs.map(({ state }) => state),
      urgency ?? (isEnded ? 'now' : 'measure'),
    );
  }

  async #info(stream: string): Promise<z.infer<typeof Info>> {
    const request = `the state of ${stream}`;
    return Info.parse(await this.#target.run.account.api.streamInfo(stream, { request, stream }));
  }

  #path(file: string): string {
    mkdirSync(this.#dir, { recursive: true, mode: 0o700 });
    return join(this.#dir, file);
  }

  /** Returns the path of a transfer file. @throws JetlabError `transfer-file` if the file does not exist */
  async #existing(file: string): Promise<string> {
    const path = this.#path(file);
    const found = await stat(path).catch(() => null);
    if (!found?.isFile()) throw messageError('transfer-file', { file, reason: 'the file does not exist' });
    return path;
  }
}
