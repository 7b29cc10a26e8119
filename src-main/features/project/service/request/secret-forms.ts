import { Buffer } from 'node:buffer';
import { hasParts, jsonOr, type Json } from '../../model/request/json-value.ts';

/** The minimum length for also masking a secret in upper and lower case. Shorter values are often common words. */
const SHORTEST_IN_ANY_CASE = 8;

/**
 * Returns a secret and, if it is JSON such as a key file, each string in it, because the text of a failed comparison
 * can quote a single field.
 */
export function withFields(secret: string): string[] {
  const textsIn = (value: Json): string[] =>
    hasParts(value) ? Object.values(value).flatMap(textsIn) : typeof value === 'string' ? [value] : [];
  return [...new Set([secret, ...textsIn(jsonOr(secret))])];
}

/**
 * Returns the forms in which a secret can appear in a reply: as it is, in another letter case, in Base64 and in hex.
 */
export function formsOf(secret: string): string[] {
  // Also match the trimmed value, because subjects and headers drop the whitespace around it.
  const value = secret.trim();
  const bytes = [value, JSON.stringify(value).slice(1, -1)].map((text) => Buffer.from(text));
  const hex = bytes.map((one) => one.toString('hex')).flatMap((text) => [text, text.replaceAll(/..(?=.)/g, '$& ')]);
  return [
    secret,
    value,
    ...(value.length < SHORTEST_IN_ANY_CASE ? [] : [value.toLowerCase(), value.toUpperCase()]),
    ...bytes.flatMap(inBase64),
    ...hex.flatMap((text) => [text, text.toUpperCase()]),
  ];
}

/**
 * Returns the Base64 of some bytes for each of the three alignments that they can have within longer data. Leaves out
 * the characters at both ends that also depend on the neighbouring bytes.
 */
function inBase64(bytes: Buffer): string[] {
  return [0, 1, 2].flatMap((before) => {
    const all = Buffer.concat([Buffer.alloc(before), bytes]);
    const [from, to] = [Math.ceil((before * 4) / 3), Math.floor((all.length * 4) / 3)];
    return [all.toString('base64').slice(from, to), all.toString('base64url').slice(from, to)];
  });
}
