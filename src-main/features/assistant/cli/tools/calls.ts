import { z } from 'zod';
import { noteSeparatorOf, type Call } from '#broker/observe/call/model/call.ts';
import { DATA_NOTICE, fittingRows, shortened } from '../../model/answer.ts';
import { Millis, tool } from '../tool.ts';

const PAYLOAD_CHARS = 1_000;

export const calls = tool({
  name: 'calls',
  title: 'Calls of programs',
  description:
    "What the user's programs did on the lab, newest first, with results and mistakes: publishes, requests, deliveries with ack or nak, API calls. Recorded since each connected. With id, the frames of one call.",
  input: z.strictObject({
    program: z.string().min(1).optional(),
    errors: z.boolean().optional(),
    subject: z.string().min(1).optional(),
    search: z.string().min(1).optional().describe('in rows, headers and payloads'),
    since: Millis.optional().describe('how far back'),
    id: z.number().int().optional(),
    limit: z.number().int().min(1).max(200).default(30),
  }),
  does: 'reads',
  isLabOnly: true,
  async run({ id, limit, since, ...filter }, call) {
    const { host } = await call.lab();
    if (id !== undefined) {
      const { call: found, frames } = await host.call('calls.detail', { id });
      const isUnheard = found.outcome === 'not-received' || found.outcome === 'no-responders';
      const rows = frames.map(({ from, line, headers, payload }) => ({
        from,
        line,
        headers: headers || undefined,
        payload: shortened(Buffer.from(payload ?? '', 'base64').toString(), PAYLOAD_CHARS) || undefined,
      }));
      const now = isUnheard ? await host.call('calls.whoGets', { subject: found.subject }) : undefined;
      return { notice: DATA_NOTICE, ...rowOf(found), now, frames: fittingRows(rows) };
    }
    const { readCalls } = await import('#features/program/cli/read-calls.ts');
    const { describeLacks } = await import('#features/program/model/log-reach.ts');
    const { answer } = await readCalls(host, { ...filter, since: since && Date.now() - since }, limit);
    return {
      notice: DATA_NOTICE,
      mistakes: answer.mistakes.map(({ text, advice, calls: evidence }) => ({ text, advice, id: evidence.at(-1)?.id })),
      total: answer.total,
      rows: fittingRows(answer.calls.toReversed().map(rowOf)),
      partOnly: answer.programs.flatMap(describeLacks).join(' ') || undefined,
    };
  },
});

function rowOf(call: Call) {
  const { id, at, program, operation, target, targetNote, result, resultNote, durationMs } = call;
  return {
    id,
    at: Math.round(at),
    program,
    call: [operation, target, targetNote].filter(Boolean).join(' '),
    result: result + noteSeparatorOf(call) + resultNote,
    ms: durationMs === null ? undefined : Math.round(durationMs),
  };
}
