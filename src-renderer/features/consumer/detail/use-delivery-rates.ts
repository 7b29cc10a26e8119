import { useEffect, useState } from 'react';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { useTopic } from '#renderer/host/index.ts';
import { ratesOf, withSample, type DeliveryRates, type DeliverySample } from './delivery-rates.ts';

/**
 * Samples a consumer's counters while the component is shown, and returns its delivery rates over at most the last
 * minute. Returns `null` during the first second.
 */
export function useDeliveryRates({ stream, name, figures }: ConsumerSummary): DeliveryRates | null {
  const [looks, setLooks] = useState<readonly DeliverySample[]>([]);
  const consumerSeq = figures.delivered.consumer_seq;
  const streamSeq = figures.delivered.stream_seq;
  const floor = figures.ack_floor.stream_seq;
  const naks = useTopic('consumer.naks', { stream, name })?.naks ?? null;
  useEffect(() => {
    const addSample = () => setLooks((old) => withSample(old, { at: Date.now(), consumerSeq, streamSeq, floor, naks }));
    addSample();
    const timer = setInterval(addSample, 1_000);
    return () => clearInterval(timer);
  }, [consumerSeq, streamSeq, floor, naks]);
  return ratesOf(looks);
}
