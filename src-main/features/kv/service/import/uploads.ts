import { randomUUID } from 'node:crypto';
import { commandError } from '#basics/errors/command-errors.ts';
import { kvError } from '../../model/errors.ts';
import type { KvImportPlan } from '../../model/kv-bulk.ts';
import type { BulkItems } from '../jobs/bulk-job.ts';

/** How long a planned import is kept while the user reads the plan. */
const KEPT_MS = 30 * 60_000;
/**
 * How long to wait for the next part before an upload is discarded. A client that is closed during an upload does not
 * notify the host.
 */
const SILENT_MS = 2 * 60_000;
const MAX_BYTES = 200_000_000;
/** An import that is idle for this long is discarded when another one needs the memory. */
const IDLE_MS = 60_000;

export interface PlannedImport {
  plan: KvImportPlan;
  items: BulkItems;
}

interface Upload {
  parts: string[];
  /** The length of the text. It is kept after the text has been replaced by its plan. */
  length: number;
  at: number;
  timer: NodeJS.Timeout;
  planned: PlannedImport | null;
}

/** Holds the texts that clients upload in several calls, and the import plans that were made from them. */
export class Uploads {
  readonly #uploads = new Map<string, Upload>();

  begin(): string {
    const id = randomUUID();
    this.#keep(id, { parts: [], length: 0, planned: null });
    return id;
  }

  /**
   * Appends a part of the text to an upload.
   *
   * @throws JetlabError `upload-unknown`; `not-allowed` if all uploads together are too large
   */
  add(id: string, text: string): void {
    const upload = this.#find(id);
    upload.at = Date.now();
    const hasCapacity = () =>
      [...this.#uploads.values()].reduce((sum, upload) => sum + upload.length, text.length) <= MAX_BYTES;
    for (const [other, { at }] of this.#uploads) if (!hasCapacity() && Date.now() - at > IDLE_MS) this.forget(other);
    if (!hasCapacity()) {
      this.forget(id);
      throw commandError('not-allowed', {
        reason: `other imports already use ${MAX_BYTES / 1e6} MB`,
        wayOut: 'Finish or cancel another import, then try again.',
      });
    }
    upload.timer.refresh();
    upload.parts.push(text);
    upload.length += text.length;
  }

  /** Returns the parts of an uploaded text, and discards the upload. @throws JetlabError `upload-unknown` */
  take(id: string): string[] {
    const { parts } = this.#find(id);
    this.forget(id);
    return parts;
  }

  /**
   * Keeps a planned import until the user runs it.
   *
   * @param length the length of the text from which the import was planned
   */
  keepPlan(id: string, planned: PlannedImport, length: number): void {
    this.#keep(id, { parts: [], length, planned });
  }

  /** Returns the plan and forgets it. @throws JetlabError `upload-unknown` */
  takePlan(id: string): PlannedImport {
    const { planned } = this.#find(id);
    if (planned === null) throw kvError('upload-unknown', {});
    this.forget(id);
    return planned;
  }

  /** Discards an upload. Does nothing if there is no such upload. */
  forget(id: string): void {
    clearTimeout(this.#uploads.get(id)?.timer);
    this.#uploads.delete(id);
  }

  #keep(id: string, upload: Pick<Upload, 'parts' | 'length' | 'planned'>): void {
    const timer = setTimeout(() => this.forget(id), upload.planned === null ? SILENT_MS : KEPT_MS).unref();
    this.#uploads.set(id, { ...upload, at: Date.now(), timer });
  }

  #find(id: string): Upload {
    const upload = this.#uploads.get(id);
    if (upload === undefined) throw kvError('upload-unknown', {});
    return upload;
  }
}
