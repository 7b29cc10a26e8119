import { jetstreamManager, RetentionPolicy } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { beforeAll, expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { ackRemark } from '../../model/ack-remark.ts';
import { EMPTY_DRAFT, NO_OPTIONS } from '../../model/empty-draft.ts';
import type { PublishDraft } from '../../model/publish-draft.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));
const app = forAllTests(() => lab.connect());

beforeAll(async () => {
  const manager = await jetstreamManager(app);
  await manager.streams.add({
    name: 'PUB',
    subjects: ['pub.>'],
    num_replicas: 3,
    allow_msg_ttl: true,
    allow_atomic: true,
    retention: RetentionPolicy.Limits,
  });
});

type Change = Omit<Partial<PublishDraft>, 'options'> & { options?: Partial<PublishDraft['options']> };
const draft = ({ options, ...change }: Change = {}): PublishDraft => ({
  ...EMPTY_DRAFT,
  subject: 'pub.a',
  body: 'x',
  ...change,
  options: { ...NO_OPTIONS, ...options },
});
const send = (change?: Change) => lab.call('publish.send', draft(change));
const stored = async (seq: number) => (await jetstreamManager(app)).streams.getMessage('PUB', { seq });

test('says what the ack leaves out: a longer TTL, and a message that nobody wants', async () => {
  const { streams } = await jetstreamManager(app);
  await streams.add({ name: 'MARKED', subjects: ['marked'], subject_delete_marker_ttl: 5e9 });
  await streams.add({ name: 'UNWANTED', subjects: ['unwanted'], retention: RetentionPolicy.Interest });

  const kept = await send({ subject: 'marked', options: { ttl: '1s' } });
  const gone = await send({ subject: 'unwanted' });

  expect(kept).toMatchObject({ at: 'acked', ack: { ttl: '5' } });
  expect(gone).toMatchObject({ at: 'acked', ack: { isGone: true } });
  expect(kept.at === 'acked' && ackRemark(kept.ack)).toContain('keeps it for 5s');
});

test('does not send an expected id that would end a stream with several replicas', async () => {
  const refused = send({ options: { expectedLastMessageId: 'other' } });

  await expect(refused).rejects.toMatchObject({ code: 'invalid-config' });
  expect(await send()).toMatchObject({ at: 'acked' });
});

test('publishes a message as written, and its ack names stream, sequence and node', async () => {
  const groups = lab.topic('raft.groups', null);
  const leader = await until(
    'the leader is known',
    () => groups.value?.find((item) => item.id === 'stream/PUB')?.leader,
  );
  const result = await send({
    subject: 'pub.{{n 7}}',
    body: '{"id":"{{hex 4}}"}',
    headers: [
      ['X-A', '1'],
      ['X-A', '2'],
      ['x-a', '3'],
    ],
    options: { ttl: '2h' },
  });

  if (result.at !== 'acked') throw new Error(JSON.stringify(result));
  expect(result.ack).toMatchObject({ stream: 'PUB', duplicate: false, node: leader, value: null });
  const message = await stored(result.ack.seq);
  expect(message?.subject).toBe('pub.7');
  expect(message?.string()).toMatch(/^\{"id":"[0-9a-f]{4}"\}$/);
  expect([message?.header.values('X-A'), message?.header.values('x-a'), message?.header.get('Nats-TTL')]).toEqual([
    ['1', '2'],
    ['3'],
    '2h',
  ]);
});

test('publishes base64 as bytes', async () => {
  const result = await send({ encoding: 'base64', body: 'AP+AAQ==' });

  if (result.at !== 'acked') throw new Error(JSON.stringify(result));
  expect([...((await stored(result.ack.seq))?.data ?? [])]).toEqual([0, 255, 128, 1]);
});

test('reports a duplicate message id, and refuses a message whose expectation is wrong', async () => {
  await send({ options: { messageId: 'same' } });
  const again = await send({ options: { messageId: 'same' } });
  const wrong = await send({ options: { expectedLastSequence: 1 } });
  const wrongSubject = await send({ subject: 'pub.fresh', options: { expectedLastSubjectSequence: 9 } });
  const fresh = await send({ subject: 'pub.fresh', options: { expectedLastSubjectSequence: 0 } });
  const otherStream = await send({ options: { expectedStream: 'OTHER' } });

  expect(again).toMatchObject({ at: 'acked', ack: { duplicate: true } });
  expect(wrong).toMatchObject({ at: 'refused', error: { code: 'server-refused', details: { serverCode: 10071 } } });
  expect(wrongSubject).toMatchObject({ at: 'refused' });
  expect(fresh).toMatchObject({ at: 'acked' });
  expect(otherStream).toMatchObject({ at: 'refused', error: { details: { serverCode: 10060 } } });
});

test('reports a message without a stream as refused, and one without an answer as indeterminate', async () => {
  app.subscribe('mute.a');
  app.subscribe('echo.a', { callback: (_, message) => void message.respond(`re:${message.string()}`) });
  // The subscriptions may be on another node, and the publisher's node learns of them a little later. It learns of them
  // in order, so once `echo.a` replies, it knows `mute.a` too.
  await until('they are known there', async () => (await send({ subject: 'echo.a', how: 'request' })).at === 'replied');

  expect(await send({ subject: 'nostream.a' })).toMatchObject({ at: 'refused', error: { code: 'no-stream-listens' } });
  expect(await send({ subject: 'nobody.a', how: 'request' })).toMatchObject({ error: { code: 'no-responders' } });
  expect(await send({ subject: 'mute.a', timeoutMs: 200 })).toMatchObject({ at: 'indeterminate' });
  expect(await send({ subject: 'echo.a' })).toMatchObject({ at: 'indeterminate' });
  expect(await send({ subject: 'echo.a', how: 'request', body: 'hi' })).toMatchObject({
    at: 'replied',
    payload: Buffer.from('re:hi').toString('base64'),
  });
  expect(await send({ subject: 'mute.a', how: 'core' })).toMatchObject({ at: 'sent' });
});

test('refuses a wildcard subject and an invalid TTL before it sends anything', async () => {
  await expect(send({ subject: 'pub.*' })).rejects.toMatchObject({
    code: 'invalid-config',
    details: { field: 'subject' },
  });
  await expect(send({ options: { ttl: '0' } })).rejects.toMatchObject({ details: { field: 'options.ttl' } });
});

test.each([
  ['jetstream', null],
  ['jetstream', 2_000],
  ['core', 5_000],
] as const)('publishes 1,500 messages over %s at rate %s, and each is stored and counted once', async (how, rate) => {
  const before = (await (await jetstreamManager(app)).streams.info('PUB')).state.messages;
  const run = lab.topic('publish.run', null);
  await lab.call('publish.start', { draft: draft({ how, subject: 'pub.many.{{cycle a b}}' }), count: 1_500, rate });
  await expect(lab.call('publish.start', { draft: draft(), count: 1, rate: null })).rejects.toMatchObject({
    code: 'publish-running',
  });

  const ended = await until('the run ends', () => (run.value.at === 'ended' ? run.value : null), {
    lastSeen: () => run.value,
  });

  expect(ended).toMatchObject({ sent: 1_500, acked: 1_500, refused: 0, indeterminate: 0, inFlight: 0, errors: [] });
  const manager = await jetstreamManager(app);
  await until('all are stored', async () => (await manager.streams.info('PUB')).state.messages === before + 1_500);
});

test('a run of large generated messages does not block the host', async () => {
  // Measures processor time between two turns of the event loop, which other work on the machine does not increase.
  let [last, longestMs] = [process.cpuUsage(), 0];
  const timer = setInterval(() => {
    longestMs = Math.max(longestMs, process.cpuUsage(last).user / 1_000);
    last = process.cpuUsage();
  }, 1);
  const run = lab.topic('publish.run', null);
  const large = draft({ how: 'core', subject: 'large', body: '{{bytes 900000}}' });
  await lab.call('publish.start', { draft: large, count: 20, rate: null });
  await until('the run ends', () => run.value.at === 'ended' && run.value.acked === 20, { lastSeen: () => run.value });
  clearInterval(timer);

  expect(longestMs).toBeLessThan(400);
});

test('stops a run on request, and counts refused messages by reason', async () => {
  const run = lab.topic('publish.run', null);
  await lab.call('publish.start', { draft: draft({ subject: 'nostream.{{n}}' }), count: null, rate: 500 });
  await until('some are refused', () => run.value.at === 'running' && run.value.refused > 5);
  await lab.call('publish.stop', null);
  const ended = await until('the run ends', () => (run.value.at === 'ended' ? run.value : null));

  expect(ended.sent).toBe(ended.refused);
  expect(ended.errors.reduce((sum, error) => sum + error.count, 0)).toBe(ended.refused);
});

test('neither a run nor a batch takes the answer of a service for an ack', async () => {
  const ack = JSON.stringify({ stream: 'PUB', seq: 1 });
  const gateway = app.subscribe('gateway', { callback: (_, asked) => void asked.respond(ack) });
  await app.flush();
  const message = draft({ subject: 'gateway' });
  const run = lab.topic('publish.run', null);
  // Without interest on every node, the first messages would find no responders.
  await until('it answers', async () => (await lab.call('publish.send', message)).at === 'indeterminate');

  await lab.call('publish.start', { draft: message, count: 300, rate: null });
  await until('the run ends', () => run.value.at === 'ended' && run.value.plan.draft.subject === 'gateway');

  expect(run.value).toMatchObject({ sent: 300, acked: 0, indeterminate: 300 });
  expect(await lab.call('publish.batch', { messages: [message, message] })).toMatchObject({
    reason: expect.stringContaining('Probably a service'),
  });
  gateway.unsubscribe();
});

test('a run counts the errors of a service as refused', async () => {
  const error = headers();
  error.set('Nats-Service-Error', 'down');
  const service = app.subscribe('failing', { callback: (_, asked) => void asked.respond('', { headers: error }) });
  const request = draft({ subject: 'failing', how: 'request' });
  const run = lab.topic('publish.run', null);
  await until('it answers', async () => (await lab.call('publish.send', request)).at === 'replied');

  await lab.call('publish.start', { draft: request, count: 3, rate: null });
  await until('the run ends', () => run.value.at === 'ended' && run.value.plan.draft.subject === 'failing');

  expect(run.value).toMatchObject({ acked: 0, refused: 3, errors: [{ text: expect.stringContaining('down') }] });
  service.unsubscribe();
});

/** Publishes a draft several times, and returns the status at the end. */
async function repeat(change: Change, count: number) {
  const run = lab.topic('publish.run', null);
  await lab.call('publish.start', { draft: draft(change), count, rate: null });
  await until('the run ends', () => run.value.at === 'ended' && run.value.plan.draft.subject === change.subject);
  return run.value;
}

test('a run of requests counts neither the ack of a stream nor a status as an answer', async () => {
  await (await jetstreamManager(app)).streams.add({ name: 'ASKED', subjects: ['asked.*'], allow_direct: true });
  const late = app.subscribe('asked.late', { callback: (_, asked) => void setTimeout(() => asked.respond('ok'), 300) });
  const missing = { subject: '$JS.API.DIRECT.GET.ASKED', how: 'request', body: '{"seq":999}' } as const;
  await until('the stream answers', async () => (await send(missing)).at === 'replied');
  await until('the service answers', async () => {
    const result = await lab.call('publish.send', {
      ...draft({ subject: 'asked.late', how: 'request' }),
      moreRepliesMs: 1_000,
    });
    return result.at === 'replied' && result.others === 1;
  });

  expect(await repeat({ subject: 'asked.nobody', how: 'request', timeoutMs: 1_000 }, 3)).toMatchObject({
    acked: 0,
    indeterminate: 3,
    errors: [{ text: expect.stringContaining('the ack of the stream ASKED') }],
  });
  expect(await repeat({ subject: 'asked.late', how: 'request' }, 3)).toMatchObject({ acked: 3, errors: [] });
  expect(await repeat(missing, 3)).toMatchObject({
    acked: 0,
    refused: 3,
    errors: [{ text: 'The answer has the status 404 Message Not Found.' }],
  });
  expect(await repeat({ subject: 'nobody.b', how: 'request' }, 3)).toMatchObject({ acked: 0, refused: 3 });
  late.unsubscribe();
});

test('a run checks the ack of each subject, also after a real ack of the same stream', async () => {
  const relay = app.subscribe('relay', { callback: (_, asked) => void asked.respond('{"stream":"PUB","seq":1}') });
  await until('it answers', async () => (await send({ subject: 'relay' })).at === 'indeterminate');
  const run = lab.topic('publish.run', null);

  await lab.call('publish.start', { draft: draft({ subject: '{{cycle pub.a relay}}' }), count: 6, rate: 20 });
  await until('the run ends', () => run.value.at === 'ended' && run.value.plan.count === 6);

  expect(run.value).toMatchObject({ acked: 3, indeterminate: 3 });
  relay.unsubscribe();
});

test('an atomic batch is stored whole, or not at all', async () => {
  const manager = await jetstreamManager(app);
  const messages = [1, 2, 3].map((i) => draft({ subject: `pub.batch.${i}` }));
  const done = await lab.call('publish.batch', { messages });
  const before = (await manager.streams.info('PUB')).state.last_seq;
  const refused = await lab.call('publish.batch', {
    messages: [...messages, draft({ subject: 'pub.batch.1', options: { expectedLastSubjectSequence: 1 } })],
  });

  expect(done).toMatchObject({ at: 'acked', ack: { stream: 'PUB', batchCount: 3 } });
  expect(refused.at).toBe('refused');
  expect((await manager.streams.info('PUB')).state.last_seq).toBe(before);
});

test('templates and history are kept without secrets', async () => {
  const saved = lab.topic('publish.saved', null);
  await lab.call('publish.saveTemplate', {
    name: 'paid',
    draft: draft({
      headers: [
        ['Authorization', 'Bearer x'],
        ['X-A', '1'],
      ],
    }),
  });
  await send({ body: 'remembered' });
  await send({ body: 'remembered' });

  expect(saved.value.templates).toMatchObject([
    {
      name: 'paid',
      draft: {
        headers: [
          ['Authorization', ''],
          ['X-A', '1'],
        ],
      },
    },
  ]);
  expect(saved.value.history.filter((item) => item.draft.body === 'remembered')).toHaveLength(1);
  await lab.call('publish.removeTemplate', { name: 'paid' });
  await lab.call('publish.clearHistory', null);
  expect(saved.value).toEqual({ templates: [], history: [] });
});

test('lists a stream whose only node is stopped, and refuses messages for it with the reason', async () => {
  const config = { ...newStreamConfig('event-log'), name: 'SOLO', subjects: ['solo'], num_replicas: 1 };
  const { leader } = await lab.call('stream.create', config);
  if (leader === null) throw new Error('SOLO has no leader');
  const manager = await jetstreamManager(app);
  // Many consumers slow down the node's shutdown, so that for a while it still responds but reports no streams.
  for (let i = 0; i < 30; i++) await manager.consumers.add('PUB', { durable_name: `c${i}` });
  await send({ subject: 'solo' });
  const streams = lab.topic('stream.list', null);
  await until('the message is counted', () => streams.value?.find((item) => item.name === 'SOLO')?.messages === 1);

  await lab.call('node.stop', { node: leader });

  await until(
    'the list says that SOLO is offline',
    () => streams.value.find((item) => item.name === 'SOLO')?.leader === null,
  );
  const offline = { code: 'stream-offline', details: { stream: 'SOLO', down: [leader] } };
  // Retry the publish, because the connection may first have to move to another server.
  const refused = await until('the message is refused', async () => {
    const result = await send({ subject: 'solo' });
    return result.at === 'refused' && result;
  });
  expect(refused.error).toMatchObject(offline);
  await expect(lab.call('stream.create', { ...config, name: 'OTHER' })).rejects.toMatchObject({
    code: 'subject-overlap',
    details: { other: 'SOLO', down: [leader] },
  });
  const { streams: lost } = await lab.call('node.previewWipe', { node: leader });
  expect(lost.find((item) => item.name === 'SOLO')).toMatchObject({ messages: 1, keptBy: [] });
  await lab.call('node.start', { node: leader });
  await until('SOLO answers again', async () => (await send({ subject: 'solo' })).at === 'acked');
});

test('accepts messages up to the present max_payload of the server, and names both sizes above it', async () => {
  // Use a new stream instead of PUB. The previous test restarts a node, so PUB may still be electing a leader or
  // catching up.
  const config = { ...newStreamConfig('event-log'), name: 'LARGE', subjects: ['large'], num_replicas: 1 };
  await lab.call('stream.create', config);
  const body = (bytes: number) => ({ subject: 'large', body: 'x'.repeat(bytes), timeoutMs: 30_000 });
  const refused = (bytes: string, max: string) => ({
    code: 'invalid-config',
    message: `body: The message has ${bytes} bytes. The server accepts at most ${max} (max_payload).`,
  });
  expect(await send(body(1_048_576))).toMatchObject({ at: 'acked' });
  await expect(send(body(1_048_577))).rejects.toMatchObject(refused('1,048,577', '1,048,576'));
  await expect(send({ ...body(1_048_576), headers: [['A', 'b']] })).rejects.toMatchObject(
    refused('1,048,594', '1,048,576'),
  );

  await lab.call('lab.writeOwnConfig', { text: 'max_payload: 8MB' });
  await until(
    'the server is asked again',
    async () => (await lab.call('publish.place', { bytes: 5e6 })).maxPayload === 8_388_608,
  );
  expect(await send(body(5_000_000))).toMatchObject({ at: 'acked' });
  await expect(send({ ...body(9_000_000), how: 'core' })).rejects.toMatchObject(refused('9,000,000', '8,388,608'));
  await lab.call('publish.start', { draft: draft(body(2_000_000)), count: 20, rate: null });
  const run = lab.topic('publish.run', null);
  await until('all are sent', () => run.value?.at === 'ended', { lastSeen: () => run.value });
  expect(run.value).toMatchObject({ errors: [], acked: 20, refused: 0 });

  await lab.call('lab.writeOwnConfig', { text: '' });
  await until(
    'the server is asked again',
    async () => (await lab.call('publish.place', { bytes: 5e6 })).maxPayload === 1_048_576,
  );
  await expect(send(body(5_000_000))).rejects.toMatchObject(refused('5,000,000', '1,048,576'));
});

test('a message is not dropped if the node of the connection was killed a moment before', async () => {
  await using own = await TestCore.ready({ elections: 'quick' });
  const sendCore = () => own.call('publish.send', draft({ how: 'core' }));

  for (let round = 0; round < 2; round += 1) {
    const before = await sendCore();
    const node = before.at === 'sent' ? (before.node ?? '') : '';
    await own.call('node.kill', { node });

    expect(await sendCore()).toMatchObject({ at: 'sent', node: expect.not.stringMatching(node) as string });
  }
});

test('with a share, an ack that Jetlab cannot confirm is marked, and a real one is not', async () => {
  await using own = await TestCore.ready({ elections: 'quick' });
  await own.call(
    'access.write',
    Access.parse({
      mode: 'open',
      encryption: 'none',
      accounts: [
        { name: 'LAB', users: [] },
        { name: 'SHOP', users: [{ name: 'eve' }] },
      ],
      shares: [{ kind: 'stream', subject: 'orders.*', from: 'LAB', to: 'SHOP' }],
    }),
  );
  const connection = await own.connect();
  await (await jetstreamManager(connection)).streams.add({ name: 'PUB', subjects: ['pub.>'] });
  connection.subscribe('gateway', { callback: (_, asked) => void asked.respond('{"stream":"PUB","seq":1}') });
  const ackOn = (subject: string) =>
    until(`an ack comes on ${subject}`, async () => {
      const result = await own.call('publish.send', draft({ subject }));
      return result.at === 'acked' && result.ack;
    });

  expect(await ackOn('pub.a')).not.toHaveProperty('isUnconfirmed');
  expect(ackRemark(await ackOn('gateway'))).toContain('Not checked');

  const run = own.topic('publish.run', null);
  await own.call('publish.start', { draft: draft({ subject: '{{cycle pub.a gateway}}' }), count: 4, rate: null });
  await until('the run ends', () => run.value.at === 'ended');
  expect(run.value).toMatchObject({ acked: 4, unconfirmed: 2 });
  await connection.close();
});

test('a message for a client link is refused while nothing is connected through one', async () => {
  await expect(lab.call('publish.send', { ...draft(), isByLink: true })).rejects.toMatchObject({ code: 'bad-input' });
});
