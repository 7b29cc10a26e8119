/** The streams that nats-server creates for the first MQTT client of an account. */
export const MQTT_STREAMS = ['$MQTT_sess', '$MQTT_msgs', '$MQTT_rmsgs', '$MQTT_qos2in', '$MQTT_out'];

/** Whether the servers keep the state of MQTT clients in this stream. */
export function isMqttStream(name: string): boolean {
  return MQTT_STREAMS.includes(name);
}
