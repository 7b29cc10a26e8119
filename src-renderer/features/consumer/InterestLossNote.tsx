import type { ReactNode } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import {
  describeLosses,
  reasonOfLoss,
  type InterestChange,
  type InterestLosses,
} from '#features/consumer/model/retained.ts';
import { Note } from '#renderer/ui/Note.tsx';

interface InterestLossNoteProps {
  stream: string;
  change: Pick<InterestChange, 'kind' | 'name'>;
  /** The result of `consumer.losses`. */
  check: { answer: InterestLosses | null; error: ErrorData | null };
  children?: ReactNode;
}

/** Warns which messages the stream would delete if this consumer were changed, or that this is not known. */
export function InterestLossNote({
  stream,
  change,
  check: { answer: losses, error },
  children,
}: InterestLossNoteProps) {
  if (error)
    return (
      <Note kind="late" title={`Jetlab cannot check whether ${stream} would delete messages`}>
        {error.message}
      </Note>
    );
  if (losses === null) return null;
  return (
    <Note kind="down" title={`${stream} would delete ${describeLosses(losses)}`}>
      {reasonOfLoss(change.kind, change.name, losses)}
      {children}
    </Note>
  );
}
