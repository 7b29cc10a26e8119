import { useMemo } from 'react';
import type { DesignTraffic } from '#features/design/model/design.ts';
import type { Observed } from '#features/design/model/system/observed.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';

/**
 * The data that the cluster adds to the map while the switch Traffic is on: the current rates, and the subjects and
 * clients that Jetlab has observed in the Traffic tab.
 */
export function useObserved(traffic: DesignTraffic | undefined): Observed | undefined {
  const isOn = traffic?.at === 'on';
  const watch = useTopic(isOn ? 'traffic.watch' : null, null);
  const hasObserved = isOn && watch !== undefined && watch.at !== 'idle';
  // Requests the report again each time the number of observed messages has doubled.
  const again = hasObserved ? `${watch.startedAt} ${watch.at} ${Math.floor(Math.log2(watch.messages + 1))}` : null;
  const { answer } = useAnswer('traffic.report', hasObserved ? {} : undefined, { again });
  const rows = hasObserved ? answer?.rows : undefined;
  return useMemo(() => {
    if (traffic?.at !== 'on') return undefined;
    const observed = (rows ?? []).filter((row) => row.messages > 0);
    return { subjects: observed, rates: traffic.rates, unplanned: traffic.unplanned };
  }, [traffic, rows]);
}
