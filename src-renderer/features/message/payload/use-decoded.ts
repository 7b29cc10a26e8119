import type { ErrorData } from '#basics/errors/errors.ts';
import type { DecodedPayload, PayloadForm, PayloadSource } from '#features/message/model/payload.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { firstChoice, type ViewChoice } from './view-choice.ts';

type Decoding = { at: 'waiting' } | { at: 'ready'; value: DecodedPayload } | { at: 'refused'; error: ErrorData };

/**
 * Asks the host to decode a payload. The previous result is returned until the new one arrives. If `form` is `null`,
 * nothing is decoded.
 */
export function useDecoded(
  source: PayloadSource,
  form: PayloadForm | 'auto' | null,
  choice: ViewChoice,
  maxChars: number,
): Decoding {
  const { packing, type, isIndented } = choice;
  const request = { source, packing, type, indent: isIndented ? 2 : 0, maxChars };
  const { answer, error } = useAnswer('payload.decode', form === null ? undefined : { ...request, form });
  if (answer) return { at: 'ready', value: answer };
  return error ? { at: 'refused', error } : { at: 'waiting' };
}

/**
 * Asks the host to decode a payload with the default view settings: the format is detected, and nested values are
 * indented.
 */
export function useDecodedPayload(source: PayloadSource, maxChars: number): Decoding {
  return useDecoded(source, 'auto', firstChoice, maxChars);
}
