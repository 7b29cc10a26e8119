import type { Cli } from '#cli/cli.ts';
import type { Lab } from '#cli/lab.ts';
import { formatMisfit } from '../model/format-schema.ts';

/** The largest payload to validate. Larger ones do not fit into one call to the host. */
const MAX_BYTES = 600_000;

/**
 * Warns if a payload does not match the schema of its subject. The message is still sent, because users send wrong
 * payloads on purpose in tests.
 */
export async function remarkMisfit(
  { out }: Cli,
  { host }: Lab,
  { subject, bytes, hasFields = false }: { subject: string; bytes: Buffer; hasFields?: boolean },
): Promise<void> {
  if (bytes.length > MAX_BYTES) return;
  const source = { at: 'inline', base64: bytes.toString('base64') } as const;
  // Ignore errors, because a lab that an older Jetlab version has started lacks this command.
  const words = formatMisfit(await host.call('payload.check', { subject, source, hasFields }).catch(() => null));
  if (words !== null) out.remark(words);
}
