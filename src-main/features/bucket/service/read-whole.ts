import { OrderedReader, type ReaderOptions, type ReadMessage } from '#features/message/service/ordered-reader.ts';

/**
 * Reads all current messages of a stream in order. The read continues even if the node that hosts the reading consumer
 * fails.
 *
 * @throws JetlabError the last error, if reading has been failing for `giveUpMs`
 */
export function readWhole(
  options: Pick<ReaderOptions, 'account' | 'stream' | 'filter' | 'from' | 'headersOnly'>,
  take: (message: ReadMessage) => void,
  limits: { signal?: AbortSignal; giveUpMs?: number } = {},
): Promise<void> {
  const done = Promise.withResolvers<void>();
  let failingSince: number | null = null;
  const reader = new OrderedReader({
    ...options,
    onMessage: (message) => {
      take(message);
      if (message.pending === 0) done.resolve();
    },
    onOpen: ({ pending }) => {
      failingSince = null;
      if (pending === 0) done.resolve();
    },
    onProblem: (error, isFinal) => {
      failingSince ??= performance.now();
      if (isFinal || performance.now() - failingSince > (limits.giveUpMs ?? 3_000)) done.reject(error);
    },
  });
  const stop = () => done.reject(limits.signal?.reason);
  limits.signal?.addEventListener('abort', stop, { once: true });
  return done.promise.finally(() => {
    reader.close();
    limits.signal?.removeEventListener('abort', stop);
  });
}
