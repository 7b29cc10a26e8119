import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import { bytesOf } from '#renderer/ui/base64.ts';

/** An existing message, or just a subject, from which the Publish drawer can be filled. */
export interface PublishedMessage {
  subject: string;
  headers?: readonly (readonly [string, string])[];
  /** The payload in base64. */
  payload?: string;
}

/**
 * Headers to leave out when a message is published again: those that the server wrote, and those that would make the
 * server refuse the copy or drop it as a duplicate.
 */
const ONCE =
  /^Nats-(Msg-Id|Expected-.*|Batch-.*|Stream|Subject|Sequence|Time-Stamp|Last-Sequence|Num-Pending|Schedul.*)$/i;

/**
 * Converts a message to the content of the Publish drawer. Text stays text, with `{{` escaped so that it is not
 * mistaken for a template field; anything else becomes base64.
 */
export function draftOfMessage({ subject, headers = [], payload = '' }: PublishedMessage): PublishDraft {
  const kept = headers
    .filter(([name]) => !ONCE.test(name))
    .map(([name, value]): [string, string] => [name, literal(value)]);
  const text = textOf(payload);
  return {
    ...EMPTY_DRAFT,
    subject,
    headers: kept,
    body: text === null ? payload : literal(text),
    encoding: text === null ? 'base64' : 'text',
  };
}

/** Decodes base64 as UTF-8 text; `null` if encoding that text would not give the same bytes again. */
export function textOf(base64: string): string | null {
  const bytes = bytesOf(base64);
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return text.includes('\u0000') ? null : text;
  } catch {
    return null;
  }
}

function literal(text: string): string {
  return text.replaceAll(/\{\{[^{}]*\}\}/g, String.raw`\$&`);
}
