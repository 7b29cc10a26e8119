import type { Host, InputOf, OutputOf } from '#features/contracts.ts';

/* This file imports only types from the contract, so that short commands start quickly. */

/** The maximum number of characters that `uploadText` sends in one call. */
const PART_CHARACTERS = 400_000;

/** Uploads a text in parts. Returns the id of the upload, which the next command takes in place of the text. */
export async function uploadText(host: Pick<Host, 'call'>, text: string): Promise<string> {
  const { upload } = await host.call('kv.uploadBegin', null);
  for (let at = 0; at < text.length;) {
    let end = Math.min(text.length, at + PART_CHARACTERS);
    // Does not split a surrogate pair.
    if (/[\uD800-\uDBFF]/.test(text[end - 1] ?? '') && end < text.length) end -= 1;
    await host.call('kv.uploadPart', { upload, text: text.slice(at, end) });
    at = end;
  }
  return upload;
}

/** Stores a value of any size under a key. */
export async function putValue(
  host: Pick<Host, 'call'>,
  input: Omit<InputOf<'kv.put'>, 'value' | 'upload'>,
  base64: string,
): Promise<OutputOf<'kv.put'>> {
  if (base64.length <= PART_CHARACTERS) return host.call('kv.put', { ...input, value: base64 });
  return host.call('kv.put', { ...input, upload: await uploadText(host, base64) });
}
