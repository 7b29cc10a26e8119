import { withoutServerFields } from './compare/live.ts';
import { isServerField, type PlannedConsumer, type PlannedStream } from './document.ts';

export type Config = Record<string, unknown>;

/** The configuration for the request that creates or updates a planned stream. */
export function wire(stream: PlannedStream): Config {
  return Object.fromEntries(Object.entries(withoutServerFields(stream)).filter(([key]) => isServerField(key)));
}

export function consumerWire(consumer: PlannedConsumer): Config {
  const { stream: _stream, ...config } = consumer;
  return Object.fromEntries(Object.entries(withoutServerFields(config)).filter(([key]) => isServerField(key)));
}
