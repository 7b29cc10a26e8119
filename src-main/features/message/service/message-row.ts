import type { MessageRow } from '../model/message.ts';
import type { ColumnReader } from './columns.ts';
import type { StoredMessage } from './stored-message.ts';

const PREVIEW_BYTES = 480;
const PREVIEW_CHARS = 160;

export function messageRow(message: StoredMessage, columns: ColumnReader, withPreview = true): MessageRow {
  return {
    seq: message.seq,
    subject: message.subject,
    time: message.time,
    size: message.data.length,
    headers: message.headers.length,
    headerBytes: message.headerBytes,
    preview: withPreview ? previewOf(message.data) : null,
    columns: columns(message.data),
  };
}

const strict = new TextDecoder('utf-8', { fatal: true });

/**
 * Returns the first characters of a payload as one line, without a cut-off last character; `null` if it is not UTF-8.
 */
function previewOf(data: Uint8Array): string | null {
  for (let length = Math.min(data.length, PREVIEW_BYTES), tries = 0; tries < 4; tries += 1) {
    try {
      const text = strict.decode(data.subarray(0, length - tries));
      return text.replaceAll(/\s+/g, ' ').slice(0, PREVIEW_CHARS);
    } catch {
      if (data.length <= PREVIEW_BYTES) return null;
    }
  }
  return null;
}
