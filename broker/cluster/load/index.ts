/** The load generator, which publishes to a stream from its own process, and its building blocks for publishing. */
export { AckGaps, GAP_MS } from './ack-gaps.ts';
export { loadMessageId, type AckRange, type Acks } from './ack-log.ts';
export { readAnswer, type Answer } from './answer.ts';
export { NO_FIGURES } from './figures.ts';
export { LatencyWindow } from './latency.ts';
export { launchLoad, type LoadEnd, type LoadHandle, type LoadOptions } from './launch.ts';
export { type Ended, Outbox } from './outbox.ts';
export { Pacer, sliceOf } from './pacing.ts';
export type { LoadSample, LoadServer } from './protocol.ts';
export { connectWithRetry, LOAD_CLIENT_NAME, Publisher, type PublisherOptions } from './publisher.ts';
