import {
  isToolEntry,
  MAX_BYTES,
  MAX_TOTAL_BYTES,
  MAX_FILES,
  skippedByName,
  type GivenFile,
} from '#features/import/model/files/given-file.ts';

/** The files that the user has picked, dropped or pasted for an import. */
export interface Given {
  /** The name of the file or folder, without the extension. */
  name: string;
  files: GivenFile[];
}

/**
 * The size limit for a file that is opened alone, which is enough for a design of about 500,000 subjects. The limit is
 * lower when several files are opened together.
 */
const MAX_OF_ONE = 100_000_000;

/** Opens the file picker. It accepts any file type, because a configuration file can have any extension. */
export function chooseFile(use: (given: Promise<Given>) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.addEventListener('change', () => {
    const files = [...(input.files ?? [])];
    if (files.length > 0) use(givenFiles(files.map((file) => ({ path: file.name, file }))));
  });
  input.click();
}

export function givenText(text: string): Given {
  return { name: 'imported', files: [{ path: 'pasted', bytes: new TextEncoder().encode(text) }] };
}

/**
 * The content of a drop or a paste: files, including those in folders, or a text. `null` if it has nothing to import.
 */
export function givenIn(data: DataTransfer): Promise<Given> | null {
  // Read the entries synchronously, because the browser discards them as soon as the event has ended.
  const entries = [...data.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (entries.length > 0) {
    return Promise.all(entries.map(filesIn)).then((found) => givenFiles(found.flat().slice(0, MAX_FILES + 1)));
  }
  const files = [...data.files];
  if (files.length > 0) return givenFiles(files.map((file) => ({ path: file.name, file })));
  const text = data.getData('text');
  return text.trim() === '' ? null : Promise.resolve(givenText(text));
}

/** A file that the user picked, dropped or pasted. For a skipped entry of a folder, `file` says why. */
interface Entry {
  path: string;
  file: File | NonNullable<GivenFile['skipped']>;
}

export async function givenFiles(all: readonly Entry[]): Promise<Given> {
  let rest = MAX_TOTAL_BYTES;
  const files = await Promise.all(
    all.map(async ({ path, file }): Promise<GivenFile> => {
      if (typeof file === 'string') return { path, bytes: null, skipped: file };
      const isRead = file.size <= (all.length === 1 ? MAX_OF_ONE : Math.min(MAX_BYTES, rest));
      if (isRead) rest -= file.size;
      return { path, bytes: isRead ? new Uint8Array(await file.arrayBuffer()) : null };
    }),
  );
  const [first] = files;
  const whole = files.length === 1 ? (first?.path ?? '') : (first?.path.split('/')[0] ?? '');
  return { name: whole.replace(/^.*\//, '').replace(/\.\w+$/, '') || 'imported', files };
}

async function filesIn(entry: FileSystemEntry): Promise<Entry[]> {
  const path = entry.fullPath.replace(/^\//, '');
  if (isToolEntry(entry.name)) return [];
  const skipped = path.includes('/') ? skippedByName(entry.name) : undefined;
  if (skipped) return [{ path, file: skipped }];
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [{ path, file }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const found: Entry[] = [];
  // A browser returns the entries in batches, and an empty batch at the end.
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (part.length === 0 || found.length > MAX_FILES) return found;
    for (const entry of part) found.push(...(await filesIn(entry)));
  }
}
