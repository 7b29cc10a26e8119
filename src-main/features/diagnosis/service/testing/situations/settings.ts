import { until } from '#broker/testing/index.ts';
import { seconds, type Situation } from '../situation-context.ts';
import { large, later } from './values.ts';

/** Situations in which the settings of a consumer or of its stream prevent deliveries. */
export const SETTINGS: Record<string, Situation> = {
  'it is paused': { is: 'consumer.paused', severity: 'info', config: { pause_until: later(3_600_000) } },
  'it is paused, and nobody listens either': {
    is: 'consumer.paused',
    config: { pause_until: later(3_600_000), deliver_subject: 'to-X.deliver' },
  },
  'its filter has a slip': {
    is: 'consumer.matches-nothing',
    severity: 'warning',
    says: '.0.orders',
    config: { filter_subject: 'X.0.order' },
  },
  'its filter is outside the stream': {
    is: 'consumer.matches-nothing',
    severity: 'warning',
    says: 'can match',
    config: { filter_subject: 'elsewhere.>' },
  },
  'somebody purged what its filter matches': {
    is: 'stream.empty',
    config: { filter_subject: 'X.*.orders' },
    arrange: ({ manager, stream }) => manager.streams.purge(stream),
  },
  'the stream deletes faster than the client reads': {
    is: 'consumer.missed',
    severity: 'warning',
    of: { max_msgs: 5 },
    arrange: async (at) => {
      at.repeat(() => at.pull(1, (message) => message.ackAck()), 200);
      at.repeat(() => at.publish('more'), 5);
      await until('it goes past some', async () => (await at.info()).delivered.stream_seq > 40);
    },
  },
  'its filter wants what the stream renames': {
    is: 'consumer.matches-nothing',
    severity: 'warning',
    says: 'can match',
    of: { subject_transform: { src: '>', dest: 'v2.>' } },
    config: { filter_subject: 'X.*.orders' },
  },
  'its filter got wider after it had gone past messages': {
    is: 'consumer.passed-over',
    severity: 'warning',
    says: '9 messages',
    of: { retention: 'workqueue' },
    config: { filter_subject: 'X.9.orders' },
    arrange: async (at) => {
      await at.pull(1, (message) => message.ackAck());
      await at.manager.consumers.update(at.stream, 'c', { filter_subject: `${at.stream}.>` });
    },
  },
  'another tool took its filter away while a client waits': {
    is: 'consumer.unheard',
    severity: 'critical',
    config: { filter_subject: 'X.none', ack_policy: 'none' },
    arrange: async (at) => {
      const delivered = async () => (await at.info()).delivered.stream_seq;
      await at.manager.consumers.update(at.stream, 'c', { filter_subject: '', filter_subjects: [] });
      await at.ask({ batch: 1_000, expires: seconds(300) });
      await until('the client has the first messages', async () => (await delivered()) === 10);
      // Keep publishing until a message stays undelivered. One publish is not enough: the pull request above makes the
      // server look for messages once, and on a busy machine that can happen late enough to deliver the new message.
      await until('a message stays behind', async () => (await at.publish('new')).seq > (await delivered()));
    },
  },
  'another consumer of the work queue was faster': {
    is: 'consumer.taken-by-others',
    of: { retention: 'workqueue' },
    config: { filter_subject: 'X.later' },
    arrange: async (at) => {
      await at.addConsumer('fast', { filter_subject: 'X.*.orders' });
      await at.pull(10, (message) => message.ackAck(), 'fast');
    },
  },
  'a mirror of the work queue took them': {
    is: 'consumer.taken-by-others',
    says: '-copy',
    of: { retention: 'workqueue' },
    config: null,
    arrange: async (at) => {
      const name = `${at.stream}-copy`;
      await at.manager.streams.add({ name, mirror: { name: at.stream } });
      await until('it took them', async () => (await at.manager.streams.info(at.stream)).state.messages === 0);
      await at.addConsumer('c', {});
    },
  },
  'it begins in the future': {
    is: 'consumer.future-start',
    severity: 'warning',
    config: { deliver_policy: 'by_start_sequence', opt_start_seq: 1_000 },
  },
  'its start time is in the future': {
    is: 'consumer.future-time',
    config: { deliver_policy: 'by_start_time', opt_start_time: later(3_600_000) },
  },
  'it begins with new messages': { is: 'consumer.only-new', severity: 'info', config: { deliver_policy: 'new' } },
  'its rate is limited': {
    is: 'consumer.slowed',
    of: { storage: 'memory' },
    config: { deliver_subject: 'to-X.deliver', rate_limit_bps: 80_000 },
    arrange: async (at) => {
      for (let times = 0; times < 20; times += 1) await at.publish('more', large);
      await at.listen('to-X.deliver');
    },
  },
  'it repeats the pace of the publisher': {
    is: 'consumer.slowed',
    messages: 1,
    config: { replay_policy: 'original' },
    arrange: async (at) => {
      const { state } = await at.manager.streams.info(at.stream);
      await until('a pause', () => Date.now() > Date.parse(state.last_ts) + 6_000);
      await at.publish('late');
      await at.consume((message) => message.ack());
      await until('the first one', async () => (await at.info()).delivered.consumer_seq === 1);
    },
  },
  'it does not exist': {
    is: 'consumer.gone',
    severity: 'critical',
    arrange: ({ manager, stream }) => manager.consumers.delete(stream, 'c'),
  },
  'nobody used it for too long': {
    is: 'consumer.gone',
    config: { inactive_threshold: seconds(0.2) },
    arrange: (at) =>
      until('it is gone', () =>
        at.info().then(
          () => false,
          () => true,
        ),
      ),
  },
  'the origin of its stream does not exist': {
    is: 'stream.copy-stands-still',
    severity: 'critical',
    messages: 0,
    of: { mirror: { name: 'NOWHERE' } },
  },
};
