import { asBuffer } from '#basics/node/as-buffer.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { PrettyText } from '#basics/text/pretty-text.ts';
import type { DecodedPayload, Packing, PayloadForm } from '../../model/payload.ts';
import { Malformed } from './formats/byte-reader.ts';
import { writeCbor } from './formats/cbor.ts';
import { utf8 } from './formats/format-value.ts';
import { hexText } from './formats/hex.ts';
import { writeMsgpack } from './formats/msgpack.ts';
import { writeProtobuf, type ProtobufShapes } from './formats/protobuf.ts';
import { guessForm } from './guess.ts';
import { unpack } from './unpack.ts';

export interface DecodeRequest {
  form: PayloadForm | 'auto';
  packing: Packing | 'auto';
  indent: number;
  /** Full name of a Protobuf type. */
  type: string | null;
  maxChars: number;
}

/** The size limit for a decompressed payload. A larger one is cut off, and the result has `isUnpackedCut` set. */
const MAX_UNPACKED_BYTES = 67_108_864;

/**
 * Decodes a payload to text: decompresses it, guesses its format unless the request names one, and formats it. Never
 * throws for invalid data. A payload that does not fit the format is shown as plain text or bytes, and `problem` has
 * the reason. The text is cut at `maxChars`, which `isCut` reports.
 */
export async function decodePayload(
  bytes: Uint8Array,
  request: DecodeRequest,
  shapes: ProtobufShapes,
): Promise<DecodedPayload> {
  const unpacked = await unpack(bytes, request.packing, MAX_UNPACKED_BYTES);
  const chosen = request.form === 'auto' ? guessForm(unpacked.bytes) : { form: request.form, guess: null };
  const shown = show(unpacked.bytes, chosen.form, request, shapes);
  return {
    form: chosen.form,
    packing: unpacked.packing,
    guess: chosen.guess,
    text: shown.text,
    isCut: shown.isCut,
    size: bytes.length,
    unpackedSize: unpacked.packing === 'none' ? null : unpacked.bytes.length,
    isUnpackedCut: unpacked.isCut,
    problem: unpacked.problem ?? shown.problem,
  };
}

interface Shown {
  text: string;
  isCut: boolean;
  problem: string | null;
}

function show(bytes: Uint8Array, form: PayloadForm, request: DecodeRequest, shapes: ProtobufShapes): Shown {
  const { indent, maxChars } = request;
  switch (form) {
    case 'json':
      return showJson(bytes, indent, maxChars);
    case 'text':
      return showText(bytes, maxChars);
    case 'hex':
      return { ...hexText(bytes, maxChars), problem: null };
    case 'base64': {
      // Cut after a complete group of three bytes, so that the base64 text can be decoded.
      const max = Math.floor(maxChars / 4) * 3;
      const head = bytes.subarray(0, max);
      return { text: asBuffer(head).toString('base64'), isCut: head.length < bytes.length, problem: null };
    }
    case 'msgpack':
      return showValues('MessagePack', bytes, request, (out) => writeMsgpack(bytes, out));
    case 'cbor':
      return showValues('CBOR', bytes, request, (out) => writeCbor(bytes, out));
    case 'protobuf': {
      const name = request.type === null ? 'Protobuf' : `Protobuf type ${request.type}`;
      return showValues(name, bytes, request, (out) => writeProtobuf(bytes, out, shapes, request.type));
    }
  }
}

function showJson(bytes: Uint8Array, indent: number, maxChars: number): Shown {
  const text = utf8(bytes);
  if (text === null) return { ...showText(bytes, maxChars), problem: 'Not JSON: the text is not UTF-8.' };
  const reading = formatJson(text, { indent, maxChars });
  if (!reading.isJson) {
    const { line, column, text: words } = reading.problem;
    return { ...cut(text, maxChars), problem: `Not JSON: line ${line}, column ${column}: ${words}.` };
  }
  // With an indent of 0, show the stored text without formatting.
  return indent === 0
    ? { ...cut(text, maxChars), problem: null }
    : { text: reading.text, isCut: reading.isCut, problem: null };
}

const lenient = new TextDecoder('utf-8', { ignoreBOM: true });

function showText(bytes: Uint8Array, maxChars: number): Shown {
  const text = utf8(bytes);
  if (text !== null) return { ...cut(text, maxChars), problem: null };
  return { ...cut(lenient.decode(bytes), maxChars), problem: 'Some bytes are not UTF-8. They are shown as \ufffd.' };
}

function showValues(
  name: string,
  bytes: Uint8Array,
  { indent, maxChars }: DecodeRequest,
  write: (out: PrettyText) => void,
): Shown {
  const out = new PrettyText({ indent, maxChars });
  try {
    write(out);
    return { text: out.text, isCut: out.isCut, problem: null };
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    return { ...hexText(bytes, maxChars), problem: `Not ${name}: ${error.message}.` };
  }
}

function cut(text: string, maxChars: number): { text: string; isCut: boolean } {
  if (text.length <= maxChars) return { text, isCut: false };
  // Do not cut in the middle of a surrogate pair.
  const last = text.charCodeAt(maxChars - 1);
  return { text: text.slice(0, last >= 0xd800 && last < 0xdc00 ? maxChars - 1 : maxChars), isCut: true };
}
