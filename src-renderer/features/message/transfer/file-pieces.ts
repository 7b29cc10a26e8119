import { PIECE_BYTES, piecesOf } from '#platform/protocol/upload.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { base64Of, bytesOf } from '#renderer/ui/base64.ts';

/** Sends a file of this computer to the workspace, in pieces. */
export async function uploadFile(
  host: HostClient,
  file: File,
  options: { name: string; signal: AbortSignal; onProgress: (share: number) => void },
): Promise<void> {
  for await (const { offset, bytes } of piecesOf(file)) {
    options.signal.throwIfAborted();
    await host.call('transfer.upload', { file: options.name, offset, base64: base64Of(bytes) });
    options.onProgress(Math.min(1, (offset + bytes.length) / Math.max(1, file.size)));
  }
}

/** Reads a file of the workspace, in pieces. */
export async function* readPieces(
  host: HostClient,
  file: string,
  options: { signal: AbortSignal; onProgress: (share: number) => void },
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  for (let offset = 0; ;) {
    options.signal.throwIfAborted();
    const { base64, size } = await host.call('transfer.read', { file, offset, length: PIECE_BYTES });
    const piece = bytesOf(base64);
    yield piece;
    offset += piece.length;
    options.onProgress(size === 0 ? 1 : offset / size);
    if (offset >= size || piece.length === 0) return;
  }
}

/** Returns a file name that the workspace accepts and that is as close as possible to the original. */
export function uploadName(fileName: string): string {
  const plain = fileName.replaceAll(/[^\p{L}\p{N}_. -]/gu, '_').replace(/^[^\p{L}\p{N}_]+/u, '');
  return `${plain.slice(-150) || 'messages'}`;
}
