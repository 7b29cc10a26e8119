import { isBucketStream } from '#domain/stream/bucket-stream.ts';
import { isMqttStream } from '#domain/stream/mqtt-streams.ts';

/**
 * Whether Jetlab offers to run a load on this stream. It does not for buckets and MQTT streams, whose data a load would
 * damage.
 */
export function takesLoad(stream: string): boolean {
  return !isBucketStream(stream) && !isMqttStream(stream);
}
