import { setTimeout as delay } from 'node:timers/promises';
import {
  jetstream,
  JetStreamApiError,
  jetstreamManager,
  type ConsumerConfig,
  type JetStreamManager,
  type StreamConfig,
} from '@nats-io/jetstream';
import { createInbox, headers, type Msg, type NatsConnection } from '@nats-io/transport-node';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { until } from '#broker/testing/index.ts';
import { headerOf, type RandomConsumer, type Step, type WithHeader } from './random-consumer.ts';

const EXPIRY_MS = 1_300;
const TIMEOUT = { timeout: 20_000 };

/**
 * The mappings and users of the account. With X as the name of a stream, messages published on `in.X.a` are mapped to
 * `X.a`, and those published on `X.lost` are mapped away from the stream.
 */
export const ACCOUNT = `
name: random
mappings:
  - { subject: 'in.*.a', to: [{ subject: '{{wildcard(1)}}.a' }] }
  - { subject: 'in.*.b', to: [{ subject: '{{wildcard(1)}}.b' }] }
  - { subject: 'in.*.c', to: [{ subject: '{{wildcard(1)}}.c' }] }
  - { subject: '*.lost', to: [{ subject: 'nowhere.{{wildcard(1)}}' }] }
roles:
  - { name: no-inbox, subscribe: { deny: [_INBOX.>] } }
  - { name: no-pull, publish: { deny: [$JS.API.CONSUMER.MSG.NEXT.>] } }
  - { name: no-ack, publish: { deny: [$JS.ACK.>] } }
`;
export type Users = Readonly<Record<(Step & { does: 'forbidden' })['user'], NatsConnection>>;

/** What the clients of a situation have recorded, for a comparison with the diagnosis. */
export interface ClientRecords {
  /** The stream sequence of each delivery that a client received. */
  deliveries: number[];
  lastSeqAtCreation: number;
}

/**
 * Creates the stream `name` and its consumer from a random test case, and replays the case's history on them. Returns a
 * function that stops the clients that still wait.
 */
export async function playRandom(
  connection: NatsConnection,
  users: Users,
  { name, of, records }: { name: string; of: RandomConsumer; records?: ClientRecords },
): Promise<() => Promise<void>> {
  const manager = await jetstreamManager(connection, { ...TIMEOUT, checkAPI: false });
  const own = <T>(config: T): T => JSON.parse(JSON.stringify(config).replaceAll('X.', `${name}.`)) as T;
  const origin = originOf(name, of);
  const stream = own(of.stream) as StreamConfig;
  const allow = { allow_msg_ttl: of.stream.allow_msg_ttl === true };
  if (origin !== name) await manager.streams.add({ name: origin, subjects: [`${name}.*`], ...allow });
  await manager.streams.add({
    ...stream,
    name,
    ...(of.copies === 'nothing' && { subjects: [`${name}.*`] }),
    ...(of.copies === 'mirror' && { mirror: { name: origin } }),
    ...(of.copies === 'source' && { sources: [{ name: origin }] }),
    ...(of.copies === 'part' && { sources: [{ name: origin, filter_subject: `${name}.a` }] }),
    ...(of.copies === 'renamed' && { sources: [{ name: origin, subject_transforms: [renaming(name)] }] }),
  });
  const at = { ...playContextOf(connection, manager, { name, of }), records };
  const waiting: (() => void)[] = [];
  for (let i = 0; i < of.before; i += 1) await publish(at, 'abc'[i % 3] ?? 'a');
  await copied(at);
  const moment = (ms: number): string => new Date(Date.now() + ms).toISOString();
  await manager.consumers.add(name, {
    ...(own(of.consumer) as ConsumerConfig),
    durable_name: 'c',
    ...(of.pauseMs !== undefined && { pause_until: moment(of.pauseMs) }),
    ...(of.startAfterMs !== undefined && { opt_start_time: moment(of.startAfterMs) }),
  });
  if (records) records.lastSeqAtCreation = (await manager.streams.info(name)).state.last_seq;
  for (const step of of.steps) {
    if (step.does === 'wait-in-line') waiting.push(await waitInLine(at, of));
    else if (step.does === 'forbidden') await deliver({ ...at, connection: users[step.user] }, of, LEAVES);
    else await take(at, of, step);
  }
  await copied(at);
  // Wait for messages to expire now, so that none expires between the diagnosis and the client's pull.
  if ((of.stream.max_age ?? 0) > 0) await delay(EXPIRY_MS);
  await Promise.all(at.short.map((seq) => until('its TTL is over', () => isGone(at, seq))));
  await connection.flush();
  return async () => {
    for (const end of waiting) end();
    await connection.flush();
  };
}

const LEAVES = { does: 'pull', count: 2, client: 'ack' } as const;
const renaming = (name: string) => ({ src: `${name}.*`, dest: `${name}.new.{{wildcard(1)}}` });

interface PlayContext {
  connection: NatsConnection;
  manager: JetStreamManager;
  name: string;
  origin: string;
  /** The subject filter with which the stream copies its origin; empty if it copies all messages. */
  part: string;
  /** Put before each published subject: `in.` if a subject mapping leads to the stream, or else empty. */
  prefix: string;
  /** The sequences of the messages that were published with a short TTL. */
  short: number[];
  records?: ClientRecords | undefined;
}

function playContextOf(
  connection: NatsConnection,
  manager: JetStreamManager,
  { name, of }: { name: string; of: RandomConsumer },
): PlayContext {
  const part = of.copies === 'part' ? `${name}.a` : '';
  const prefix = of.isMapped === true ? 'in.' : '';
  return { connection, manager, name, origin: originOf(name, of), part, prefix, short: [] };
}

const isGone = ({ manager, name }: PlayContext, seq: number): Promise<boolean> =>
  manager.streams.getMessage(name, { seq }).then(
    (message) => message === null,
    () => true,
  );

/** Publishes one new message on each subject. Returns whether the stream has stored all that were meant for it. */
export async function publishNext(
  connection: NatsConnection,
  name: string,
  consumer: RandomConsumer,
): Promise<boolean> {
  const manager = await jetstreamManager(connection, { ...TIMEOUT, checkAPI: false });
  const at = playContextOf(connection, manager, { name, of: consumer });
  const isStored = await Promise.all(['a', 'b', 'c'].map((to) => publish(at, to)));
  await publish(at, 'lost');
  await copied(at);
  return isStored.every(Boolean);
}

const originOf = (name: string, { copies }: RandomConsumer): string => (copies === 'nothing' ? name : `${name}-origin`);

type Plain = Exclude<Step, { does: 'wait-in-line' | 'forbidden' }>;

async function take(at: PlayContext, consumer: RandomConsumer, step: Plain): Promise<unknown> {
  const { manager, name } = at;
  switch (step.does) {
    case 'publish':
      for (let i = 0; i < step.count; i += 1) await publish(at, step.to, step.header);
      return copied(at);
    case 'pull':
      return deliver(at, consumer, step);
    case 'delete': {
      const { state } = await manager.streams.info(name);
      const seq = state.first_seq + step.at;
      return seq > state.last_seq ? undefined : manager.streams.deleteMessage(name, seq).catch(() => undefined);
    }
    case 'purge':
      return manager.streams.purge(name, step.only === null ? undefined : { filter: `${name}.${step.only}` });
    case 'wait':
      return delay(step.ms);
    case 'filter': {
      const filters = step.filters.map((filter) => filter.replace('X.', `${name}.`));
      const [first = ''] = filters;
      const isSingle = filters.length < 2;
      const change = isSingle
        ? { filter_subject: first, filter_subjects: [] }
        : { filter_subject: '', filter_subjects: filters };
      return manager.consumers.update(name, 'c', change).catch(unlessRefused);
    }
    case 'reset':
      return manager.consumers.reset(name, 'c', step.to).catch(unlessRefused);
    case 'tune':
      return manager.consumers.update(name, 'c', step.change).catch(unlessRefused);
    case 'pause':
      return manager.consumers.pause(name, 'c', new Date(step.ms === 0 ? 0 : Date.now() + step.ms));
    case 'step-down': {
      const { cluster } = await manager.consumers.info(name, 'c');
      if ((cluster?.replicas ?? []).length === 0) return undefined;
      await at.connection.request(`$JS.API.CONSUMER.LEADER.STEPDOWN.${name}.c`, '', TIMEOUT);
      // Use a short timeout, because a request during the election gets no response.
      const quick = await jetstreamManager(at.connection, { timeout: 500, checkAPI: false });
      return until(
        'the consumer has a leader again',
        async () => (await quick.consumers.info(name, 'c').catch(() => null))?.cluster?.leader,
      );
    }
  }
}

/** Ignores a refusal by the server, because some consumers cannot be changed. */
const unlessRefused = (error: Error) => {
  if (!(error instanceof JetStreamApiError)) throw error;
};

/**
 * Publishes a message, and returns whether it was stored. A full stream refuses it, and a subject that a mapping
 * redirects reaches no stream.
 */
const publish = (
  { connection, name, prefix, short }: PlayContext,
  to: string,
  header?: WithHeader,
): Promise<boolean> => {
  const set = headers();
  if (header !== undefined) set.set(...headerOf(header));
  return jetstream(connection, TIMEOUT)
    .publish(`${to === 'lost' ? '' : prefix}${name}.${to}`, 'hello', header === undefined ? {} : { headers: set })
    .then(
      ({ seq }) => {
        if (header === 'short') short.push(seq);
        return true;
      },
      (error: Error) => {
        if (to !== 'lost' && !error.message.includes('exceeded')) throw error;
        return false;
      },
    );
};

async function copied({ manager, name, origin, part }: PlayContext): Promise<void> {
  if (origin === name) return;
  const { state } = await manager.streams.info(origin, { subjects_filter: part });
  const wanted = part === '' ? state.last_seq : (state.subjects?.[part] ?? 0);
  await until(`${name} has the messages of ${origin}`, async () => {
    const { state: own } = await manager.streams.info(name);
    return own.last_seq >= wanted;
  });
}

/** Starts a client with a long pull request, which gets nothing because another client is pinned. */
async function waitInLine({ connection, name }: PlayContext, { consumer }: RandomConsumer): Promise<() => void> {
  const inbox = createInbox();
  const subscription = connection.subscribe(inbox, { callback: () => undefined });
  const request = { batch: 1, expires: 60e9, group: consumer.priority_groups?.[0] };
  connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.c`, JSON.stringify(request), { reply: inbox });
  await connection.flush();
  return () => subscription.unsubscribe();
}

const LISTEN_MS = 150;

/** Runs a client that receives some messages, handles each one, and disconnects. */
async function deliver(
  { connection, name, records }: PlayContext,
  consumer: RandomConsumer,
  step: Step & { does: 'pull' },
): Promise<void> {
  const { deliver_subject: subject, priority_groups: groups, max_batch: most = Infinity } = consumer.consumer;
  const inbox = subject?.replace('X.', `${name}.`) ?? createInbox();
  const got: Msg[] = [];
  const subscription = connection.subscribe(inbox, {
    callback: (error, message) => {
      const delivery = error === null ? readAckSubject(message.reply) : null;
      if (!delivery) return;
      records?.deliveries.push(delivery.streamSeq);
      if (got.length < step.count) got.push(message);
    },
  });
  if (subject === undefined) {
    const request = {
      batch: Math.min(step.count, most),
      expires: LISTEN_MS * 1e6,
      ...(groups && { group: groups[0] }),
    };
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.c`, JSON.stringify(request), { reply: inbox });
  }
  await delay(LISTEN_MS + 50);
  subscription.unsubscribe();
  await Promise.all(got.map((message) => answer(connection, message, step.client)));
  await connection.flush();
}

const ANSWERS = {
  ack: '+ACK',
  nak: '-NAK',
  term: '+TERM',
  working: '+WPI',
  leave: null,
};

/**
 * Sends the ack or nak for a message, and waits until the server confirms it. A timeout is ignored, because no
 * confirmation comes if acks are denied or not needed.
 */
async function answer(connection: NatsConnection, message: Msg, how: (Step & { does: 'pull' })['client']) {
  const isSoon = (readAckSubject(message.reply)?.streamSeq ?? 0) % 2 === 0;
  const text = how === 'delay' ? `-NAK {"delay": ${isSoon ? 1.5e9 : 600e9}}` : ANSWERS[how];
  if (text !== null) await connection.request(message.reply ?? '', text, { timeout: 1_000 }).catch(() => undefined);
}
