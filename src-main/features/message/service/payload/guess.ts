import { formatJson } from '#basics/text/json-text.ts';
import { PrettyText, type ValueSink } from '#basics/text/pretty-text.ts';
import type { PayloadForm } from '../../model/payload.ts';
import { writeCbor } from './formats/cbor.ts';
import { utf8 } from './formats/format-value.ts';
import { writeMsgpack } from './formats/msgpack.ts';
import { NO_SHAPES, writeProtobuf } from './formats/protobuf.ts';

/** Size limit for guessing binary formats. Larger payloads are shown as bytes until the user chooses a format. */
const MAX_TRIED_BYTES = 4_194_304;

/** Guesses the format of a payload. `guess` is a sentence that tells the user why this format was chosen. */
export function guessForm(bytes: Uint8Array): { form: PayloadForm; guess: string } {
  if (bytes.length === 0) return { form: 'text', guess: 'The payload is empty.' };
  const text = utf8(bytes);
  if (text !== null && formatJson(text, { maxChars: 0 }).isJson) {
    return { form: 'json', guess: 'Shown as JSON, because it is valid JSON.' };
  }
  if (text !== null && !hasControls(text)) return { form: 'text', guess: 'Shown as text, because it is UTF-8.' };
  if (bytes.length <= MAX_TRIED_BYTES) {
    const [first = 0] = bytes;
    const isTagged = first === 0xd9 && bytes[1] === 0xd9 && bytes[2] === 0xf7;
    if (isTagged && fits(bytes, writeCbor))
      return { form: 'cbor', guess: 'Shown as CBOR, because it begins with the CBOR tag.' };
    // Guess a binary format only if the top value is a map or a list, because nearly any data parses as a single number
    // or string.
    const isMsgpackTop = (first >= 0x80 && first <= 0x9f) || (first >= 0xdc && first <= 0xdf);
    if (isMsgpackTop && fits(bytes, writeMsgpack)) {
      return { form: 'msgpack', guess: 'Shown as MessagePack, because every byte fits this format.' };
    }
    if (first >> 5 >= 4 && first >> 5 <= 6 && fits(bytes, writeCbor)) {
      return { form: 'cbor', guess: 'Shown as CBOR, because every byte fits this format.' };
    }
    if (fits(bytes, (all, out) => writeProtobuf(all, out, NO_SHAPES, null))) {
      return {
        form: 'protobuf',
        guess: 'Shown as Protobuf without a type, because every byte fits. Other formats may fit too.',
      };
    }
  }
  if (text !== null) return { form: 'text', guess: 'Shown as text, because it is UTF-8 with control characters.' };
  return { form: 'hex', guess: 'Shown as bytes, because no known format fits.' };
}

function fits(bytes: Uint8Array, write: (bytes: Uint8Array, out: ValueSink) => void): boolean {
  try {
    write(bytes, new PrettyText({ indent: 0, maxChars: 0 }));
    return true;
  } catch {
    return false;
  }
}

/**
 * Whether the text has control characters other than tab, line ends, form feed and escape (used for terminal colours).
 */
function hasControls(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    if (code < 0x20 && ![0x09, 0x0a, 0x0c, 0x0d, 0x1b].includes(code)) return true;
  }
  return false;
}
