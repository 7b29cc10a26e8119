import { useMemo, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import type { StreamFacts } from '#features/message/model/message.ts';
import { useFreshAnswer } from '#renderer/host/index.ts';

type Counts = Pick<StreamFacts, 'stream' | 'last_seq' | 'messages'>;

/** How many of a stream's sequences have no message. Every purge, deletion, expiry and restore changes that. */
export const removedOf = ({ last_seq, messages }: Counts): number => last_seq - messages;

interface Missing {
  /** The result of the last check that succeeded. */
  missing: ReadonlySet<number>;
  /** Why the latest check failed, so that more may be missing. */
  error: ErrorData | null;
}

/** Those of these sequences, in rising order, that the stream does not have. */
export function useMissing(facts: Counts, seqs: number[]): Missing {
  const asked = seqs.length === 0 ? undefined : { stream: facts.stream, seqs };
  const version = `${removedOf(facts)} ${facts.last_seq >= (seqs.at(-1) ?? 0)}`;
  const { answer, error } = useFreshAnswer('message.missing', asked, version);
  const [known, setKnown] = useState(answer);
  if (answer !== null && answer !== known) setKnown(answer);
  return { missing: useMemo(() => new Set(known?.seqs), [known]), error: asked === undefined ? null : error };
}
