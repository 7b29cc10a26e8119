import { useMemo } from 'react';
import type { StreamFacts } from '#features/message/model/message.ts';
import { useFreshAnswer } from '#renderer/host/index.ts';

/** How many of a stream's sequences have no message. Every purge, deletion, expiry and restore changes that. */
export const removedOf = ({ last_seq, messages }: StreamFacts): number => last_seq - messages;

/** Those of these sequences, in rising order, that the stream does not have. */
export function useMissing(facts: StreamFacts, seqs: number[]): ReadonlySet<number> {
  const asked = seqs.length === 0 ? undefined : { stream: facts.stream, seqs };
  const version = `${removedOf(facts)} ${facts.last_seq >= (seqs.at(-1) ?? 0)}`;
  const { answer } = useFreshAnswer('message.missing', asked, version);
  return useMemo(() => new Set(answer?.seqs), [answer]);
}
