import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import type { WriteResult } from '../../../model/lesson/facts.ts';

/** Extracts the outcome of a publish or a write from a host command's response. Returns `null` for other commands. */
export function outcomeOf({ name, input, answer }: AnsweredCall, at: number): WriteResult | null {
  switch (name) {
    case 'publish.send': {
      const { subject } = input as PublishDraft;
      if (!answer.ok) return null;
      return { at, what: { kind: 'publish', subject }, result: resultOf(answer.output as PublishResult) };
    }
    case 'kv.put':
    case 'kv.delete': {
      const { bucket, key } = input as { bucket: string; key: string };
      const what = { kind: 'key' as const, bucket, key };
      if (answer.ok) {
        const { revision } = answer.output as { revision: number };
        return { at, what, result: { is: 'acked', sequence: revision, isDuplicate: false, tookMs: 0 } };
      }
      const isConflict = answer.error.code === 'revision-conflict';
      return {
        at,
        what,
        result: isConflict ? { is: 'conflict' } : { is: 'refused', code: codeOf(answer.error.details) },
      };
    }
    case 'stream.create': {
      if (answer.ok) return null;
      const { name: stream } = input as { name: string };
      return { at, what: { kind: 'create', stream }, result: { is: 'refused', code: codeOf(answer.error.details) } };
    }
    default:
      return null;
  }
}

function resultOf(result: PublishResult): WriteResult['result'] {
  switch (result.at) {
    case 'acked':
      return { is: 'acked', sequence: result.ack.seq, isDuplicate: result.ack.duplicate, tookMs: result.tookMs };
    case 'sent':
    case 'replied':
      return { is: result.at, tookMs: result.tookMs };
    case 'refused':
      return { is: 'refused', code: codeOf(result.error.details) };
    case 'indeterminate':
      return { is: 'unknown' };
  }
}

function codeOf(details: Record<string, unknown>): number | null {
  const { serverCode } = details;
  return typeof serverCode === 'number' ? serverCode : null;
}
