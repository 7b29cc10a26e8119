import { useMemo } from 'react';
import { create } from 'zustand';
import type { DesignTraffic } from '#features/design/model/design.ts';
import type { Design } from '#features/design/model/document.ts';
import { useTopic } from '#renderer/host/index.ts';
import type { Rates } from '../view/design-model.ts';

/**
 * Whether the designer shows live message rates. To measure them, the host subscribes to all subjects. Under heavy
 * traffic it only takes samples.
 */
export const useTraffic = create<{ isOn: boolean }>()(() => ({ isOn: false }));

export interface LiveRates {
  rates: Rates;
  traffic: DesignTraffic | undefined;
}

/**
 * Returns the latest sampled message rates of a design, keyed by index in `design.subjects`, and the host's traffic
 * report.
 */
export function useRates(id: string, design: Design | undefined): LiveRates {
  const isOn = useTraffic((state) => state.isOn);
  const traffic = useTopic(isOn ? 'design.traffic' : null, { id });
  const subjects = design?.subjects;
  const indexes = useMemo(
    () => (isOn && subjects ? new Map(subjects.map((subject, index) => [subject.subject, index])) : null),
    [isOn, subjects],
  );
  const rates = useMemo((): Rates => {
    if (!isOn || !indexes || !traffic || traffic.at === 'off') return null;
    const found = new Map<number, number>();
    for (const { subject, perSecond } of traffic.rates) {
      const index = indexes.get(subject);
      if (index !== undefined) found.set(index, perSecond);
    }
    return found;
  }, [isOn, indexes, traffic]);
  return { rates, traffic };
}
