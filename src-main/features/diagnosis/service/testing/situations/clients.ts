import { until } from '#broker/testing/index.ts';
import { seconds, type Situation } from '../situation-context.ts';
import { as } from './roles.ts';
import { large } from './values.ts';

/** Situations in which the clients of a consumer are missing, refused or too slow. */
export const CLIENTS: Record<string, Situation> = {
  'no client pulls': { is: 'consumer.nobody-pulls', severity: 'warning' },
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
