import { z } from 'zod';
import { describeTie, nameOfSpan, type Trace } from '#broker/observe/trace/model/trace.ts';
import { DATA_NOTICE, fittingRows } from '../../model/answer.ts';
import { tool } from '../tool.ts';

export const trace = tool({
  name: 'trace',
  title: 'Trace of a message',
  description:
    "What happened to one message in the user's programs: each wait, delivery and effect. Name it by stream and sequence, call or search. Without any, recent traces, failed and slow first.",
  input: z
    .strictObject({
      stream: z.string().min(1).optional(),
      sequence: z.number().int().min(1).optional(),
      call: z.number().int().optional().describe('id from calls'),
      search: z.string().min(1).max(200).optional().describe('an id in a subject, header or payload'),
    })
    .refine(
      ({ stream, sequence }) => (stream === undefined) === (sequence === undefined),
      'Give stream and sequence together.',
    ),
  does: 'reads',
  isLabOnly: true,
  async run({ stream, sequence, call: id, search }, call) {
    const { host } = await call.lab();
    const start =
      stream !== undefined && sequence !== undefined ? { stream, sequence } : id === undefined ? null : { call: id };
    if (start !== null) return answerOf(await host.call('traces.read', start));
    if (search !== undefined) {
      const { searchTraces } = await import('#features/trace/cli/read-traces.ts');
      const { traces, more } = await searchTraces(host, search, 1);
      return { ...answerOf(traces[0] as Trace), olderTraces: more || undefined };
    }
    const { traces } = await host.call('traces.list', {});
    const rows = traces.slice(0, 30).map(({ start: own, title, sentence }) => ({ ...own, title, sentence }));
    return { notice: DATA_NOTICE, rows: fittingRows(rows) };
  },
});

function answerOf({ title, sentence, spans, incidents, notes, at: began, readAt }: Trace) {
  const rows = spans.map((span) => ({
    depth: span.depth,
    span: nameOfSpan(span),
    startMs: Math.round(span.at - began),
    ms: Math.round((span.endedAt ?? readAt) - span.at) || undefined,
    result: span.result || undefined,
    tiedBy: span.tie === null ? undefined : describeTie(span.tie),
    isGuess: !span.isCounted || undefined,
    call: span.call ?? undefined,
  }));
  return {
    notice: DATA_NOTICE,
    title,
    sentence,
    faults: incidents.length === 0 ? undefined : incidents.map((incident) => incident.title),
    total: rows.length,
    rows: fittingRows(rows),
    partOnly: notes.join(' ') || undefined,
  };
}
