import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import type { DeadLetter, DeadLetterCapture } from '#features/consumer/model/dead-letters.ts';
import type { OutputOf } from '#features/contracts.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useFreshAnswer, useHost, useTopic } from '#renderer/host/index.ts';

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

type Page = OutputOf<'deadLetters.list'>;

const PAGE = 50;

/**
 * Loads the dead letters that match the filter, newest first. Reloads them when the stream that captures them changes,
 * and when a stream is deleted or restored.
 */
export function useLetters(capture: DeadLetterCapture | undefined, filter: string): Letters {
  const host = useHost();
  const [reloads, setReloads] = useState(0);
  const streams = useTopic('stream.list', null)?.map(({ name }) => name);
  const isCaptured = capture?.at === 'captured';
  const [stream, consumer] = filter.split('/').map((part) => part.trim());
  const of = { stream: stream || null, consumer: consumer || null };
  const { answer: first, error } = useFreshAnswer(
    'deadLetters.list',
    isCaptured ? { before: null, limit: PAGE, ...of } : undefined,
    isCaptured ? `${capture.lastSeq} ${capture.messages} ${reloads} ${streams?.join()}` : '',
  );
  // Further pages belong to the first page that they follow.
  const [longer, setLonger] = useState<{ first: Page; all: Page } | null>(null);
  const read = longer?.first === first ? longer.all : first;

  async function more(): Promise<void> {
    if (first === null || read === null || read.next === null) return;
    const { letters, next } = await host.call('deadLetters.list', { before: read.next, limit: PAGE, ...of });
    setLonger({ first, all: { letters: [...read.letters, ...letters], next } });
  }

  return {
    letters: isCaptured ? (read?.letters ?? []) : [],
    of,
    error: isCaptured ? error : null,
    isRead: read !== null,
    hasMore: read !== null && read.next !== null,
    more: () => void callOrToast('deadLetters.list', more()),
    reload: () => setReloads(reloads + 1),
  };
}
