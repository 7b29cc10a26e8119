import { until } from '#broker/testing/index.ts';
import { seconds, type Situation } from '../situation-context.ts';
import { later } from './values.ts';

/** Situations that look suspicious but are healthy: no finding is worse than `info`. */
export const HEALTHY: Record<string, Situation> = {
  'a consumer that has received everything': {
    is: 'consumer.caught-up',
    arrange: (at) => at.pull(10, (message) => message.ackAck()),
  },
  'a client that waits at night': {
    is: 'consumer.caught-up',
    arrange: async (at) => {
      await at.consume((message) => message.ack());
      await until('it has all', async () => (await at.info()).ack_floor.stream_seq === 10);
    },
  },
  'a push client that waits at night': {
    is: 'consumer.caught-up',
    config: { deliver_subject: 'to-X.deliver', ack_policy: 'none' },
    arrange: async (at) => {
      await at.listen('to-X.deliver');
      await until('it has all', async () => (await at.info()).delivered.stream_seq === 10);
    },
  },
  'a push consumer whose client is off while there is nothing to do': {
    is: 'stream.empty',
    messages: 0,
    config: { deliver_subject: 'to-X.deliver' },
  },
  'a client with long work': {
    is: 'consumer.waits-for-acks',
    config: { ack_wait: seconds(3_600) },
    arrange: (at) => at.pull(5, () => undefined),
  },
  'a client that works on one message at a time': {
    is: 'consumer.full',
    config: { max_ack_pending: 1, ack_wait: seconds(60) },
    arrange: async (at) => {
      await at.consume((message) => (message.seq < 3 ? message.ack() : message.working()), { max_messages: 1 });
      await until('it works on the third', async () => (await at.info()).delivered.stream_seq === 3);
    },
  },
  'a paused consumer whose clients are off': { is: 'consumer.paused', config: { pause_until: later(3_600_000) } },
  'a consumer of subjects that the stream has changed': {
    is: 'consumer.caught-up',
    of: { subject_transform: { src: '>', dest: 'new.>' } },
    config: { filter_subject: 'new.>' },
    arrange: (at) => at.pull(10, (message) => message.ackAck()),
  },
  'an empty new stream': { is: 'stream.empty', messages: 0 },
  'a consumer for events that have not happened yet': {
    is: 'consumer.matches-nothing',
    config: { filter_subject: 'X.*.refunds' },
  },
  'a consumer whose messages have been purged since': {
    is: 'consumer.caught-up',
    config: { filter_subject: 'X.*.orders' },
    arrange: async (at) => {
      await at.pull(10, (message) => message.ackAck());
      await at.manager.streams.purge(at.stream);
      await at.publish('other');
    },
  },
  'the second consumer of a work queue': {
    is: 'consumer.matches-nothing',
    of: { retention: 'workqueue' },
    config: { filter_subject: 'X.*.refunds' },
    arrange: (at) => at.addConsumer('other', { filter_subject: 'X.*.orders' }),
  },
  'a client that fetches now and then': {
    is: 'consumer.nobody-pulls',
    messages: 30,
    arrange: (at) => at.pull(10, (message) => message.ackAck()),
  },
  'a mirror that has everything': {
    is: 'consumer.caught-up',
    messages: 0,
    of: { mirror: { name: 'ORIGIN' } },
    arrange: async (at) => {
      await until(
        'the message of the origin',
        async () => (await at.manager.streams.info(at.stream)).state.messages > 0,
      );
      await at.pull(1, (message) => message.ackAck());
    },
  },
  'a full stream that deletes its oldest messages': {
    is: 'publish.deletes-older',
    config: null,
    of: { max_msgs: 10, discard: 'old' },
    publish: {},
  },
  'a full stream in which the message replaces an old one': {
    is: 'publish.deletes-older',
    config: null,
    of: { max_msgs: 10, max_msgs_per_subject: 1, discard: 'new' },
    publish: { subject: 'X.1.orders' },
  },
  'a message with a new id and the right sequence': {
    is: 'publish.fine',
    config: null,
    arrange: (at) => at.publish('new', '', { msgID: 'one' }),
    publish: { headers: { 'Nats-Msg-Id': 'two', 'Nats-Expected-Last-Sequence': '11' } },
  },
};
