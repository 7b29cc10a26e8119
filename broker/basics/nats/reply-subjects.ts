/*
 * A server gives acks and flow control replies one of two forms (ADR-15). The second has the domain and a hash of the
 * account before the stream; the feature flag `js_ack_fc_v2` selects it. A permission must allow both.
 */

/** The patterns of the subjects on which a client acks the messages of a consumer. */
export function ackSubjects(stream: string, consumer: string): [v1: string, v2: string] {
  return [`$JS.ACK.${stream}.${consumer}.>`, `$JS.ACK.*.*.${stream}.${consumer}.>`];
}

/** The patterns of the subjects on which a client answers the flow control of a consumer, or of any of a stream. */
export function flowControlSubjects(stream: string, consumer?: string): [v1: string, v2: string] {
  const path = consumer === undefined ? stream : `${stream}.${consumer}`;
  return [`$JS.FC.${path}.>`, `$JS.FC.*.*.${path}.>`];
}
