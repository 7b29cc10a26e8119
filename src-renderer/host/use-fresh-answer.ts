import { useEffect, useEffectEvent, useState } from 'react';
import type { CommandName, InputOf } from '#features/contracts.ts';
import { useAnswer, type Answer } from './use-answer.ts';

const RETRY_MS = 3_000;
/** Answers that take less are asked for again at once. */
const CHEAP_MS = 250;
/** After an expensive answer, the servers rest this many times as long as it took. */
const REST = 4;

/**
 * Like `useAnswer`, for an answer that must follow the servers. It asks again when `version` has changed, and after a
 * failure. Only one request runs at a time, so a version that changes faster than the answer comes does no harm.
 */
export function useFreshAnswer<K extends CommandName>(
  name: K,
  input: InputOf<K> | undefined,
  version: string | number,
  quietMs = 0,
): Answer<K> {
  const [asked, setAsked] = useState({ version, round: 0 });
  const result = useAnswer(name, input, { again: asked.round, quietMs });
  const { isCurrent, error, tookMs } = result;
  const isOutdated = asked.version !== version;
  const askAgain = useEffectEvent(() => setAsked({ version, round: asked.round + 1 }));
  useEffect(() => {
    if (!isCurrent || (!isOutdated && error === null)) return undefined;
    const timer = setTimeout(askAgain, isOutdated ? Math.max(0, tookMs - CHEAP_MS) * REST : RETRY_MS);
    return () => clearTimeout(timer);
  }, [isCurrent, isOutdated, error, tookMs]);
  return result;
}
