import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { isMqttStream } from '#basics/nats/mqtt-streams.ts';

/**
 * Whether Jetlab offers to run a load on this stream. Buckets and MQTT streams are excluded, because a load would
 * damage their data.
 */
export function takesLoad(stream: string): boolean {
  return !isBucketStream(stream) && !isMqttStream(stream);
}
