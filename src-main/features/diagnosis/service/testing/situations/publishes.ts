import { headers as newHeaders } from '@nats-io/transport-node';
import type { Situation } from '../situation-context.ts';
import { as } from './roles.ts';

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
