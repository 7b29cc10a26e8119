import { useMemo } from 'react';
import type { DesignTraffic } from '#features/design/model/design.ts';
import type { Observed } from '#features/design/model/system/observed.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';

/**
 * Returns the observed data that the system map shows while the "Traffic" switch is on: the current message rates, and
 * the subjects and clients that the Traffic tab has seen.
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
