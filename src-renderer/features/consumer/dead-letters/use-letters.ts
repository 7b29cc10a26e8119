import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { DeadLetter, DeadLetterCapture } from '#features/consumer/model/dead-letters.ts';
import { useHost } from '#renderer/host/index.ts';

interface Letters {
  letters: readonly DeadLetter[];
  /** The stream and consumer that the filter selects. */
  of: { stream: string | null; consumer: string | null };
  error: ErrorData | null;
  isRead: boolean;
  hasMore: boolean;
  more: () => void;
  reload: () => void;
}

const PAGE = 50;

/**
 * Loads the dead letters that match the filter, newest first. Reloads them when the stream that captures them changes.
 */
export function useLetters(capture: DeadLetterCapture | undefined, filter: string): Letters {
  const host = useHost();
  const [read, setRead] = useState<{ letters: DeadLetter[]; next: number | null } | null>(null);
  const [error, setError] = useState<ErrorData | null>(null);
  const [tries, setTries] = useState(0);
  const isCaptured = capture?.at === 'captured';
  const newest = isCaptured ? `${capture.lastSeq} ${capture.messages}` : '';
  const [stream, consumer] = filter.split('/').map((part) => part.trim());
  const of = { stream: stream || null, consumer: consumer || null };
  const ofKey = JSON.stringify(of);
  const ask = (before: number | null) =>
    host.call('deadLetters.list', { before, limit: PAGE, ...(JSON.parse(ofKey) as typeof of) });

  useEffect(() => {
    if (!isCaptured) return undefined;
    let isOver = false;
    const asked = JSON.parse(ofKey) as { stream: string | null; consumer: string | null };
    host.call('deadLetters.list', { before: null, limit: PAGE, ...asked }).then(
      (answer) => {
        if (isOver) return;
        setRead(answer);
        setError(null);
      },
      (refusal: unknown) => !isOver && setError(toErrorData(refusal, 'deadLetters.list')),
    );
    return () => {
      isOver = true;
    };
  }, [host, isCaptured, newest, ofKey, tries]);

  return {
    letters: isCaptured ? (read?.letters ?? []) : [],
    of,
    error,
    isRead: read !== null,
    hasMore: read !== null && read.next !== null,
    more() {
      if (read === null || read.next === null) return;
      ask(read.next).then(
        (answer) => setRead({ letters: [...read.letters, ...answer.letters], next: answer.next }),
        (refusal: unknown) => setError(toErrorData(refusal, 'deadLetters.list')),
      );
    },
    reload: () => setTries((before) => before + 1),
  };
}
