import { Kvm, type KV } from '@nats-io/kv';
import type { NatsConnection } from '@nats-io/transport-node';
import { TestCore } from '#core/testing/test-core.ts';
import type { InputOf } from '#features/contracts.ts';
import { newKvDraft } from '../../model/kv-config.ts';

/** The current state of a subscription to a bucket's keys. */
interface SeenKeys {
  /** The state of each key, as one of `KEY_LETTERS`. */
  readonly keys: ReadonlyMap<string, string>;
  /** The number of listed keys; `null` until all keys have arrived. */
  readonly listed: number | null;
  readonly changes: number;
}

/** A lab for KV tests, with a nats.js client that acts as a user's application. */
export class KvLab implements AsyncDisposable {
  readonly lab: TestCore;
  readonly call: TestCore['call'];
  readonly app: NatsConnection;
  readonly kvm: Kvm;

  private constructor(lab: TestCore, app: NatsConnection) {
    this.lab = lab;
    this.call = lab.call;
    this.app = app;
    this.kvm = new Kvm(app);
  }

  static async open(): Promise<KvLab> {
    const lab = await TestCore.ready();
    return new KvLab(lab, await lab.connect());
  }

  /** Creates a bucket, by default with one replica: with three, a replica that is behind could respond to a read. */
  async bucket(name: string, change: Parameters<typeof newKvDraft>[0] = {}): Promise<KV> {
    await this.call('kv.createBucket', newKvDraft({ bucket: name, replicas: 1, ...change }));
    return this.kvm.open(name);
  }

  put(bucket: string, key: string, value: string, more: Partial<InputOf<'kv.put'>> = {}) {
    const input = { bucket, key, value: Buffer.from(value).toString('base64'), expect: { at: 'any' } as const };
    return this.call('kv.put', { ...input, ...more });
  }

  get(bucket: string, key: string, more: Partial<InputOf<'kv.get'>> = {}) {
    return this.call('kv.get', { bucket, key, ...more });
  }

  /** Subscribes to the keys of a bucket. */
  keys(bucket: string, pattern = '>', contains = ''): SeenKeys {
    const feed = this.lab.feed('kv.keys', { bucket, pattern, contains });
    const rows = () => feed.items.filter((item) => item.kind === 'rows');
    return {
      get keys() {
        return new Map(rows().flatMap((row) => row.keys.map((key, i) => [key, row.operations[i] ?? ''] as const)));
      },
      get listed() {
        return feed.items.findLast((item) => item.kind === 'listed')?.listed ?? null;
      },
      get changes() {
        return rows().at(-1)?.changes ?? 0;
      },
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.lab[Symbol.asyncDispose]();
  }
}

export const textOf = (value: string | undefined): string => Buffer.from(value ?? '', 'base64').toString();
