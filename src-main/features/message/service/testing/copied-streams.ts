import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import type { NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { subjectMatches } from '#basics/subject/subject.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

const MESSAGES = 300;
const KEYS = 12;
const OBJECT_BYTES = 300_000;
const LANES = 5;

/**
 * A message as the leader has it, read with the official client. The tests use it as the expected result of Jetlab's
 * reads.
 */
interface Truth {
  seq: number;
  subject: string;
  text: string;
}

const filter = fc.constantFrom(null, 'orders.0', 'orders.1', 'orders.*', 'orders.none');
const seq = fc.integer({ min: 1, max: MESSAGES + 5 });
const key = fc.integer({ min: 0, max: KEYS }).map((n) => `k.${n}`);

/** Generates a random read of the kinds that a user makes. */
const anyRead = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      at: fc.constant('page'),
      seq,
      filter,
      towards: fc.constantFrom('newer', 'older'),
      limit: fc.integer({ min: 1, max: 80 }),
    }),
  },
  { weight: 2, arbitrary: fc.record({ at: fc.constant('message'), seq }) },
  { weight: 2, arbitrary: fc.record({ at: fc.constant('search'), filter, text: fc.constantFrom('n1', '7', 'none') }) },
  { weight: 1, arbitrary: fc.record({ at: fc.constant('export'), filter, from: seq, to: seq }) },
  { weight: 3, arbitrary: fc.record({ at: fc.constant('key'), key }) },
  { weight: 2, arbitrary: fc.record({ at: fc.constant('history'), key }) },
  {
    weight: 2,
    arbitrary: fc.record({
      at: fc.constant('object'),
      offset: fc.integer({ min: 0, max: OBJECT_BYTES }),
      length: fc.integer({ min: 1, max: OBJECT_BYTES }),
    }),
  },
);
type Read = typeof anyRead extends fc.Arbitrary<infer T> ? T : never;

/**
 * A test lab with three origins: a stream, a KV bucket and an object store. Each origin has a complete mirror and a
 * filtered mirror, and both answer direct reads of that origin. Some messages, keys and objects are deleted or purged
 * only in the origins, so a response from a mirror would be wrong.
 */
export class CopiedStreams implements AsyncDisposable {
  readonly lab: TestCore;
  readonly #app: NatsConnection;
  readonly #manager: JetStreamManager;
  #seed = 20_261_221;
  #orders: Truth[] = [];
  #keys: Truth[] = [];
  #object = Buffer.alloc(0);

  private constructor(lab: TestCore, app: NatsConnection, manager: JetStreamManager) {
    this.lab = lab;
    this.#app = app;
    this.#manager = manager;
  }

  static async open(): Promise<CopiedStreams> {
    const lab = await TestCore.ready();
    const app = await lab.connect(['n1', 'n2', 'n3']);
    const made = new CopiedStreams(lab, app, await jetstreamManager(app));
    await made.#fill();
    return made;
  }

  async #fill(): Promise<void> {
    const js = jetstream(this.#app);
    await this.#manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'], num_replicas: 3, allow_direct: true });
    for (let n = 1; n <= MESSAGES; n += 1) await js.publish(`orders.${n % 4}`, `n${n}`);
    const kv = await new Kvm(this.#app).create('cfg', { replicas: 3, history: 5 });
    for (let n = 0; n < KEYS * 4; n += 1) await kv.put(`k.${n % KEYS}`, `v${n}`);
    const files = await new Objm(this.#app).create('files', { replicas: 3 });
    this.#object = Buffer.from(Array.from({ length: OBJECT_BYTES }, (_, i) => (i * 31) % 251));
    for (const name of ['old', 'big']) await files.putBlob({ name, options: { max_chunk_size: 5_000 } }, this.#object);

    await this.#copy('ORDERS', 'orders.0');
    await this.#copy('KV_cfg', '$KV.cfg.k.1');
    await this.#copy('OBJ_files', '$O.files.M.>');

    for (let n = 20; n < MESSAGES; n += 7) await this.#manager.streams.deleteMessage('ORDERS', n);
    await this.#manager.streams.purge('ORDERS', { seq: 12 });
    await this.#manager.streams.purge('ORDERS', { filter: 'orders.3' });
    await this.#manager.streams.deleteMessage('ORDERS', MESSAGES);
    for (const n of [1, 4]) await kv.purge(`k.${n}`);
    await kv.delete('k.2');
    await this.#manager.streams.purge('KV_cfg', { filter: '$KV.cfg.k.3' });
    await files.delete('old');

    this.#orders = await this.#contents('ORDERS');
    this.#keys = await this.#contents('KV_cfg');
    const facts = this.lab.topic('message.facts', { stream: 'ORDERS' });
    await until('the lab knows the stream', () => facts.value?.messages === this.#orders.length);
    for (const name of ['ORDERS', 'KV_cfg', 'OBJ_files']) await this.#settled(name, 3);
  }

  async #copy(name: string, filterSubject: string): Promise<void> {
    const { state } = await this.#manager.streams.info(name);
    await this.#manager.streams.add({ name: `${name}_ALL`, mirror: { name }, num_replicas: 3 });
    await this.#manager.streams.add({
      name: `${name}_SOME`,
      mirror: { name, filter_subject: filterSubject },
      num_replicas: 1,
    });
    await until('the mirror has all', async () => {
      return (await this.#manager.streams.info(`${name}_ALL`)).state.messages === state.messages;
    });
  }

  async #contents(name: string): Promise<Truth[]> {
    const { state } = await this.#manager.streams.info(name);
    const found: Truth[] = [];
    for (let at = state.first_seq; at <= state.last_seq; at += 1) {
      const message = await this.#manager.streams.getMessage(name, { seq: at }).catch(() => null);
      if (message) found.push({ seq: at, subject: message.subject, text: message.string() });
    }
    return found;
  }

  /** Waits until the stream has a leader, and every other running node has all messages. */
  async #settled(name: string, running: number): Promise<void> {
    let replicas: unknown;
    await until(
      `${name} is settled`,
      async () => {
        const { cluster } = await this.#manager.streams.info(name);
        replicas = cluster;
        return cluster?.replicas?.filter((replica) => replica.current && !replica.lag).length === running - 1;
      },
      { lastSeen: () => replicas },
    );
  }

  /** Kills the node that leads ORDERS, and waits until the streams have leaders again. */
  async killLeader(): Promise<void> {
    const { cluster } = await this.#manager.streams.info('ORDERS');
    await this.lab.call('node.kill', { node: cluster?.leader ?? 'n1' });
    for (const name of ['ORDERS', 'KV_cfg', 'OBJ_files']) await this.#settled(name, 2);
    const facts = this.lab.topic('message.facts', { stream: 'ORDERS' });
    await until('the lab knows the new leader', () => facts.value?.isLive && facts.value.leader !== cluster?.leader);
  }

  /** Makes random reads, and returns those whose result differs from the leader's messages, with both results. */
  async differences(reads: number): Promise<unknown[]> {
    const different: unknown[] = [];
    const left = await fc.sample(anyRead, { numRuns: reads, seed: this.#seed++ });
    const lane = async () => {
      for (let read = left.pop(); read !== undefined; read = left.pop()) {
        const [is, should] = await this.#compare(read).catch((error: unknown) => [String(error), 'an answer']);
        if (JSON.stringify(is) !== JSON.stringify(should)) different.push({ read, is, should });
      }
    };
    await Promise.all(Array.from({ length: LANES }, lane));
    return different;
  }

  async #compare(read: Read): Promise<[is: unknown, should: unknown]> {
    const { host } = this.lab;
    const matching = (subject: string | null) =>
      this.#orders.filter((order) => subject === null || subjectMatches(order.subject, subject));
    switch (read.at) {
      case 'page': {
        const { at: _, ...request } = read;
        const page = await host.call('message.page', { stream: 'ORDERS', columns: [], withPreview: true, ...request });
        const inside = matching(read.filter).filter((truth) => truth.seq >= page.from && truth.seq <= page.to);
        // A page may be shorter than the limit, but it must not be empty if a matching message exists in the direction
        // of the read.
        const isAhead = (truth: Truth) => (read.towards === 'newer' ? truth.seq >= read.seq : truth.seq <= read.seq);
        const isEmpty = !matching(read.filter).some(isAhead);
        return [
          { isEmpty: page.rows.length === 0, rows: page.rows.map((row) => [row.seq, row.subject, row.preview]) },
          { isEmpty, rows: inside.map((truth) => [truth.seq, truth.subject, truth.text]) },
        ];
      }
      case 'message': {
        const found = await host.call('message.get', { stream: 'ORDERS', seq: read.seq }).then(
          ({ subject }) => subject,
          (error: { code: string }) => error.code,
        );
        return [found, this.#orders.find((order) => order.seq === read.seq)?.subject ?? 'message-not-found'];
      }
      case 'search': {
        const none = { regex: null, jsonPath: null, header: null, size: null, time: null };
        const query = { ...none, filter: read.filter, text: { value: read.text, isCaseSensitive: true } };
        const { id } = await host.call('message.startSearch', { stream: 'ORDERS', query });
        const search = this.lab.topic('message.search', { id });
        const { at, scanned, found } = await until('the search ends', () =>
          search.value?.at === 'running' ? null : search.value,
        );
        const all = matching(read.filter);
        const hits = all.filter((truth) => truth.text.includes(read.text)).length;
        return [
          { at, scanned, found },
          { at: 'done', scanned: all.length, found: hits },
        ];
      }
      case 'export': {
        const [from, to] = [Math.min(read.from, read.to), Math.max(read.from, read.to)];
        const range = { stream: 'ORDERS', format: 'csv' as const, subject: read.filter, from, to };
        const { id, file } = await host.call('transfer.export', range);
        const jobs = this.lab.topic('transfer.jobs', null);
        const job = await until('the export ends', () =>
          jobs.value.find((item) => item.id === id && item.at !== 'running'),
        );
        const lines = (await readFile(join(this.lab.workspace, 'transfers', file), 'utf8')).trim().split('\n').slice(1);
        const should = matching(read.filter).filter((truth) => truth.seq >= from && truth.seq <= to);
        return [
          { at: job.at, done: job.done, seqs: lines.map((line) => Number.parseInt(line, 10)) },
          { at: 'done', done: should.length, seqs: should.map((truth) => truth.seq) },
        ];
      }
      case 'key': {
        const { entry } = await host.call('kv.get', { bucket: 'cfg', key: read.key });
        const last = this.#keys.findLast((key) => key.subject === `$KV.cfg.${read.key}`);
        return [
          entry && [entry.revision, Buffer.from(entry.value, 'base64').toString()],
          last ? [last.seq, last.text] : null,
        ];
      }
      case 'history': {
        const { revisions } = await host.call('kv.history', { bucket: 'cfg', key: read.key });
        const should = this.#keys.filter((key) => key.subject === `$KV.cfg.${read.key}`).toReversed();
        return [revisions.map((revision) => revision.revision), should.map((truth) => truth.seq)];
      }
      case 'object': {
        const { at: _, ...range } = read;
        const { base64 } = await host.call('object.range', { bucket: 'files', name: 'big', ...range });
        return [base64, this.#object.subarray(read.offset, read.offset + read.length).toString('base64')];
      }
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.lab[Symbol.asyncDispose]();
  }
}
