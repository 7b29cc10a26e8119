import { JetStreamApiError, type ConsumerConfig, type JetStreamManager, type StreamConfig } from '@nats-io/jetstream';
import { createInbox, type Msg, type NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { readAckSubject } from '#basics/nats/ack-subject.ts';

const TIMEOUT = { timeout: 20_000 };

const some = (max: number) => fc.integer({ min: 1, max });
const token = fc.constantFrom('a', 'a', 'b');
const step = <const Does extends string, Fields>(does: Does, weight: number, fields: fc.Arbitrary<Fields>) => ({
  weight,
  arbitrary: fields.map((given) => ({ does, ...given })),
});
/** What a client does with each message that it holds, in turn. `null` keeps holding it. */
const answers = fc.array(fc.constantFrom('+ACK', '+ACK', '+ACK', '-NAK', '-NAK', '+TERM', null, null), {
  minLength: 1,
  maxLength: 5,
});

const History = fc.record({
  stream: fc.record({
    retention: fc.constantFrom('limits', 'limits', 'workqueue', 'interest'),
    storage: fc.constantFrom('file', 'memory'),
    num_replicas: fc.constantFrom(1, 1, 1, 3),
  }),
  consumer: fc.record({
    ack_policy: fc.constantFrom('explicit', 'explicit', 'explicit', 'all'),
    max_deliver: fc.constantFrom(-1, -1, 1, 2, 3),
    max_ack_pending: fc.constantFrom(1_000, 1_000, 4),
  }),
  filter: fc.constantFrom(null, null, 'a', '*'),
  steps: fc.array(
    fc.oneof(
      step('publish', 5, fc.record({ tokens: fc.array(token, { minLength: 2 }) })),
      step('pull', 8, fc.record({ batch: some(10), answers })),
      step('delete', 1, fc.record({ at: some(6) })),
      step('purge', 2, fc.oneof(fc.record({ keep: some(4) }), fc.record({ token }), fc.constant({}))),
      step('limit', 1, fc.record({ field: fc.constantFrom('max_msgs', 'max_msgs_per_subject'), most: some(5) })),
      step('filter', 1, fc.record({ token: fc.constantFrom('a', 'b', '*') })),
      step('lift-limits', 1, fc.constant({})),
      step('max-deliver', 2, fc.record({ most: fc.constantFrom(-1, 1, 2, 5) })),
    ),
    { minLength: 5, maxLength: 16 },
  ),
});
export type History = typeof History extends fc.Arbitrary<infer Value> ? Value : never;

/** A stream and a consumer that are edited and purged while a client holds messages and answers them out of order. */
export async function randomHistory(seed: number): Promise<History> {
  return (await fc.sample(History, { seed, numRuns: 1, plugins: [fc.unbiased()] }))[0] as History;
}

export const hasFilterEdit = ({ steps }: History): boolean => steps.some(({ does }) => does === 'filter');

/** What the clients have written down about one message. */
export interface MessageRecord {
  isWanted: boolean;
  deliveries: number;
  /** Whether a client has acked or terminated it. */
  isDone: boolean;
  /** Whether it has had as many deliveries as `max_deliver` allowed at some time. */
  hasReachedLimit: boolean;
}

interface Clients {
  connection: NatsConnection;
  manager: JetStreamManager;
}

/** Plays a history on the new stream `name` and its consumer `w`. Returns the records by sequence. */
export async function playHistory({ connection, manager }: Clients, name: string, history: History) {
  const { stream, consumer, filter } = history;
  await manager.streams.add({ name, subjects: [`${name}.*`], ...(stream as Partial<StreamConfig>) });
  await manager.consumers.add(name, {
    ...(consumer as Partial<ConsumerConfig>),
    ...(stream.retention === 'workqueue' && { ack_policy: 'explicit' }),
    ...(filter !== null && { filter_subject: `${name}.${filter}` }),
    durable_name: 'w',
    ack_wait: 3_600e9,
  });
  const records = new Map<number, MessageRecord>();
  const recordOf = ({ reply = '' }: Msg) => records.get(readAckSubject(reply)?.streamSeq ?? 0) as MessageRecord;
  const held: Msg[] = [];
  let maxDeliver: number = consumer.max_deliver;

  for (const next of history.steps) {
    if (next.does === 'publish')
      for (const to of next.tokens) {
        const { seq } = (await connection.request(`${name}.${to}`, `${records.size}`, TIMEOUT)).json<{ seq: number }>();
        records.set(seq, {
          isWanted: filter !== 'a' || to === 'a' || hasFilterEdit(history),
          deliveries: 0,
          isDone: false,
          hasReachedLimit: false,
        });
      }
    else if (next.does === 'pull') {
      const got = await pull(connection, name, next.batch);
      for (const message of got) recordOf(message).deliveries += 1;
      for (const [at, message] of [...held.splice(0), ...got].entries()) {
        const answer = next.answers[at % next.answers.length];
        if (answer) await connection.request(message.reply ?? '', answer, TIMEOUT);
        else held.push(message);
        recordOf(message).isDone ||= answer === '+ACK' || answer === '+TERM';
      }
    } else await change(manager, name, next);
    if (next.does === 'max-deliver') maxDeliver = next.most;
    for (const record of records.values()) record.hasReachedLimit ||= maxDeliver > 0 && record.deliveries >= maxDeliver;
  }
  return records;
}

type Change = Exclude<History['steps'][number], { does: 'publish' | 'pull' }>;

async function change({ streams, consumers }: JetStreamManager, name: string, next: Change): Promise<unknown> {
  switch (next.does) {
    case 'delete': {
      const { state } = await streams.info(name);
      return streams.deleteMessage(name, state.first_seq + next.at - 1, false).catch((error: unknown) => {
        // The stream may not have that message.
        if (!(error instanceof JetStreamApiError)) throw error;
      });
    }
    case 'purge':
      if ('keep' in next) return streams.purge(name, { keep: next.keep });
      return streams.purge(name, 'token' in next ? { filter: `${name}.${next.token}` } : undefined);
    case 'limit':
      return streams.update(name, { [next.field]: next.most });
    case 'lift-limits':
      return streams.update(name, { max_msgs: -1, max_msgs_per_subject: -1 });
    case 'filter':
      return consumers.update(name, 'w', { filter_subject: `${name}.${next.token}` });
    case 'max-deliver':
      return consumers.update(name, 'w', { max_deliver: next.most });
  }
}

/** Returns the messages of one request, which ends with a full batch or with the server's status message. */
async function pull(connection: NatsConnection, name: string, batch: number): Promise<Msg[]> {
  const reply = createInbox();
  const subscription = connection.subscribe(reply, { max: batch, ...TIMEOUT });
  connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.w`, JSON.stringify({ batch, expires: 100e6 }), { reply });
  const got: Msg[] = [];
  for await (const message of subscription) {
    if (!message.reply) break;
    got.push(message);
  }
  return got;
}
