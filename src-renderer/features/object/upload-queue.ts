import { create } from 'zustand';
import { isJetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { piecesOf } from '#platform/protocol/upload.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';

/**
 * A file in the upload queue. Once its upload has started, the host also reports it as a transfer, whose id is
 * `transfer`.
 */
export interface QueuedFile {
  id: number;
  bucket: string;
  name: string;
  file: File;
  /** The revision of the object that this upload replaces; 0 for a new object. */
  replaces: number;
  options: UploadOptions;
  transfer: string | null;
  error: ErrorData | null;
}

export interface UploadOptions {
  chunkSize: number | null;
  metadata: Record<string, string>;
  headers: Record<string, string[]>;
  description: string;
}

const AT_ONCE = 2;

interface QueueState {
  files: readonly QueuedFile[];
}

/** Waiting, running and failed uploads. Failed ones can be retried. */
export const useUploadQueue = create<QueueState>(() => ({ files: [] }));
trackUnsaved('uploads', useUploadQueue, ({ files }) =>
  files.filter(({ error }) => error === null).map(({ name }) => ({ name: `The upload of ${name}` })),
);

let nextId = 1;
let running = 0;

/** Adds files to the queue. At most two uploads run at the same time. */
export function enqueue(
  host: HostClient,
  bucket: string,
  files: readonly { name: string; file: File; replaces: number }[],
  options: UploadOptions,
): void {
  const queued = files.map((file) => ({ ...file, id: nextId++, bucket, options, transfer: null, error: null }));
  useUploadQueue.setState(({ files: before }) => ({ files: [...before, ...queued] }));
  for (let i = 0; i < AT_ONCE; i += 1) void pump(host);
}

/**
 * Retries a failed upload from the beginning. Like the first attempt, it replaces an existing object only if that
 * object still has the revision that the user saw.
 */
export function sendAgain(host: HostClient, id: number): void {
  change(id, { transfer: null, error: null });
  void pump(host);
}

/** An upload that has failed because the object has changed would fail again. */
export function canRetry({ error }: QueuedFile): boolean {
  return error !== null && error.code !== 'object-changed';
}

/** Removes a waiting or failed upload. */
export function dropQueued(id: number): void {
  useUploadQueue.setState(({ files }) => ({ files: files.filter((file) => file.id !== id) }));
}

async function pump(host: HostClient): Promise<void> {
  if (running >= AT_ONCE) return;
  const next = useUploadQueue.getState().files.find((file) => file.transfer === null && file.error === null);
  if (!next) return;
  running += 1;
  change(next.id, { transfer: '' });
  try {
    await upload(host, next);
    dropQueued(next.id);
  } catch (thrown) {
    if (isJetlabError(thrown, 'transfer-cancelled')) dropQueued(next.id);
    else change(next.id, { error: toErrorData(thrown, next.name) });
  } finally {
    running -= 1;
    void pump(host);
  }
}

async function upload(host: HostClient, queued: QueuedFile): Promise<void> {
  const { bucket, name, file, replaces, options } = queued;
  const { transfer } = await host.call('object.putBegin', { ...options, bucket, name, replaces, size: file.size });
  change(queued.id, { transfer });
  for await (const { bytes } of piecesOf(file)) {
    await host.call('object.putPiece', { transfer, base64: base64Of(bytes) });
  }
  await host.call('object.putEnd', { transfer });
}

function change(id: number, values: Partial<QueuedFile>): void {
  useUploadQueue.setState(({ files }) => ({
    files: files.map((file) => (file.id === id ? { ...file, ...values } : file)),
  }));
}
