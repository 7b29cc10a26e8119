import { useMemo } from 'react';
import type { DesignTraffic } from '#domain/design/design.ts';
import type { Heard } from '#domain/design/system/heard.ts';
import { useAnswer, useTopic } from '../../../host/index.ts';

/**
 * What the cluster adds to the map while Live is on: the rates of now, and the subjects and clients that Jetlab has
 * heard under Traffic.
 */
export function useHeard(traffic: DesignTraffic | undefined): Heard | undefined {
  const isOn = traffic?.at === 'on';
  const watch = useTopic(isOn ? 'traffic.watch' : null, null);
  const hasHeard = isOn && watch !== undefined && watch.at !== 'idle';
  // Asks again each time that twice as many messages were heard.
  const again = hasHeard ? `${watch.startedAt} ${watch.at} ${Math.floor(Math.log2(watch.messages + 1))}` : null;
  const { answer } = useAnswer('traffic.report', hasHeard ? {} : undefined, { again });
  const rows = hasHeard ? answer?.rows : undefined;
  return useMemo(() => {
    if (traffic?.at !== 'on') return undefined;
    const heard = (rows ?? []).filter((row) => row.messages > 0);
    return { subjects: heard, rates: traffic.rates, unplanned: traffic.unplanned };
  }, [traffic, rows]);
}
