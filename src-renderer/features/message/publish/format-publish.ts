import { hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { ackRemark } from '#features/message/model/ack-remark.ts';
import { judgeReply } from '#features/message/model/judge-reply.ts';
import { parseTemplate } from '#features/message/model/message-template.ts';
import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import { PublishPlan, type PublishResult, type PublishRunStatus } from '#features/message/model/publish.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { latency } from '#renderer/ui/times.ts';
import '#basics/errors/problem-texts.ts';

/** Returns the names of the streams that would store a message on this subject. */
export function streamsTaking(subject: string, streams: readonly Pick<StreamSummary, 'name' | 'subjects'>[]): string[] {
  const sample = parseTemplate(subject).render({ index: 0, now: 0, random: () => 0 });
  if (sample === '' || hasWildcard(sample)) return [];
  return streams
    .filter(({ subjects }) => subjects.some((pattern) => subjectMatches(sample, pattern)))
    .map(({ name }) => name);
}

/** Returns the tone, title and text of the note that reports the result of a publish. */
export function resultNote(result: PublishResult): {
  kind: 'ok' | 'late' | 'down' | 'plain';
  title: string;
  text: string;
} {
  const took = latency(result.tookMs);
  switch (result.at) {
    case 'acked': {
      const { stream, seq, duplicate, node, value, batchCount } = result.ack;
      const by = node === null ? '' : ` by ${node}`;
      const what = batchCount === null ? `as seq ${count(seq)}` : `${batchCount} messages, up to seq ${count(seq)}`;
      if (result.ack.isUnconfirmed)
        return {
          kind: 'late',
          title: `Acked in ${took}`,
          text: `The ack names ${duplicate ? 'a duplicate of ' : ''}seq ${count(seq)} of ${stream}.${ackRemark(result.ack)}`,
        };
      if (duplicate) {
        return {
          kind: 'late',
          title: `Duplicate of seq ${count(seq)} in ${stream}, not stored again`,
          text: `Acked in ${took}. The stream received the same message id within its duplicate window.`,
        };
      }
      const counter = value === null ? '' : ` The counter is now ${value}.`;
      return {
        kind: 'ok',
        title: `Stored${by} ${what}`,
        text: `Stream ${stream}, acked in ${took}.${counter}${ackRemark(result.ack)}`,
      };
    }
    case 'sent':
      return {
        kind: 'plain',
        title: `Sent to ${result.node ?? 'a server'} in ${took}`,
        text: 'Core NATS does not report who received the message.',
      };
    case 'replied': {
      const verdict = judgeReply(result);
      if (verdict.is === 'refusal')
        return { kind: 'down', title: `Error reply received in ${took}`, text: result.error ?? verdict.text };
      if (verdict.is === 'ack') return { kind: 'late', title: `A stream replied in ${took}`, text: verdict.text };
      const title = `Reply received in ${took}`;
      if (verdict.is === 'possible-ack') return { kind: 'late', title, text: verdict.text };
      const text = result.others ? `${counted(result.others, 'more reply', 'more replies')} came after this one.` : '';
      return { kind: 'ok', title, text };
    }
    case 'refused':
      return { kind: 'down', title: result.error.message, text: result.error.help };
    case 'indeterminate':
      return {
        kind: 'late',
        title: 'The message may or may not be stored',
        text: `${result.reason} Jetlab waited ${took}.`,
      };
  }
}

export function describeRun(run: Exclude<PublishRunStatus, { at: 'idle' }>): string {
  const parts = [
    `${count(run.acked)} ${run.plan.draft.how === 'core' ? 'sent' : run.plan.draft.how === 'request' ? 'answered' : 'acked'}`,
    run.duplicates > 0 && `${count(run.duplicates)} duplicates`,
    run.refused > 0 && `${count(run.refused)} refused`,
    run.indeterminate > 0 && `${count(run.indeterminate)} without an answer`,
    run.inFlight > 0 && `${count(run.inFlight)} in flight`,
    `${count(Math.round(run.perSecond))} msg/s`,
  ];
  return parts.filter(Boolean).join(', ');
}

/** Whether a draft is still the message that was sent. */
export function isSameMessage(sent: PublishDraft, draft: PublishDraft): boolean {
  const rest = ({ headers, encoding, how, reply, options }: PublishDraft) =>
    JSON.stringify([headers, encoding, how, reply, options]);
  return sent.subject === draft.subject.trim() && sent.body === draft.body && rest(sent) === rest(draft);
}

/** Reads the typed count and rate. Returns the problem if they are not valid. */
export function parseRepeat(times: string, rate: string): Pick<PublishPlan, 'count' | 'rate'> | { problem: string } {
  const wanted = {
    count: times.trim() === '' ? null : Number(times.replaceAll(',', '')),
    rate: rate.trim() === '' ? null : Number(rate.replaceAll(',', '')),
  };
  const shape = PublishPlan.pick({ count: true, rate: true });
  const parsed = shape.safeParse(wanted);
  if (parsed.success) return parsed.data;
  const isRate = parsed.error.issues[0]?.path[0] === 'rate';
  return {
    problem: isRate ? 'Enter a rate from 1 to 50,000 messages per second.' : 'Enter a number of messages, 1 or higher.',
  };
}
