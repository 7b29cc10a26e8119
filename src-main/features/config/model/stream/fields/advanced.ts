import { ONLY_ON, streamStep } from './field.ts';

const field = streamStep('advanced');

export const advancedFields = [
  field('allow_direct', 'Direct get', 'switch', {
    since: '2.9.0',
    doc: 'Every replica answers reads, in batches. A follower may be behind. When off, only the leader answers, one message at a time.',
  }),
  field('mirror_direct', 'Mirror direct get', 'switch', {
    since: '2.9.0',
    doc: 'The mirror also answers direct reads for its origin.',
  }),
  field('allow_rollup_hdrs', 'Rollup headers', 'switch', {
    since: '2.7.0',
    doc: 'A message with the header Nats-Rollup replaces all earlier messages on its subject, or in the stream.',
  }),
  field('allow_msg_ttl', 'Message TTL', 'switch', {
    since: '2.11.0',
    editable: ONLY_ON,
    doc: 'Each message can have its own TTL in the header Nats-TTL: seconds, a duration, or never.',
  }),
  field('subject_delete_marker_ttl', 'Delete marker TTL', 'nanos', {
    default: 0,
    since: '2.11.0',
    doc: 'When the last message of a subject expires, the server stores a delete marker for this long, 1 s or more. This also sets allow_msg_ttl and allow_rollup_hdrs, and clears deny_purge.',
  }),
  field('allow_atomic', 'Atomic batches', 'switch', {
    since: '2.12.0',
    doc: 'The stream stores all messages of a batch, or none. At most 1,000 messages in a batch.',
  }),
  field('allow_batched', 'Fast batches', 'switch', {
    since: '2.14.0',
    doc: 'Clients can publish in batches, with one ack for many messages. Fast, but not atomic.',
  }),
  field('allow_msg_counter', 'Counters', 'switch', {
    since: '2.12.0',
    editable: 'no',
    doc: 'Each subject is a counter. Each message adds the number in its header Nats-Incr.',
  }),
  field('allow_msg_schedules', 'Scheduled messages', 'switch', {
    since: '2.12.0',
    editable: ONLY_ON,
    doc: 'The server publishes a message with the header Nats-Schedule again later: at a time, or (since 2.14) at an interval or by a cron line. This also sets allow_rollup_hdrs.',
  }),
  field('no_ack', 'No acks', 'switch', { doc: 'The server sends no acks to publishers.' }),
  field('deny_delete', 'Deny delete', 'switch', {
    since: '2.7.0',
    editable: ONLY_ON,
    doc: 'Nobody can delete single messages through the API.',
  }),
  field('deny_purge', 'Deny purge', 'switch', {
    since: '2.7.0',
    editable: ONLY_ON,
    doc: 'Nobody can purge the stream through the API. Does not work with rollup headers.',
  }),
  field('sealed', 'Sealed', 'switch', {
    since: '2.7.0',
    editable: {
      only: 'The stream accepts no new messages, and nobody can delete messages. Only an existing stream can be sealed. You cannot undo it.',
    },
    doc: 'You cannot change a sealed stream.',
  }),
  field('first_seq', 'First sequence', 'sequence', {
    default: 0,
    since: '2.10.0',
    editable: { only: 'The server accepts and shows a new value, but the sequences do not change.' },
    doc: 'The sequence of the first message. 0 and 1 both mean 1.',
  }),
  field('metadata', 'Metadata', 'metadata', {
    since: '2.10.0',
    doc: 'Your own names and values, at most 128 KiB together. The server uses names that begin with _nats.',
  }),
];
