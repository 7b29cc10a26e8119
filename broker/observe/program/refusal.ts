import type { Refusal } from '#broker/cluster/fault/model/trip.ts';

/**
 * Builds the frame with which nats-server refuses a publish. `null` if the server would send nothing, or if the
 * subscription for the answer is not known.
 */
export function refusalOf(
  how: Refusal,
  { subject, reply }: { subject: string; reply: string | null },
  { sid, stream }: { sid: string | undefined; stream: string },
): string | null {
  if (how === 'permission') return `-ERR 'Permissions Violation for Publish to "${subject}"'\r\n`;
  if (how === 'max-payload') return "-ERR 'Maximum Payload Violation'\r\n";
  if (reply === null || sid === undefined) return null;
  if (how === 'no-responders') return `HMSG ${reply} ${sid} 16 16\r\nNATS/1.0 503\r\n\r\n\r\n`;
  const error = { code: 503, err_code: 10077, description: 'maximum messages exceeded' };
  const ack = JSON.stringify({ error, stream, seq: 0 });
  return `MSG ${reply} ${sid} ${Buffer.byteLength(ack)}\r\n${ack}\r\n`;
}
