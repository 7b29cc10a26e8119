import { consumerStep } from './field.ts';

const field = consumerStep('acks');

export const ackFields = [
  field('ack_policy', 'Acks', 'choice', {
    default: 'none',
    editable: 'no',
    doc: 'Which messages the client must ack.',
    choices: [
      { value: 'explicit', doc: 'The client acks each message.' },
      { value: 'all', doc: 'An ack counts for the message and for all earlier ones.' },
      { value: 'none', doc: 'No acks. The server delivers each message once.' },
      {
        value: 'flow_control',
        doc: 'Flow control acks the messages. For streams that copy other streams; push only.',
        since: '2.14.0',
      },
    ],
  }),
  field('ack_wait', 'Ack wait', 'nanos', {
    default: 30_000_000_000,
    doc: 'If no ack arrives within this time, the server redelivers the message. With a backoff, its first time counts instead.',
  }),
  field('max_deliver', 'Max deliveries', 'count', {
    default: -1,
    unlimited: -1,
    doc: 'How many times the server delivers a message at most. After that it sends an advisory, and the message stays in the stream.',
  }),
  field('backoff', 'Backoff', 'nanos-list', {
    since: '2.7.1',
    doc: 'How long the server waits for an ack of the first, second, third … delivery. The last time repeats. A nak causes a redelivery at once.',
  }),
  field('max_ack_pending', 'Max in flight', 'count', {
    default: 1_000,
    unlimited: -1,
    doc: 'How many messages can wait for an ack at the same time. With 1, messages stay in order even after a redelivery.',
  }),
  field('sample_freq', 'Ack samples', 'text', {
    default: '',
    doc: 'For what share of the acks the server reports how long they took, for example 50%.',
  }),
];
