import { streamStep } from './field.ts';

const field = streamStep('limits');

export const limitFields = [
  field('retention', 'Retention', 'choice', {
    default: 'limits',
    editable: { only: 'You can change between limits and interest. A work queue stays a work queue.' },
    doc: 'When the stream deletes a message.',
    choices: [
      { value: 'limits', doc: 'The stream keeps messages until it reaches a limit.' },
      { value: 'interest', doc: 'The stream keeps a message until every consumer that needs it has acked it.' },
      { value: 'workqueue', doc: 'Each message goes to one consumer, and its ack deletes the message.' },
    ],
  }),
  field('max_age', 'Max age', 'nanos', {
    default: 0,
    unlimited: 0,
    doc: 'The stream deletes older messages. 100 ms or more; 0 keeps messages for ever.',
  }),
  field('max_bytes', 'Max bytes', 'bytes', {
    default: -1,
    unlimited: -1,
    doc: 'The maximum size of the stream. Each server with a replica reserves this much storage.',
  }),
  field('max_msgs', 'Max messages', 'count', {
    default: -1,
    unlimited: -1,
    doc: 'How many messages the stream keeps at most.',
  }),
  field('max_msgs_per_subject', 'Max messages per subject', 'count', {
    default: -1,
    unlimited: -1,
    since: '2.3.0',
    doc: 'How many messages the stream keeps on each subject at most. 1 keeps only the newest one.',
  }),
  field('max_msg_size', 'Max message size', 'bytes', {
    default: -1,
    unlimited: -1,
    doc: 'The stream refuses larger messages (10054). Headers count too. The max_payload of the server also applies.',
  }),
  field('discard', 'Discard', 'choice', {
    default: 'old',
    doc: 'What the stream does when it is full.',
    choices: [
      { value: 'old', doc: 'It deletes the oldest messages and stores the new one.' },
      { value: 'new', doc: 'It refuses the new message (10077), and the publisher gets an error.' },
    ],
  }),
  field('discard_new_per_subject', 'Discard new per subject', 'switch', {
    since: '2.10.0',
    doc: 'With discard new: the stream also refuses a message when its subject is full. When off, it deletes the oldest message of the subject.',
  }),
  field('duplicate_window', 'Duplicate window', 'nanos', {
    default: 120_000_000_000,
    doc: 'How long the server remembers a Nats-Msg-Id. It acks a second message with the same id, but does not store it. Empty means 2 min, or max_age if that is shorter.',
  }),
  field('max_consumers', 'Max consumers', 'count', {
    default: -1,
    unlimited: -1,
    doc: 'How many consumers the stream can have. A lower number does not delete existing consumers.',
  }),
  field('consumer_limits', 'Consumer limits', 'object', {
    since: '2.10.0',
    doc: 'Defaults and maximum values of inactive_threshold and max_ack_pending for the consumers of this stream.',
  }),
];
