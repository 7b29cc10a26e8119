import { MQTT_STREAMS } from '#basics/nats/mqtt-streams.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { checkStreamLimits } from '#broker/cluster/limits/model/breaches.ts';
import type { Limits } from '#broker/cluster/limits/model/limits.ts';
import type { HeldStream } from './conflicts.ts';

/** The `max_ack_pending` of the consumer that a server creates for a subscription with QoS 1 or 2. */
const MQTT_ACK_PENDING = 1_024;

/**
 * Returns a sentence for each limit of the account that keeps MQTT clients from working.
 *
 * @param nodes the number of nodes that listen for MQTT
 */
export function checkMqttLimits(limits: Limits, streams: readonly HeldStream[], nodes: number): string[] {
  const { max_streams: maxStreams = Infinity, max_consumers: maxConsumers = Infinity } = limits;
  const { max_ack_pending: maxPending = Infinity } = limits;
  const configs = streams.map(({ config }) => config);
  const missing = MQTT_STREAMS.filter((name) => !configs.some((config) => config.name === name));
  const broken = missing.flatMap((name) => checkStreamLimits({ name }, configs, limits)).map(({ limit }) => limit);
  const subscriptions = streams.find(({ config }) => config.name === '$MQTT_msgs')?.consumers.length ?? 0;
  const needed = configs.length + missing.length;
  return [
    broken.includes('max_bytes_required') &&
      'MQTT clients cannot connect under max_bytes_required, because the servers create their streams without max_bytes.',
    broken.includes('max_storage') &&
      'MQTT clients cannot connect, because max_storage leaves no room for their streams.',
    missing.length > 0 &&
      needed > maxStreams &&
      `MQTT clients cannot connect, because the servers create five streams for them. Raise max_streams to ${formatCount(needed)}.`,
    maxConsumers < nodes &&
      `MQTT clients can connect to only ${formatCountOf(maxConsumers, 'node')}, because each node needs a consumer of $MQTT_rmsgs. Raise max_consumers to ${nodes}.`,
    subscriptions >= maxConsumers &&
      'MQTT clients cannot add a subscription with QoS 1 or 2, because each is a consumer of $MQTT_msgs. Raise max_consumers.',
    maxPending < MQTT_ACK_PENDING &&
      `MQTT clients cannot subscribe with QoS 1 or 2. Raise max_ack_pending to ${MQTT_ACK_PENDING}.`,
  ].filter((problem) => problem !== false);
}
