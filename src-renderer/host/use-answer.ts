import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { CommandName, InputOf, OutputOf } from '#features/contracts.ts';
import { useHost } from './HostContext.tsx';

export interface Answer<K extends CommandName> {
  /**
   * The last result, which stays until the next one arrives. `null` before the first result, and after a failed call.
   */
  answer: OutputOf<K> | null;
  error: ErrorData | null;
  /** Whether the result or error belongs to the current input. */
  isCurrent: boolean;
  tookMs: number;
}

/**
 * Calls a read-only command and returns its result. Calls it again when the input changes, and after a reconnection if
 * the call was cut off. An input of `undefined` makes no call.
 *
 * @param options.again the command is also called again when this value changes
 * @param options.quietMs a debounce delay, for input that the user types
 */
export function useAnswer<K extends CommandName>(
  name: K,
  input: InputOf<K> | undefined,
  { again, quietMs = 0 }: { again?: string | number | null | undefined; quietMs?: number } = {},
): Answer<K> {
  const host = useHost();
  const [last, setLast] = useState<Omit<Answer<K>, 'isCurrent'> & { key: string | null }>({
    key: null,
    answer: null,
    error: null,
    tookMs: 0,
  });
  const key = input === undefined ? null : JSON.stringify([input, again]);
  useEffect(() => {
    if (key === null) return undefined;
    let isWanted = true;
    let wasDisconnected = false;
    const ask = (): void => {
      wasDisconnected = false;
      const [asked] = JSON.parse(key) as [InputOf<K>];
      const began = performance.now();
      host.call(name, asked).then(
        (answer) => isWanted && setLast({ key, answer, error: null, tookMs: performance.now() - began }),
        (thrown: unknown) => {
          const error = toErrorData(thrown, name);
          wasDisconnected = error.code === 'host-disconnected';
          if (isWanted) setLast({ key, answer: null, error, tookMs: 0 });
        },
      );
    };
    const timer = setTimeout(ask, quietMs);
    const stopListening = host.onConnection(() => wasDisconnected && host.connection().at === 'open' && ask());
    return () => {
      isWanted = false;
      clearTimeout(timer);
      stopListening();
    };
  }, [host, name, key, quietMs]);
  return { answer: last.answer, error: last.error, isCurrent: last.key === key, tookMs: last.tookMs };
}
