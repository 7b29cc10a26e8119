import { consumerStep } from './field.ts';

const field = consumerStep('limits');

export const limitFields = [
  field('max_waiting', 'Max waiting pulls', 'count', {
    of: 'pull',
    default: 512,
    editable: 'no',
    doc: 'How many pull requests can wait for messages at the same time.',
  }),
  field('max_batch', 'Max batch', 'count', {
    of: 'pull',
    default: 0,
    unlimited: 0,
    since: '2.7.0',
    doc: 'How many messages one pull can request at most.',
  }),
  field('max_expires', 'Max expiry', 'nanos', {
    of: 'pull',
    default: 0,
    unlimited: 0,
    since: '2.7.0',
    doc: 'How long one pull can wait at most. 1 ms or more.',
  }),
  field('max_bytes', 'Max batch bytes', 'bytes', {
    of: 'pull',
    default: 0,
    unlimited: 0,
    since: '2.9.0',
    doc: 'How many bytes one pull can request at most.',
  }),
  field('rate_limit_bps', 'Rate limit', 'bits-per-second', {
    of: 'push',
    default: 0,
    unlimited: 0,
    doc: 'How fast the server pushes messages, in bits per second.',
  }),
  field('idle_heartbeat', 'Idle heartbeat', 'nanos', {
    of: 'push',
    default: 0,
    unlimited: 0,
    editable: 'no',
    doc: 'How often the server sends a heartbeat while it has no messages to push. 100 ms or more.',
  }),
  field('flow_control', 'Flow control', 'switch', {
    of: 'push',
    editable: 'no',
    doc: 'The server waits when the subscriber is slow. Needs a heartbeat.',
  }),
  field('inactive_threshold', 'Inactive after', 'nanos', {
    default: 0,
    unlimited: 0,
    since: '2.7.0',
    doc: 'The server deletes the consumer when no client uses it for this long. 0 means 5 s for ephemeral consumers, and never for durable ones.',
  }),
];
