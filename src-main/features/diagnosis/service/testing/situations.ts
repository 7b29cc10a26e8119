import { headers as newHeaders } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import { seconds, type Situation, type SituationContext } from './situation-context.ts';

const later = (ms: number): string => new Date(Date.now() + ms).toISOString();
const large = new Uint8Array(100_000);

/** Connects as one of the users in `ROLES`. */
const as = (at: SituationContext, user: string) => at.servers.connect({ user, pass: user });

/** Users and mappings for the situations that need them. */
export const ROLES = `
name: doctor
mappings:
  - subject: moved.from
    to: [{ subject: moved.nowhere }]
  - subject: moved.other
    to: [{ subject: taken.new }]
roles:
  - { name: no-deliver, subscribe: { deny: [deliver.>] } }
  - { name: no-inbox, subscribe: { deny: [_INBOX.>] } }
  - { name: no-pull, publish: { deny: [$JS.API.CONSUMER.MSG.NEXT.>] } }
  - { name: no-ack, publish: { deny: [$JS.ACK.>] } }
  - { name: no-publish, publish: { deny: [secret.>] } }
`;

/** Situations in which a consumer delivers nothing. */
export const CONSUMERS: Record<string, Situation> = {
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
  'no client pulls': { is: 'consumer.nobody-pulls', severity: 'critical' },
  'nobody listens to the deliver subject': {
    is: 'consumer.nobody-listens',
    severity: 'critical',
    config: { deliver_subject: 'to-X.deliver' },
  },
  'a client pulls from a push consumer': {
    is: 'consumer.wrong-kind',
    config: { deliver_subject: 'to-X.deliver' },
    arrange: (at) => at.ask({ batch: 1 }, 100),
  },
  'clients hold as many messages as they may': {
    is: 'consumer.full',
    severity: 'info',
    config: { max_ack_pending: 3, ack_wait: seconds(600) },
    arrange: (at) => at.pull(3, () => undefined),
  },
  'a push client holds as many messages as it may': {
    is: 'consumer.full',
    config: { max_ack_pending: 3, ack_wait: seconds(600), deliver_subject: 'to-X.deliver' },
    arrange: async (at) => {
      await at.listen('to-X.deliver');
      await until('three messages are out', async () => (await at.info()).num_ack_pending === 3);
    },
  },
  'clients hold all, and only the first ack is missing': {
    is: 'consumer.waits-for-acks',
    config: { ack_wait: seconds(600) },
    arrange: (at) => at.pull(10, (message) => (message.seq > 1 ? message.ackAck() : undefined)),
  },
  'a client has ended with messages, and ack_wait is not over': {
    is: 'consumer.waits-for-acks',
    severity: 'info',
    config: { ack_wait: seconds(600) },
    arrange: (at) => at.pull(10, () => undefined),
  },
  'a client asked for a long delay': {
    is: 'consumer.waits-for-acks',
    says: 'delay (nak)',
    arrange: (at) => at.pull(10, (message) => message.nak(3_600_000)),
  },
  'a client asked for a delay longer than ack_wait': {
    is: 'consumer.waits-for-acks',
    says: 'delay (nak)',
    config: { ack_wait: seconds(0.5) },
    arrange: async (at) => {
      await at.pull(10, (message) => message.nak(3_600_000));
      await at.ask({ batch: 5, expires: seconds(30) });
      const { delivered } = await at.info();
      await until('ack_wait is over', () => Date.now() > Date.parse(String(delivered.last_active)) + 1_000);
    },
  },
  'failed messages wait for the backoff': {
    is: 'consumer.backoff',
    severity: 'warning',
    config: { ack_wait: seconds(0.1), backoff: [seconds(0.1), seconds(600)], max_deliver: 5 },
    arrange: async (at) => {
      await at.pull(10, () => undefined);
      await at.pull(10, () => undefined);
    },
  },
  'one message fails again and again': {
    is: 'consumer.poison',
    severity: 'critical',
    config: { max_ack_pending: 1 },
    arrange: async (at) => {
      let deliveries = 0;
      await at.consume(
        (message) => {
          deliveries += 1;
          message.nak(20);
        },
        { max_messages: 1 },
      );
      await until('it fails again', () => deliveries > 5);
    },
  },
  'one message fails, and others pass': {
    is: 'consumer.poison',
    arrange: async (at) => {
      let failures = 0;
      await at.consume((message) => {
        if (message.seq > 1) return message.ack();
        failures += 1;
        return message.nak(20);
      });
      await until('it fails again', () => failures > 5);
    },
  },
  'it gave messages up': {
    is: 'consumer.gave-up',
    severity: 'warning',
    config: { ack_wait: seconds(0.1), max_deliver: 2 },
    arrange: async (at) => {
      for (let times = 0; times < 4; times += 1) await at.pull(10, () => undefined);
    },
  },
  'it gave one message up and has the acks of all later ones': {
    is: 'consumer.gave-up',
    config: { ack_wait: seconds(0.1), max_deliver: 2 },
    arrange: async (at) => {
      for (let times = 0; times < 4; times += 1)
        await at.pull(10, (message) => (message.seq > 1 ? message.ackAck() : undefined));
    },
  },
  'each message of a work queue had its only delivery': {
    is: 'consumer.gave-up',
    of: { retention: 'workqueue' },
    config: { ack_wait: seconds(0.1), max_deliver: 1 },
    arrange: async (at) => {
      await at.pull(10, () => undefined);
      await until('the server gives them up', async () => (await at.info()).num_ack_pending === 0);
    },
  },
  'its clients need longer than ack_wait': {
    is: 'consumer.late-acks',
    says: 'ack_wait',
    messages: 400,
    config: { ack_wait: seconds(0.1), max_ack_pending: 10 },
    arrange: async (at) => {
      await at.consume((message) => void setTimeout(() => message.ack(), 250), { max_messages: 10 });
      await until('it has worked for a while', async () => (await at.info()).delivered.consumer_seq > 30);
    },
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
  'the request takes only tiny messages': {
    is: 'consumer.pull-refused',
    says: 'max_bytes 10',
    arrange: (at) => at.ask({ batch: 1, max_bytes: 10 }, 100),
  },
  'the request is larger than the consumer allows': {
    is: 'consumer.pull-refused',
    says: 'max_batch',
    config: { max_batch: 5 },
    arrange: (at) => at.ask({ batch: 10 }, 100),
  },
  'each request ends at once': {
    is: 'consumer.pulls-expire',
    messages: 0,
    arrange: (at) => at.ask({ batch: 1, expires: seconds(0.001) }, 50),
  },
  'too many requests wait': {
    is: 'consumer.crowded',
    messages: 0,
    config: { max_waiting: 2 },
    arrange: async (at) => {
      for (let times = 0; times < 2; times += 1) await at.ask({ batch: 1, expires: seconds(60) });
    },
  },
  'another client is pinned': {
    is: 'consumer.pinned',
    config: { priority_policy: 'pinned_client', priority_groups: ['a'], priority_timeout: seconds(120) } as object,
    arrange: async (at) => {
      await at.ask({ batch: 1, group: 'a', expires: seconds(60) });
      await until('it is pinned', async () => (await at.info()).num_ack_pending === 1);
      await at.ask({ batch: 1, group: 'a', expires: seconds(60) });
    },
  },
  'the group waits for a threshold': {
    is: 'consumer.overflow',
    severity: 'info',
    config: { priority_policy: 'overflow', priority_groups: ['a'] } as object,
    arrange: (at) => at.ask({ batch: 1, group: 'a', min_pending: 1_000, expires: seconds(60) }),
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
  'its client does not answer flow control': {
    is: 'consumer.stalled',
    severity: 'critical',
    of: { storage: 'memory' },
    config: { deliver_subject: 'to-X.deliver', flow_control: true, idle_heartbeat: seconds(5) },
    arrange: async (at) => {
      for (let times = 0; times < 60; times += 1) await at.publish('more', large);
      await at.listen('to-X.deliver');
      await until('some are out', async () => (await at.info()).num_ack_pending > 10);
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
  'the client listens in another queue group': {
    is: 'consumer.other-group',
    severity: 'critical',
    onLab: true,
    config: { deliver_subject: 'to-X.deliver', deliver_group: 'workers' },
    arrange: (at) => at.listen('to-X.deliver', 'others'),
  },
  'another member of the queue group gets them': {
    is: 'consumer.shared',
    onLab: true,
    messages: 1,
    config: { deliver_subject: 'to-X.deliver', deliver_group: 'workers', ack_policy: 'none' },
    arrange: async (at) => {
      await at.listen('to-X.deliver', 'workers');
      await until('it is out', async () => (await at.info()).delivered.consumer_seq === 1);
      await at.listen('to-X.deliver', 'workers', await at.servers.connect());
    },
  },
  'its client may not subscribe to the deliver subject': {
    is: 'consumer.denied',
    onLab: true,
    config: { deliver_subject: 'deliver.denied' },
    arrange: async (at) => at.listen('deliver.denied', undefined, await as(at, 'no-deliver')),
  },
  'its client may not ask for messages': {
    is: 'consumer.denied',
    onLab: true,
    arrange: async (at) => at.ask({ batch: 1 }, 0, await as(at, 'no-pull')),
  },
  'its client may not receive answers': {
    is: 'consumer.no-inbox',
    onLab: true,
    arrange: async (at) => at.ask({ batch: 1 }, 0, await as(at, 'no-inbox')),
  },
  'its client may not ack': {
    is: 'consumer.denied',
    severity: 'critical',
    onLab: true,
    config: { max_ack_pending: 3, ack_wait: seconds(600) },
    arrange: async (at) => {
      const connection = await as(at, 'no-ack');
      await at.pull(3, (message) => message.ack(), 'c', connection);
      await connection.flush().catch(() => undefined);
    },
  },
  'its client read too slowly': {
    is: 'consumer.cut',
    severity: 'critical',
    onLab: true,
    of: { storage: 'memory' },
    config: { deliver_subject: 'to-X.deliver' },
    arrange: async (at) => {
      for (let times = 0; times < 40; times += 1) await at.publish('more', new Uint8Array(1_000_000));
      await at.listenDeaf('to-X.deliver');
      await until('the server ends it', async () => {
        const { num_ack_pending: held, push_bound: isBound } = await at.info();
        return held > 0 && isBound !== true;
      });
    },
  },
  'its client pulled more than it read': {
    is: 'consumer.cut',
    onLab: true,
    of: { storage: 'memory' },
    arrange: async (at) => {
      for (let times = 0; times < 40; times += 1) await at.publish('more', new Uint8Array(1_000_000));
      await at.listenDeaf(`_INBOX.${at.stream}`, '{"batch":50,"expires":60000000000}');
      // Poll the diagnosis, because nothing else shows when the server has closed the connection.
      await until('the server ends it', async () => {
        const { findings } = await at.servers.ask({ stream: at.stream, consumer: 'c' });
        return findings[0]?.code === 'consumer.cut';
      });
    },
  },
};

/** Situations in which a published message is not stored. */
export const PUBLISHES: Record<string, Situation> = {
  'no stream takes the subject': {
    is: 'publish.no-stream',
    severity: 'critical',
    config: null,
    publish: { subject: 'nobody.takes.this' },
  },
  'the subject has a slip': {
    is: 'publish.no-stream',
    says: 'takes',
    config: null,
    of: { subjects: ['deliveries.>'] },
    messages: 0,
    publish: { subject: 'delivereis.new' },
  },
  'another stream takes it': {
    is: 'publish.other-stream',
    config: null,
    publish: { headers: { 'Nats-Expected-Stream': 'OTHER' } },
  },
  'its id was used before': {
    is: 'publish.duplicate',
    config: null,
    arrange: (at) => at.publish('new', '', { msgID: 'one' }),
    publish: { headers: { 'Nats-Msg-Id': 'one' } },
  },
  'somebody published since': {
    is: 'publish.wrong-last',
    config: null,
    publish: { headers: { 'Nats-Expected-Last-Sequence': '9' } },
  },
  'the last message has another id': {
    is: 'publish.wrong-last',
    config: null,
    publish: { headers: { 'Nats-Expected-Last-Msg-Id': 'x' } },
  },
  'the stream has its most messages': {
    is: 'publish.full',
    severity: 'critical',
    says: '10 messages',
    config: null,
    of: { max_msgs: 10, discard: 'new' },
    publish: {},
  },
  'the stream has its most bytes': {
    is: 'publish.full',
    says: 'kB',
    config: null,
    of: { max_bytes: 1_500, discard: 'new' },
    publish: { size: 1_400 },
  },
  'the subject has its most messages': {
    is: 'publish.full',
    says: 'each subject',
    config: null,
    of: { max_msgs_per_subject: 1, discard: 'new', discard_new_per_subject: true },
    publish: { subject: 'X.1.orders' },
  },
  'it is too large for the stream': {
    is: 'publish.too-large',
    config: null,
    of: { max_msg_size: 1_000 },
    publish: { size: 2_000 },
  },
  'it is too large for the server': { is: 'publish.over-max-payload', config: null, publish: { size: 2_000_000 } },
  'the stream is sealed': {
    is: 'publish.sealed',
    config: null,
    arrange: ({ manager, stream }) => manager.streams.update(stream, { sealed: true } as object),
    publish: {},
  },
  'no consumer wants it': {
    is: 'publish.no-interest',
    of: { retention: 'interest' },
    messages: 0,
    config: { filter_subject: 'X.other' },
    publish: {},
  },
  'the stream sends no acks': { is: 'publish.no-ack', config: null, messages: 0, of: { no_ack: true }, publish: {} },
  'the stream allows no TTL': {
    is: 'publish.header-refused',
    config: null,
    publish: { headers: { 'Nats-TTL': '1m' } },
  },
  'the stream allows no rollup': {
    is: 'publish.header-refused',
    config: null,
    publish: { headers: { 'Nats-Rollup': 'sub' } },
  },
  'the stream stores it under another subject': {
    is: 'publish.transformed',
    messages: 0,
    config: null,
    of: { subject_transform: { src: '>', dest: 'kept.>' } },
    publish: {},
  },
  'the name belongs to a mirror': {
    is: 'publish.mirror',
    onLab: true,
    messages: 0,
    config: null,
    of: { mirror: { name: 'ORIGIN' } },
    publish: { subject: 'X' },
  },
  'the account moves the subject to nowhere': {
    is: 'publish.mapped',
    onLab: true,
    config: null,
    publish: { subject: 'moved.from' },
  },
  'the account moves the subject to another one': {
    is: 'publish.mapped',
    onLab: true,
    messages: 0,
    config: null,
    of: { subjects: ['taken.>', 'moved.other'] },
    publish: { subject: 'moved.other' },
  },
  'the publisher has no permission': {
    is: 'publish.denied',
    onLab: true,
    messages: 0,
    config: null,
    of: { subjects: ['secret.>'] },
    arrange: async (at) => {
      const connection = await as(at, 'no-publish');
      connection.publish('secret.new', '', { headers: newHeaders() });
      await connection.flush().catch(() => undefined);
    },
    publish: { subject: 'secret.new' },
  },
};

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
