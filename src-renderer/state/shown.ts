import { useSyncExternalStore } from 'react';
import { useLiveHost } from '#renderer/host/index.ts';
import { replaySourceOf } from './replay-source.ts';

/**
 * What the screens show. `live`: the present. `recorded`: a past moment that was recorded. `not-recorded`: a past
 * moment for which only the timeline's events exist.
 */
export type Shown = 'live' | 'recorded' | 'not-recorded';

export function useShown(): Shown {
  const source = replaySourceOf(useLiveHost());
  return useSyncExternalStore(source.subscribe, () => {
    if (!source.isShown()) return 'live';
    return source.isRecorded() ? 'recorded' : 'not-recorded';
  });
}
