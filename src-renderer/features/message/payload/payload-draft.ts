import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { fieldsAsDigits } from '#features/message/model/message-template.ts';
import { base64Of, bytesOf } from '#renderer/ui/base64.ts';
import { hexLines } from '#renderer/ui/hex.ts';

export type DraftForm = 'json' | 'text' | 'hex' | 'base64' | 'file';

/** A payload as the user is editing it: a text in some format, or a chosen file. */
export type PayloadDraft =
  | { form: Exclude<DraftForm, 'file'>; text: string }
  | { form: 'file'; text: string; name: string; base64: string };

export interface DraftProblem {
  from: number;
  to: number;
  text: string;
}

export const emptyDraft: PayloadDraft = { form: 'json', text: '' };

/** Whether the text begins like a JSON object or array. */
export function looksLikeJson(text: string): boolean {
  return /^\s*[{[]/.test(text);
}

/** The maximum length of a text that is checked while the user types. */
const MAX_CHECKED_CHARS = 1_000_000;

/**
 * What is wrong with the text; `null` if it is valid, or too long to check on every key.
 *
 * @param hasFields the text can have fields such as `{{n}}`, which Jetlab fills in
 */
export function draftProblem(draft: PayloadDraft, hasFields = false): DraftProblem | null {
  if (draft.text.length > MAX_CHECKED_CHARS || draft.form === 'text' || draft.form === 'file') return null;
  if (draft.form === 'json') {
    if (draft.text.trim() === '') return null;
    const reading = formatJson(hasFields ? fieldsAsDigits(draft.text) : draft.text, { maxChars: 0 });
    if (reading.isJson) return null;
    const { offset, line, column, text } = reading.problem;
    return { from: offset, to: offset + 1, text: `Line ${line}, column ${column}: ${text}.` };
  }
  const bad = (draft.form === 'hex' ? /[^\da-f\s]/i : /[^\w+/=\s-]/).exec(draft.text);
  if (bad)
    return { from: bad.index, to: bad.index + 1, text: `“${bad[0]}” is not allowed in ${formName(draft.form)}.` };
  const digits = draft.text.replaceAll(/\s/g, '').length;
  const end = draft.text.length;
  if (draft.form === 'hex' && digits % 2 === 1)
    return { from: Math.max(0, end - 1), to: end, text: 'The last byte needs a second digit.' };
  return draftBytes(draft) === null ? { from: 0, to: end, text: 'This is not valid base64.' } : null;
}

/** The bytes to send; `null` for invalid hexadecimal or base64. Invalid JSON is sent as written. */
export function draftBytes(draft: PayloadDraft): Uint8Array | null {
  switch (draft.form) {
    case 'json':
    case 'text':
      return new TextEncoder().encode(draft.text);
    case 'file':
      return bytesOf(draft.base64);
    case 'hex': {
      const digits = draft.text.replaceAll(/\s/g, '');
      if (digits.length % 2 === 1 || /[^\da-f]/i.test(digits)) return null;
      return Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
    }
    case 'base64':
      try {
        return bytesOf(draft.text.replaceAll(/\s/g, '').replaceAll('-', '+').replaceAll('_', '/'));
      } catch {
        return null;
      }
  }
}

/** Converts bytes to a draft: JSON or text if they are valid as such, else base64. */
export function draftOfBytes(bytes: Uint8Array): PayloadDraft {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return { form: formatJson(text, { maxChars: 0 }).isJson ? 'json' : 'text', text };
  } catch {
    return { form: 'base64', text: base64Of(bytes) };
  }
}

/**
 * Converts a draft to another format with the same bytes. If that is not possible, the draft gets the new format but
 * keeps its text.
 */
export function convertDraft(draft: PayloadDraft, form: Exclude<DraftForm, 'file'>): PayloadDraft {
  const bytes = draftBytes(draft);
  if (bytes === null) return { form, text: draft.text };
  if (form === 'hex') return { form, text: hexLines(bytes) };
  if (form === 'base64') return { form, text: base64Of(bytes) };
  const as = draftOfBytes(bytes);
  return as.form === 'base64' ? { form, text: draft.text } : { form, text: as.text };
}

/** Formats the size of a draft, such as "96 B". */
export function draftSize(draft: PayloadDraft): string {
  const bytes = draftBytes(draft);
  if (bytes === null) return 'unknown size';
  return bytes.length < 100_000 ? `${formatCount(bytes.length)} B` : formatBytes(bytes.length);
}

/** Returns the short status that the editor shows next to the payload's size, such as "Valid JSON" or "Empty". */
export function draftState(draft: PayloadDraft, hasFields = false): string {
  if (draft.form === 'file') return draft.name;
  if (draft.text.length > MAX_CHECKED_CHARS) return 'Too long to check';
  if (draft.form === 'text') return 'UTF-8';
  if (draft.text.trim() === '') return 'Empty';
  return draftProblem(draft, hasFields) === null ? `Valid ${formName(draft.form)}` : `Invalid ${formName(draft.form)}`;
}

function formName(form: DraftForm): string {
  return form === 'json' ? 'JSON' : form === 'hex' ? 'hexadecimal' : form;
}
