import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import type { DecodedPayload, Packing, PayloadForm } from '#features/message/model/payload.ts';

export const formLabels: Record<PayloadForm, string> = {
  json: 'JSON',
  text: 'Text',
  hex: 'Hex',
  base64: 'Base64',
  msgpack: 'MessagePack',
  cbor: 'CBOR',
  protobuf: 'Protobuf',
};

export const packingLabels: Record<Packing | 'auto', string> = {
  auto: 'Detect automatically',
  none: 'Not compressed',
  gzip: 'gzip',
  zlib: 'zlib',
  zstd: 'zstd',
  snappy: 'snappy',
};

/** Formats a size, in exact bytes below 100 kB: "604 B", "12,288 B", "1.2 MB". */
export function exactSize(bytes: number): string {
  return bytes < 100_000 ? `${formatCount(bytes)} B` : formatBytes(bytes);
}

/** Formats a payload's stored size. For a compressed payload, adds the compression and the uncompressed size. */
export function formatSize(decoded: DecodedPayload): string {
  const stored = exactSize(decoded.size);
  if (decoded.unpackedSize === null) return stored;
  const unpacked = `${decoded.isUnpackedCut ? 'more than ' : ''}${exactSize(decoded.unpackedSize)}`;
  return `${stored} with ${packingLabels[decoded.packing]}, ${unpacked} uncompressed`;
}

/** Returns a note that only a part of the payload is shown; `null` if all of it is. */
export function formatCut(decoded: DecodedPayload): string | null {
  if (!decoded.isCut && !decoded.isUnpackedCut) return null;
  const shown = `Jetlab shows the first ${formatCount(decoded.text.length)} characters`;
  return `${shown} of ${exactSize(decoded.unpackedSize ?? decoded.size)}${decoded.isUnpackedCut ? ' and more' : ''}.`;
}

/** The file extension for a format. */
export function extensionOf(form: PayloadForm): string {
  return form === 'json' ? 'json' : form === 'text' ? 'txt' : 'bin';
}
