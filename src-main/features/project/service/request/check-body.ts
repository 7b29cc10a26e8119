import { Buffer } from 'node:buffer';
import type { Host } from '#features/contracts.ts';
import { MAX_CHECKED_BYTES, TOO_LARGE_TO_CHECK } from '#features/message/model/check-limit.ts';
import { schemaName } from '#features/message/model/format-schema.ts';
import type { SchemaVerdict } from '#features/message/model/payload-schema.ts';
import { describeTooLarge } from '#features/message/model/publish-draft.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { INEXACT } from '#features/message/service/payload/schema/decimal.ts';
import { hasParts, type Json } from '../../model/request/json-value.ts';
import { failed, judged, unchecked, type RequestCheck } from '../../model/request/outcome.ts';

/** Validates a body against the schema that the called service reports; `null` if it reports none. */
export type CheckByService = (subject: string, body: Uint8Array) => SchemaVerdict | null;

/**
 * Checks a body against the schema of its subject, if there is one. A schema that cannot be used fails the request, so
 * that a CI build does not pass without the check.
 *
 * @param byService is used if the subject has no schema
 */
export async function schemaChecks(
  host: Host,
  subject: string,
  base64: string,
  byService?: CheckByService,
): Promise<RequestCheck[]> {
  const isLarge = Buffer.byteLength(base64, 'base64') > MAX_CHECKED_BYTES;
  // Send an empty body in place of a large one. The result still shows whether the subject has a schema.
  const found = await host.call('payload.check', {
    subject,
    source: { at: 'inline', base64: isLarge ? '' : base64 },
  });
  const own = found?.isUnread ? null : found;
  const verdict = own ?? byService?.(subject, Buffer.from(base64, 'base64')) ?? found;
  if (verdict === null) return [];
  const schema = schemaName(verdict);
  const because = isLarge ? TOO_LARGE_TO_CHECK : verdict.unchecked;
  // An unusable schema that a service reports does not fail the call, because the user cannot fix that schema.
  // Nor does a file that may have no schema for this subject.
  if (because !== null && (isLarge || own === null || because === 'it is compressed' || because === INEXACT))
    return [unchecked(`Whether the body fits ${schema}`, because)];
  if (because !== null) return [failed(`Jetlab cannot check the body against ${schema}`, because)];
  if (verdict.problems.length === 0 && verdict.doubt)
    return [unchecked(`Whether the body fits ${schema}`, verdict.doubt)];
  const texts = [`The body fits ${schema}`, `The body does not fit ${schema}`] as const;
  return [judged(verdict.problems.length === 0, texts, verdict.problems.join('; ') || 'no wrong field')];
}

/** If a body check has failed, appends a note that Jetlab sent the message anyway. */
export function sentAnyway(check: RequestCheck, { at }: PublishResult): RequestCheck {
  if (check.isMet) return check;
  const did = at === 'refused' || at === 'indeterminate' ? 'tried to send' : 'sent';
  return { ...check, found: `${check.found?.replace(/\.$/, '')}. Jetlab ${did} the message anyway` };
}

/**
 * Encodes the body as Protobuf if the subject has a Protobuf type and `written` is a map or list. Otherwise
 * returns the body unchanged. Both `body` and the returned body are base64.
 */
export async function encoded(host: Host, written: Json, subject: string, body: string) {
  const json = Buffer.from(body, 'base64').toString('utf8');
  const isFields = hasParts(written) && json.length <= MAX_CHECKED_BYTES;
  const made = isFields ? await host.call('payload.encode', { subject, json }) : null;
  return { body: made?.base64 ?? body, problems: made?.problems ?? [] };
}

/** Why the servers would refuse a body of this size; `null` if they accept it. */
export async function tooLarge(host: Host, base64: string): Promise<string | null> {
  const bytes = Buffer.byteLength(base64, 'base64');
  if (bytes <= MAX_CHECKED_BYTES) return null;
  const { maxPayload } = await host.call('publish.place', { bytes });
  return maxPayload !== null && bytes > maxPayload ? describeTooLarge(bytes, maxPayload) : null;
}
