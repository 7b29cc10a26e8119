import { consumerStep } from './field.ts';

const field = consumerStep('delivery');

export const deliveryFields = [
  field('durable_name', 'Durable name', 'text', {
    editable: 'no',
    doc: 'A consumer with a durable name stays until somebody deletes it. Without this name it is ephemeral: the server deletes it when no client uses it.',
  }),
  field('name', 'Name', 'text', {
    since: '2.9.0',
    editable: 'no',
    doc: 'The name of the consumer, one token. If there is a durable name, both must be the same.',
  }),
  field('description', 'Description', 'text', {
    default: '',
    since: '2.4.0',
    doc: 'A note for people, at most 4,096 bytes.',
  }),
  field('filter_subject', 'Filter subject', 'subject', {
    default: '',
    doc: 'The consumer gets only messages on this subject. Empty means all messages.',
  }),
  field('filter_subjects', 'Filter subjects', 'subjects', {
    since: '2.10.0',
    doc: 'The consumer gets only messages on these subjects. They must not overlap. Do not use it together with filter_subject.',
  }),
  field('deliver_policy', 'Start with', 'choice', {
    default: 'all',
    editable: 'no',
    doc: 'The first message that the consumer delivers.',
    choices: [
      { value: 'all', doc: 'The first message in the stream.' },
      { value: 'last', doc: 'The last message in the stream.' },
      { value: 'new', doc: 'The next new message.' },
      { value: 'by_start_sequence', doc: 'The message with the sequence opt_start_seq, or the next one after it.' },
      { value: 'by_start_time', doc: 'The first message that was stored at or after opt_start_time.' },
      {
        value: 'last_per_subject',
        doc: 'The last message of each subject, then new messages. Needs a filter; use > for all subjects.',
      },
    ],
  }),
  field('opt_start_seq', 'Start sequence', 'sequence', {
    default: 0,
    editable: 'no',
    doc: 'The first sequence, for by_start_sequence.',
  }),
  field('opt_start_time', 'Start time', 'time', { editable: 'no', doc: 'The earliest time, for by_start_time.' }),
  field('replay_policy', 'Replay', 'choice', {
    default: 'instant',
    editable: 'no',
    doc: 'How fast the server delivers stored messages.',
    choices: [
      { value: 'instant', doc: 'As fast as the client takes them.' },
      { value: 'original', doc: 'With the same pauses as when they were published.' },
    ],
  }),
  field('headers_only', 'Headers only', 'switch', {
    since: '2.7.0',
    doc: 'Delivers only the headers. The header Nats-Msg-Size has the size of the body.',
  }),
  field('deliver_subject', 'Deliver subject', 'subject', {
    of: 'push',
    default: '',
    editable: {
      only: 'You can change it while no client subscribes to it. A pull consumer stays a pull consumer, and a push consumer a push consumer.',
    },
    doc: 'The server pushes messages to this subject. Empty means that clients pull.',
  }),
  field('deliver_group', 'Queue group', 'text', {
    of: 'push',
    default: '',
    since: '2.4.0',
    doc: 'The subscribers of this queue group share the messages.',
  }),
];
