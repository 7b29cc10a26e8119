/** The size of the text in UTF-8 bytes. Counted by hand, because this layer has no TextEncoder. */
export function utf8Length(text: string): number {
  let bytes = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.codePointAt(at) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    if (code >= 0x10000) at += 1;
  }
  return bytes;
}

/** The exclusive upper limits of the server's int32 and int64 fields. */
export const INT32_END = 2 ** 31;
export const INT64_END = 2 ** 63;

/**
 * Whether the number is an integer that fits into the server's int64 field, or into an int32 field if `end` is
 * `INT32_END`.
 */
export function isWhole(value: number, end: number = INT64_END): boolean {
  return Number.isInteger(value) && value < end && value >= -end;
}

/** Whether a text is a time that the server can parse: RFC 3339 with a time zone. */
export function isRfc3339(text: string): boolean {
  return /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/.test(text) && !Number.isNaN(Date.parse(text));
}
