import { toErrorData } from '#basics/errors/to-error-data.ts';
import { dismissToast, toast } from './toasts.ts';

type Bytes = Uint8Array<ArrayBuffer>;

/** What the desktop app has for saving. A browser has none of it, and downloads. */
export interface SaveDialog {
  /** Asks for the path; `null` if the user cancels. The user has agreed to replace a file there. */
  choose(name: string): Promise<string | null>;
  write(path: string, pieces: AsyncIterable<Bytes>): Promise<void>;
  showInFolder(path: string): void;
}

let dialog: SaveDialog | null = null;
/** The toast of the last failure, which a new attempt replaces. */
let failure = 0;

export function saveWith(given: SaveDialog | null): void {
  dialog = given;
}

/**
 * Saves a file on this computer, and says how that has ended. Resolves with `false` if the user has cancelled, or if
 * it has failed.
 */
export async function saveFile(name: string, content: string | Blob | AsyncIterable<Bytes>): Promise<boolean> {
  const pieces = typeof content === 'string' ? new Blob([content]) : content;
  dismissToast(failure);
  try {
    if (dialog === null) return await saveInBrowser(name, pieces);
    const path = await dialog.choose(name);
    if (path === null) return false;
    await dialog.write(path, pieces instanceof Blob ? pieces.stream() : pieces);
    showSaved(path);
    return true;
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') return false;
    const { message, help } = toErrorData(error, 'Saving');
    failure = toast({ tone: 'down', icon: 'error', title: `${name} is not saved`, text: `${message} ${help}` });
    return false;
  }
}

/**
 * Where the host is to write a file; `null` if the user cancels. In a browser the host chooses a new name in the
 * downloads folder.
 */
export async function chooseDestination(name: string): Promise<{ path: string | null; replaces: boolean } | null> {
  if (dialog === null) return { path: null, replaces: false };
  const path = await dialog.choose(name);
  return path === null ? null : { path, replaces: true };
}

export function showSaved(path: string): void {
  const action = showInFolder(path);
  toast({ tone: 'plain', icon: 'download', title: 'Saved', text: path, ...(action && { action }) });
}

/** `null` in a browser. */
export function showInFolder(path: string): { label: string; run: () => void } | null {
  return dialog && { label: 'Show in folder', run: () => dialog?.showInFolder(path) };
}

interface SavePicker {
  showSaveFilePicker?(options: { suggestedName: string }): Promise<FileSystemFileHandle>;
}

/** The browser says itself when a file is saved. Content in pieces can be larger than the memory. */
async function saveInBrowser(name: string, content: Blob | AsyncIterable<Bytes>): Promise<true> {
  const chosen =
    content instanceof Blob ? undefined : await (window as SavePicker).showSaveFilePicker?.({ suggestedName: name });
  if (chosen && !(content instanceof Blob)) {
    const file = await chosen.createWritable();
    try {
      for await (const piece of content) await file.write(piece);
    } catch (error) {
      await file.abort();
      throw error;
    }
    return file.close().then(() => true);
  }
  const parts: BlobPart[] = [];
  for await (const part of content instanceof Blob ? [content] : content) parts.push(part);
  const link = document.createElement('a');
  // With a type, a browser may add an extension to the name.
  link.href = URL.createObjectURL(new Blob(parts, { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  // Revoke the URL later, when the download holds its own reference to the blob.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  return true;
}

/** Turns any text, such as a subject or a key, into a file name: replaces unsafe characters and limits the length. */
export function safeFileName(name: string): string {
  const clean = name.replaceAll(/[^\w.()-]+/g, '_').replace(/^[._]+/, '');
  return clean.slice(0, 120) || 'payload';
}
