import { lossyText } from '../text/file-text.ts';

const BLOCK = 512;

export interface TarEntry {
  name: string;
  /** The type flag: `0` or empty for a file, `5` for a folder, `x` for a PAX header. */
  type: string;
  header: Uint8Array;
  /** The size that the header states; `null` if it is damaged, which makes this the last entry. */
  size: number | null;
  /** Shorter than `size` if the archive is incomplete. */
  bytes: Uint8Array;
}

/**
 * Yields the entries of a tar archive. An entry gets its name from the preceding PAX header, if there is one. A damaged
 * entry is yielded too, and the caller decides whether to accept it.
 *
 * The package nanotar is not used: it does not expose the header and its checksum, and it cuts a PAX name at the first
 * `=`.
 */
export function* tarEntries(tar: Uint8Array): Generator<TarEntry> {
  let longName: string | undefined;
  for (let at = 0; at + BLOCK <= tar.length;) {
    const header = tar.subarray(at, at + BLOCK);
    if (header.every((byte) => byte === 0)) return;
    const field = (from: number, length: number): string =>
      lossyText(header.subarray(from, from + length)).replace(/\0[^]*$/, '');
    const stated = Number.parseInt(field(124, 12), 8);
    const size = stated >= 0 ? stated : null;
    const type = field(156, 1);
    const bytes = tar.subarray(at + BLOCK, at + BLOCK + (size ?? 0));
    yield { name: longName ?? field(0, 100), type, header, size, bytes };
    if (size === null) return;
    longName = type === 'x' ? /^\d+ path=(.*)$/m.exec(lossyText(bytes))?.[1] : undefined;
    at += BLOCK * (1 + Math.ceil(size / BLOCK));
  }
}
