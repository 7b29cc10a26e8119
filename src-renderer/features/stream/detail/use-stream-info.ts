import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { useHost } from '#renderer/host/index.ts';

const EVERY_MS = 5_000;

interface StreamInfo {
  detail: StreamDetail | null;
  /** Why the last request failed. `detail` then keeps the previous response. */
  error: ErrorData | null;
}

/** Returns a stream's configuration and state from its leader. Polls every 5 s while the component is mounted. */
export function useStreamInfo(name: string): StreamInfo {
  const host = useHost();
  const [info, setInfo] = useState<StreamInfo>({ detail: null, error: null });
  useEffect(() => {
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = () => {
      host
        .call('stream.get', { name })
        .then((detail) => isWanted && setInfo({ detail, error: null }))
        .catch(
          (thrown: unknown) => isWanted && setInfo((old) => ({ ...old, error: toErrorData(thrown, 'stream.get') })),
        )
        .finally(() => {
          if (isWanted) timer = setTimeout(ask, EVERY_MS);
        });
    };
    ask();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [host, name]);
  return info;
}
