import type { OutputOf } from '#features/contracts.ts';
import { consumerName, streamSubjects, type Design } from '../model/document.ts';
import { consumerWire, wire } from '../model/wire-config.ts';

/** The streams and consumers of a design as server configurations. */
export function assetsOf(design: Design): OutputOf<'design.assets'> {
  return {
    streams: design.streams.map((stream) => ({
      name: stream.name,
      config: { ...wire(stream), subjects: streamSubjects(stream) },
    })),
    consumers: design.consumers.map((consumer) => ({
      name: consumerName(consumer),
      stream: consumer.stream,
      config: consumerWire(consumer),
    })),
  };
}
