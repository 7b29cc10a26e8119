import { saveBlob } from './save-blob.ts';

/** Saves bytes as a file by starting a download, in a browser or in Electron. */
export function saveBytes(fileName: string, parts: readonly Uint8Array<ArrayBuffer>[]): void {
  saveBlob(safeFileName(fileName), new Blob([...parts], { type: 'application/octet-stream' }));
}

/** Turns any text, such as a subject or a key, into a file name: replaces unsafe characters and limits the length. */
export function safeFileName(name: string): string {
  const clean = name.replaceAll(/[^\w.()-]+/g, '_').replace(/^[._]+/, '');
  return clean.slice(0, 120) || 'payload';
}
