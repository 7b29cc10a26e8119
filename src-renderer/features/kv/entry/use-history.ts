import { useEffect, useEffectEvent, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { KvRevision } from '#features/kv/model/kv-entry.ts';
import { useHost } from '#renderer/host/index.ts';

const SOON_MS = 250;

export interface History {
  /** The key's revisions, newest first; `null` until they have been read. */
  revisions: readonly KvRevision[] | null;
  isWhole: boolean;
  error: ErrorData | null;
  reload: () => Promise<void>;
}

/** Reads the revisions of a key, and reads them again whenever the key gets a newer revision. */
export function useHistory(options: { bucket: string; key: string; from: 'any' | 'leader'; newest: number }): History {
  const { bucket, key, from, newest } = options;
  const host = useHost();
  const [read, setRead] = useState<Omit<History, 'reload'>>({ revisions: null, isWhole: true, error: null });
  const load = async (how: 'any' | 'leader' = from) => {
    try {
      const { revisions, isWhole } = await host.call('kv.history', { bucket, key, from: how });
      setRead({ revisions, isWhole, error: null });
    } catch (thrown) {
      setRead((old) => ({ ...old, error: toErrorData(thrown, 'kv.history') }));
    }
  };
  const refresh = useEffectEvent(() => {
    // If the replica does not have the newest revision yet, read from the leader.
    const differs = (read.revisions?.[0]?.revision ?? 0) !== newest;
    if (read.revisions === null || differs) void load(read.revisions === null ? from : 'leader');
  });
  useEffect(() => {
    const timer = setTimeout(() => refresh(), newest === 0 ? 0 : SOON_MS);
    return () => clearTimeout(timer);
  }, [bucket, key, from, newest]);
  return { ...read, reload: () => load('leader') };
}
