import { JetlabError } from '#basics/errors/errors.ts';
import { describeLimit, describeLimitChange } from './limit-text.ts';
import type { LabLimits, LimitName } from './limits.ts';

/** Maps each error code of the server to the limits that can cause that error. */
const CAUSES: Record<number, readonly LimitName[]> = {
  10002: ['max_storage', 'max_memory'],
  10026: ['max_consumers'],
  10027: ['max_streams'],
  10028: ['max_memory'],
  10047: ['max_storage'],
  10113: ['max_bytes_required'],
  10121: ['max_ack_pending'],
  10122: ['storage_max_stream_bytes', 'memory_max_stream_bytes'],
};

/**
 * If one of the lab's limits may have caused this server error, returns the error with an added explanation of that
 * limit and where it was set. Otherwise, or if the error already names the limit, returns the error unchanged.
 */
export function explainLimit(error: JetlabError, limits: LabLimits | undefined): JetlabError {
  if (limits === undefined) return error;
  const names = causesOf(error).filter((name) => limits.values[name] !== undefined);
  const [first] = names;
  const sentences = names.map((name) => describeLimit(limits, name)).join(' ');
  if (first === undefined || error.message.includes(sentences)) return error;
  const data = error.toData();
  const help = `${data.help} ${describeLimitChange(limits, first)}`;
  return JetlabError.fromData({ ...data, message: `${data.message} ${sentences}`, help }, error.cause);
}

/** Like `explainLimit`, but for the text of an error that ends with the server's error code: "… (10002)". */
export function explainLimitInText(text: string, limits: LabLimits | undefined): string {
  const names = CAUSES[Number(/\((\d{5})\)$/.exec(text)?.[1])] ?? [];
  const sentences = limits === undefined ? [] : names.flatMap((name) => describeLimit(limits, name) ?? []);
  return sentences.length === 0 ? text : `${text}. ${sentences.join(' ')}`;
}

/**
 * Returns the limits that can have caused an error. `max_payload` is recognised by the error's text: the client library
 * refuses such a message itself, so there is no server code.
 */
function causesOf({ details, message, cause }: JetlabError): readonly LimitName[] {
  const { serverCode } = details as { serverCode?: number };
  if (serverCode !== undefined) return CAUSES[serverCode] ?? [];
  return `${message} ${String(cause)}`.includes('max_payload') && !('limits' in details) ? ['max_payload'] : [];
}
