import { saveBlob } from './save-blob.ts';

/** Saves text as a file by starting a download, in a browser or in Electron. */
export function saveText(fileName: string, text: string): void {
  const type = fileName.endsWith('.html') ? 'text/html' : 'text/plain';
  saveBlob(fileName, new Blob([text], { type }));
}
