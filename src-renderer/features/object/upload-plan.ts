import type { ObjectEntry } from '#features/object/model/object.ts';
import type { PickedFile } from './dropped-files.ts';

export interface PlannedUpload {
  name: string;
  file: File;
  /** The existing object that the upload replaces. */
  replaced: ObjectEntry | null;
}

/** Returns the object name that each chosen file will get, and the existing object that it would replace, if any. */
export function planUploads(
  picked: readonly PickedFile[],
  folder: string,
  entries: ReadonlyMap<string, ObjectEntry>,
): PlannedUpload[] {
  return picked.map(({ path, file }) => {
    const name = folder + path;
    return { name, file, replaced: entries.get(name) ?? null };
  });
}

/**
 * Whether an object name has characters outside printable ASCII. The client library `@nats-io/obj` 3.4 mishandles such
 * names: it maps them to a different subject, or refuses them.
 */
export function isBeyondAscii(name: string): boolean {
  return /[^\u0020-\u007e]/.test(name);
}
