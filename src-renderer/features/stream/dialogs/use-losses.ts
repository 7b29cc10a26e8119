import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { InputOf } from '#features/contracts.ts';
import type { Losses } from '#features/stream/model/stream.ts';
import type { HostClient } from '#renderer/host/index.ts';

type What = InputOf<'stream.losses'>['what'];

const QUIET_MS = 250;

/**
 * Asks the host what deleting, purging or sealing a stream would remove, and asks again when `what` changes. `losses`
 * is `null` until the host has answered.
 */
export function useLosses(
  host: HostClient,
  name: string,
  what: What | null,
): { losses: Losses | null; error: ErrorData | null } {
  const [known, setKnown] = useState<{ key: string; losses: Losses | null; error: ErrorData | null } | null>(null);
  const key = JSON.stringify([name, what]);
  useEffect(() => {
    let isWanted = true;
    const [stream, wanted] = JSON.parse(key) as [string, What | null];
    if (wanted === null) return undefined;
    const timer = setTimeout(() => {
      host
        .call('stream.losses', { name: stream, what: wanted })
        .then((losses) => isWanted && setKnown({ key, losses, error: null }))
        .catch(
          (thrown: unknown) => isWanted && setKnown({ key, losses: null, error: toErrorData(thrown, 'stream.losses') }),
        );
    }, QUIET_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [host, key]);
  return known?.key === key ? known : { losses: null, error: null };
}
