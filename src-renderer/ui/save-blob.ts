/** Saves a blob as a file by starting a download, in a browser or in Electron. */
export function saveBlob(fileName: string, blob: Blob): void {
  const url = URL.createObjectURL(blob);
  const link = document.createElement('a');
  link.href = url;
  link.download = fileName;
  link.click();
  // Revoke the URL later, when the download holds its own reference to the blob.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
