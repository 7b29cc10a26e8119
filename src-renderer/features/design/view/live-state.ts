import { useMemo } from 'react';
import { create } from 'zustand';
import type { DesignTraffic } from '#features/design/model/design.ts';
import type { Design } from '#features/design/model/document.ts';
import type { Rates } from './design-model.ts';

interface LiveState {
  /** Whether the "Traffic" switch is on. The host then subscribes to all subjects, and samples heavy traffic. */
  isTrafficOn: boolean;
  /** The host's latest report, while that switch is on. */
  traffic: DesignTraffic | undefined;
  isPlayed: boolean;
}

/** What the open design does on the servers. The features rollout and play write it; all views can read it. */
export const useLive = create<LiveState>()(() => ({ isTrafficOn: false, traffic: undefined, isPlayed: false }));

/** Returns the latest sampled message rates of a design, keyed by index in `design.subjects`. */
export function useRates({ subjects }: Design): Rates {
  const isOn = useLive((state) => state.isTrafficOn);
  const traffic = useLive((state) => state.traffic);
  const indexes = useMemo(
    () => (isOn ? new Map(subjects.map((subject, index) => [subject.subject, index])) : null),
    [isOn, subjects],
  );
  return useMemo((): Rates => {
    if (!isOn || !indexes || !traffic || traffic.at === 'off') return null;
    const found = new Map<number, number>();
    for (const { subject, perSecond } of traffic.rates) {
      const index = indexes.get(subject);
      if (index !== undefined) found.set(index, perSecond);
    }
    return found;
  }, [isOn, indexes, traffic]);
}
