import { count } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';

/** A file that was dropped or chosen, with its path inside the dropped folder. */
export interface PickedFile {
  path: string;
  file: File;
}

const MAX_FILES = 10_000;

/** All files of a drop, including those in nested folders. */
export async function filesOfDrop(transfer: DataTransfer): Promise<PickedFile[]> {
  // Read `transfer.items` before the first await, because the browser empties that list once the drop handler returns.
  const entries = [...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const found: PickedFile[] = [];
  for (const entry of entries) await walk(entry, '', found);
  if (found.length === MAX_FILES) {
    const title = `Jetlab took only the first ${count(MAX_FILES)} files`;
    toast({ tone: 'plain', icon: 'warn', title, text: 'Drop the other files after this upload.' });
  }
  return found;
}

/** The files of an input, with or without `webkitdirectory`. */
export function filesOfInput(input: HTMLInputElement): PickedFile[] {
  return [...(input.files ?? [])].map((file) => ({ file, path: file.webkitRelativePath || file.name }));
}

async function walk(entry: FileSystemEntry, before: string, found: PickedFile[]): Promise<void> {
  if (found.length >= MAX_FILES) return;
  const path = before + entry.name;
  if (isFile(entry)) {
    found.push({ path, file: await new Promise<File>((resolve, reject) => entry.file(resolve, reject)) });
    return;
  }
  if (!isDirectory(entry)) return;
  const reader = entry.createReader();
  for (;;) {
    const page = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (page.length === 0) return;
    for (const child of page) await walk(child, `${path}/`, found);
  }
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}

function isDirectory(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}
