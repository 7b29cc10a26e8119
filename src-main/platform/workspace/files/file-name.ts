/** Names that Windows uses for devices, with any extension. */
const RESERVED = /^(con|prn|aux|nul|com[0-9¹²³]|lpt[0-9¹²³]|conin\$|conout\$)(\.|$)/i;
/**
 * Matches characters that are not allowed in file names, the path separators of all platforms, and Unicode characters
 * that change the text direction.
 */
const FORBIDDEN = /[\p{Cc}\p{Bidi_Control}<>:"/\\|?*]/gu;
const LONGEST_BYTES = 200;

/**
 * Turns a text into a file name that works on every platform and cannot lead to another folder: no separators, no
 * device names, no dot at the start, no dots or spaces at the end. The same text always gives the same name.
 */
export function safeSegment(text: string): string {
  const plain = text
    .normalize('NFC')
    .replace(FORBIDDEN, '_')
    .replace(/^\.+/, '_')
    .replace(/[. ]+$/, '_')
    .trimStart();
  const named = plain === '' ? '_' : RESERVED.test(plain) ? `_${plain}` : plain;
  return shortened(named);
}

/** The file name for an object of an object store: the part of its name after the last slash, made safe. */
export function safeFileName(objectName: string): string {
  const last = objectName.split('/').findLast((part) => part !== '');
  return safeSegment(last ?? '');
}

/**
 * Returns the path segments (folders, then file name) for an object in an exported bucket. The path never leads out of
 * the export folder.
 */
export function safePath(objectName: string): string[] {
  const parts = objectName.split('/').filter((part) => part !== '' && part !== '.');
  return parts.length === 0 ? ['_'] : parts.map(safeSegment);
}

/**
 * Returns the file name for the `count`th file of the same name: `report.pdf`, then `report (2).pdf`, `report (3).pdf`
 * …
 */
export function numbered(fileName: string, count: number): string {
  if (count < 2) return fileName;
  const dot = fileName.lastIndexOf('.');
  const at = dot > 0 ? dot : fileName.length;
  return `${fileName.slice(0, at)} (${count})${fileName.slice(at)}`;
}

function shortened(name: string): string {
  if (Buffer.byteLength(name) <= LONGEST_BYTES) return name;
  const dot = name.lastIndexOf('.');
  const extension = dot > 0 && name.length - dot <= 12 ? name.slice(dot) : '';
  let head = '';
  for (const letter of name.slice(0, name.length - extension.length)) {
    if (Buffer.byteLength(head + letter + extension) > LONGEST_BYTES) break;
    head += letter;
  }
  return head + extension;
}
