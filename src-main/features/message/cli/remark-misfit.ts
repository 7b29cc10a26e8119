import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Cli } from '#cli/cli.ts';
import type { Lab } from '#cli/lab.ts';
import type { Host, InputOf, OutputOf } from '#features/contracts.ts';
import { MAX_CHECKED_BYTES, TOO_LARGE_TO_CHECK } from '../model/check-limit.ts';
import { formatMisfit } from '../model/format-schema.ts';

interface Outgoing {
  subject: string;
  bytes: Buffer;
  /** Whether `{{…}}` fields are filled in before the payload is sent. */
  hasFields?: boolean;
}

/**
 * Warns if a payload does not match the schema of its subject. The message is still sent, because users send wrong
 * payloads on purpose in tests.
 */
export async function remarkMisfit({ out }: Cli, lab: Lab, payload: Outgoing): Promise<void> {
  const words = await describeMisfit(lab, payload);
  if (words !== null) out.remark(words);
}

/**
 * Says how a payload differs from the schema of its subject; `null` if no difference was found.
 *
 * @public for optional features
 */
export async function describeMisfit(
  { host }: Lab,
  { subject, bytes, hasFields = false }: Outgoing,
): Promise<string | null> {
  const isLarge = bytes.length > MAX_CHECKED_BYTES;
  // A stand-in for a large payload still shows whether the subject has a schema.
  const source = { at: 'inline', base64: isLarge ? btoa('{}') : bytes.toString('base64') } as const;
  const verdict = await checkPayload(host, { subject, source, hasFields });
  return formatMisfit(verdict && isLarge ? { ...verdict, unchecked: TOO_LARGE_TO_CHECK } : verdict);
}

/**
 * Validates a payload. A check that fails counts as not made, unless the lab is of a version without schemas.
 *
 * @public for optional features
 */
export function checkPayload(host: Host, input: InputOf<'payload.check'>): Promise<OutputOf<'payload.check'>> {
  return host.call('payload.check', input).catch((error: unknown) => {
    if (isJetlabError(error, 'unknown-command')) return null;
    const unchecked = toErrorData(error, 'payload.check').message.replace(/\.$/, '');
    return { from: 'its schema, if it has one', type: null, problems: [], unchecked, isUnread: true };
  });
}
