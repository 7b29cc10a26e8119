import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect, headers, type ConnectionOptions } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { MAX_PAGE, type CallFilter } from './model/call-log.ts';

const lab = forAllTests(() => startTestCluster({ servers: 1 }));
let made = 0;

/** A new program with a stream of its own name, which has some messages and the consumer `work`. */
async function open(consumer: object = {}, messages = 6, options: ConnectionOptions = {}) {
  const name = `P${++made}`;
  const own = await connect({ servers: `127.0.0.1:${lab.ports('n1').directClient}` });
  const setUp = await jetstreamManager(own);
  await setUp.streams.add({ name, subjects: [`${name}.>`] });
  await setUp.consumers.add(name, { durable_name: 'work', ack_policy: 'explicit', ...consumer });
  for (let n = 0; n < messages; n++) await jetstream(own).publish(`${name}.a`);
  await own.close();
  const nc = await connect({ servers: lab.urls, name, ...options });
  const [js, manager] = [jetstream(nc), await jetstreamManager(nc, { checkAPI: false })];
  return {
    name,
    nc,
    js,
    manager,
    work: () => js.consumers.get(name, 'work'),
    /** Its calls after the connect, with `P` for its name. */
    async rows(filter: CallFilter = {}) {
      await nc.flush();
      const { calls } = await lab.host.calls.page({ filter: { ...filter, program: name }, limit: MAX_PAGE });
      const shown = calls.filter(({ operation }) => operation !== 'connect');
      return shown.map(({ operation, target, result, resultNote }) =>
        `${operation} ${target}: ${result} ${resultNote}`.trim().replaceAll(name, 'P'),
      );
    },
    mistakes: () => mistakesOf(name),
    [Symbol.asyncDispose]: () => nc.close(),
  };
}

async function mistakesOf(name: string): Promise<string[]> {
  const { mistakes } = await lab.host.calls.overview();
  return mistakes.filter(({ program }) => program === name).map(({ kind, count }) => `${kind} ${count}`);
}

test('folds the errors that belong to a success in a bucket', async () => {
  await using p = await open();
  const kv = await new Kvm(p.nc).create(p.name);

  await kv.create('a', '1');
  await kv.create('a', '2').catch(() => null);
  await kv.delete('a');
  await kv.get('a');
  await kv.update('a', '3', await kv.create('a', '2'));
  await kv.purge('a');

  expect(await p.rows({ kind: 'kv' })).toEqual([
    'create key P/a: revision 1',
    'create key P/a: error 10071 wrong last sequence: 1',
    'delete key P/a: revision 2',
    'get key P/a: not found it is deleted',
    'create key P/a: revision 3',
    'update key P/a: revision 4',
    'purge key P/a: revision 5',
  ]);
  expect(await p.rows({ kind: 'api' })).toContain('create bucket P: created');
  expect(await p.rows({ errors: true })).toHaveLength(1);
  expect(await p.rows({ errors: true, all: true })).toHaveLength(3);
});

test('has one row for the put and one for the get of an object', async () => {
  await using p = await open();
  const store = await new Objm(p.nc).create(p.name);

  for (const size of [300_000, 200_000]) await store.putBlob({ name: 'größe.pdf' }, new Uint8Array(size));
  await store.getBlob('größe.pdf');
  await store.delete('größe.pdf');
  await store.get('größe.pdf');

  expect(await p.rows({ kind: 'object' })).toEqual([
    'put object P/größe.pdf: stored OBJ_P #4',
    'put object P/größe.pdf: stored OBJ_P #7',
    'get object P/größe.pdf: answered',
    'delete object P/größe.pdf: stored OBJ_P #8',
    'object info P/größe.pdf: not found it is deleted',
  ]);
  expect(await p.rows({ kind: 'handle' })).toEqual([]);
  expect(await p.rows({ errors: true })).toEqual([]);
});

test('makes one row of a consume, and folds an empty fetch', async () => {
  await using p = await open();
  const consumer = await p.work();

  for await (const message of await consumer.consume({ max_messages: 4, threshold_messages: 3 })) {
    message.ack();
    if (message.seq === 1) break;
  }
  await until('the consumer is drained', async () => (await consumer.next({ expires: 1_000 })) === null);

  const pulls = await p.rows({ search: 'pull' });
  expect(pulls.length).toBeLessThanOrEqual(3);
  expect(pulls.join()).not.toContain('empty');
  expect((await p.rows({ search: 'pull', all: true })).at(-1)).toMatch(/^pull P\/work: empty/);
});

test('says how each delivery was answered, and names the late ack and the nak without delay', async () => {
  await using p = await open({ ack_wait: 1e9 }, 3);
  const consumer = await p.work();
  const next = () => until('a message', () => consumer.next({ expires: 5_000 }));

  (await next()).term('bad input');
  const [working, late] = [await next(), await next()];
  working.working();
  working.ack();
  const again = await next();
  late.nak();
  await p.nc.flush();

  expect(again.seq).toBe(3);
  expect((await p.rows({ search: 'handle' })).slice(0, 3)).toEqual([
    'handle P #1: terminated bad input',
    'handle P #2: acked reported progress 1 time',
    'handle P #3: nak after ack_wait of 1.0 s',
  ]);
  expect(await p.mistakes()).toEqual(['outlasts-ack-wait 1', 'nak-without-delay 1']);
});

test('gives each delivery the time of its backoff, and names one that is never answered', async () => {
  await using p = await open({ backoff: [0.2e9, 600e9], max_deliver: 3 }, 1);
  const consumer = await p.work();

  await consumer.next();
  const second = await until('the second delivery', () => consumer.next());
  await consumer.next({ expires: 1_000 });
  second.ack();

  expect(await p.rows({ search: 'handle' })).toEqual(['handle P #1: no ack delivered again', 'handle P #1: acked']);
  expect(await p.mistakes()).toEqual(['outlasts-ack-wait 1']);
});

test('tells requests from publishes by who answers and who listens', async () => {
  await using p = await open();
  p.nc.subscribe('video', {
    callback: (_, message) => void [1, 2].map((seq) => message.respond(JSON.stringify({ stream: 'video', seq }))),
  });

  await Array.fromAsync(await p.nc.requestMany('video', '', { strategy: 'count', maxMessages: 2 }));
  p.nc.publish(`${p.name}.a`, '', { reply: 'somebody.else' });

  expect((await p.rows({ kind: 'request' }))[0]).toBe('request video: 2 answers');
  expect(await p.rows({ kind: 'publish' })).toEqual([expect.stringMatching(/^publish P\.a: (?:sent|no program)/)]);
  expect(await lab.host.calls.usedSubjects(p.name)).toMatchObject({ publish: [`${p.name}.a`, 'video'], responses: 2 });
});

test('names the near subject of a program that has ended, although the payload went elsewhere too', async () => {
  await using p = await open();
  const mailer = await connect({ servers: lab.urls, name: 'mailer' });
  mailer.subscribe('mail.v1.send');
  await mailer.drain();

  p.nc.publish('mail.v1.sned', 'the same order');
  await p.js.publish(`${p.name}.a`, 'the same order');
  for await (const message of await (await p.work()).fetch({ max_messages: 7 })) message.ack();

  const found = await until('a mistake', async () =>
    (await lab.host.calls.overview()).mistakes.find(({ program }) => program === p.name),
  );
  expect(found).toMatchObject({ target: 'mail.v1.sned', advice: 'mailer listens on mail.v1.send.' });
});

test('shows the update of a consumer, and gives a role any name of an ephemeral one', async () => {
  await using p = await open();

  await p.manager.consumers.update(p.name, 'work', { max_deliver: 9 });
  await p.manager.consumers.add(p.name, { name: 'abcDEFgh', ack_policy: 'explicit' });
  await p.manager.consumers.delete(p.name, 'abcDEFgh');

  expect(await p.rows()).toContain('update consumer P/work: updated');
  expect((await lab.host.calls.usedSubjects(p.name)).publish).toContain(`$JS.API.CONSUMER.DELETE.${p.name}.*`);
});

test('a health check in an idle program is no consumer info for each message', async () => {
  await using p = await open();
  const consumer = await p.work();

  for (let n = 0; n < 9; n++) await consumer.info();
  for await (const message of await consumer.fetch({ max_messages: 6 })) message.ack();

  expect(await p.mistakes()).toEqual([]);
});

test('counts an ack under ack_policy all for the earlier messages', async () => {
  await using p = await open({ ack_policy: 'all' }, 3);

  for await (const message of await (await p.work()).fetch({ max_messages: 3 })) if (message.seq === 2) message.ack();

  expect(await p.rows({ search: 'handle' })).toEqual([
    'handle P #1: acked by a later ack',
    'handle P #2: acked',
    'handle P #3: in the program',
  ]);
});

test('ordered consumers and watches are no mistake, however many', async () => {
  await using p = await open();
  const kv = await new Kvm(p.nc).create(p.name);
  await kv.put('a', '1');

  for (let n = 0; n < 8; n++) {
    await (await p.js.consumers.get(p.name)).next();
    await Array.fromAsync(await kv.keys());
  }

  expect(await p.rows({ search: 'watch keys' })).toHaveLength(8);
  expect(await p.rows({ errors: true })).toEqual([]);
  expect(await p.mistakes()).toEqual([]);
});

test('names duplicates, but not the retry of a publish whose ack was lost', async () => {
  await using p = await open();
  await lab.host.programs.setTrip('lost', { kind: 'program.lose-ack', program: p.name, count: 1 });
  void p.js.publish(`${p.name}.a`, '', { msgID: 'retried' }).catch(() => null);
  await until('the trip', async () => (await lab.host.programs.tripState('lost')).count === 1);
  await lab.host.programs.endTrip('lost');

  await p.js.publish(`${p.name}.a`, '', { msgID: 'retried' });
  expect(await p.mistakes()).toEqual([]);
  for (const body of ['one', 'two', 'three']) await p.js.publish(`${p.name}.a`, body, { msgID: 'constant' });

  expect(await p.mistakes()).toEqual(['duplicates 2']);
});

test('names a connection for each message, and a failure only until the same call works', async () => {
  await using p = await open();
  for (let n = 0; n < 6; n++) {
    const short = await connect({ servers: lab.urls, name: 'short' });
    await jetstream(short).publish(`${p.name}.a`);
    await short.close();
  }
  await p.nc.request('late.service').catch(() => null);
  expect(await p.mistakes()).toEqual(['no-responders 1']);

  const failing = headers();
  failing.set('Nats-Service-Error', 'out of stock');
  failing.set('Nats-Service-Error-Code', '409');
  p.nc.subscribe('late.service', { callback: (_, message) => void message.respond('', { headers: failing }) });
  await p.nc.request('late.service');

  expect(await p.rows({ search: 'request late' })).toEqual([
    'request late.service: no responders 503',
    'request late.service: service error 409 out of stock',
  ]);
  expect(await p.mistakes()).toEqual([]);
  await until('the last connection has closed', async () =>
    (await mistakesOf('short')).includes('connection-per-message 6'),
  );
});

test('an inbox with a prefix of its own is folded too', async () => {
  await using p = await open({}, 1, { inboxPrefix: 'replies.to.me' });

  await p.js.publish(`${p.name}.a`);
  (await (await p.work()).next())?.ack();

  expect((await p.rows()).map((row) => row.split(' ')[0])).toEqual(['publish', 'consumer', 'pull', 'handle']);
  expect((await lab.host.calls.usedSubjects(p.name)).subscribe).toEqual(['replies.to.me.>']);
});

test('tells connections without a name apart, also after a reconnect, and takes a name for one', async () => {
  const unnamed = () => connect({ servers: lab.urls, reconnectTimeWait: 10, reconnectJitter: 0 });
  const [one, other] = [await unnamed(), await unnamed()];
  const ask = async (client: typeof one, subject: string) => {
    await client.request(subject).catch(() => null);
    return (await lab.host.calls.page({ filter: { subject }, limit: 1 })).calls[0]?.program ?? '';
  };
  const labels = [await ask(one, 'who.one'), await ask(other, 'who.other')];
  expect(new Set(labels).size).toBe(2);

  expect(await lab.host.calls.rename(labels[0] ?? '', 'billing')).toBe(true);
  await Promise.all([other.reconnect(), one.reconnect()]);
  await until('both are back', () => Promise.all([one.rtt(), other.rtt()]));

  expect([await ask(one, 'who.one'), await ask(other, 'who.other')]).toEqual(['billing', labels[1]]);
  expect(await lab.host.programs.names()).toContain('billing');
  expect(await lab.host.calls.rename('P1', 'other')).toBe(false);
  await Promise.all([one.close(), other.close()]);
});
