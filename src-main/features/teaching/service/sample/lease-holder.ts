import { setTimeout as delay } from 'node:timers/promises';
import { JetStreamApiError } from '@nats-io/jetstream';
import { Kvm, type KV } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';

const RENEW_MS = 1_000;
const RETRY_MS = 250;

/** A program's lease on the key `lock`. The lease expires unless it is renewed. */
interface Lease {
  /**
   * The fencing token: the revision with which the holder created the key. A later holder always has a higher token.
   */
  token: number;
  /** The revision of the key `lock` after the last renewal of the lease. */
  revision: number;
}

/**
 * A sample program that competes for the key `lock` of the bucket LAB_locks. While it has the lock, it writes each
 * price from `lab.price.*` to two keys of LAB_prices: `plain` without a condition, and `fenced` with its fencing token.
 * If the server refuses a write, the program publishes a message on `lab.refused.CODE`.
 *
 * @param pause runs for a price from `lab.price.slow`, after all checks and before the writes
 */
export async function holdLease(name: string, pause: () => void = () => undefined): Promise<void> {
  const nc = await connect({ servers: process.env['NATS_URL'] ?? 'localhost', name, maxReconnectAttempts: -1 });
  const buckets = new Kvm(nc);
  const [locks, prices] = [await buckets.open('LAB_locks'), await buckets.open('LAB_prices')];
  let lease: Lease | null = null;

  const setPrice = async (price: string, isSlow: boolean): Promise<void> => {
    lease &&= await renew(locks, name, lease);
    if (lease === null) return;
    const { token } = lease;
    const stored = await prices.get('fenced');
    if (stored !== null && stored.json<{ token: number }>().token > token) return;
    if (isSlow) pause();
    await untilAnswered(() => prices.put('plain', price));
    const refusal = await untilAnswered(() =>
      prices.put('fenced', JSON.stringify({ price, token }), { previousSeq: stored?.revision ?? 0 }),
    );
    if (refusal !== null) nc.publish(`lab.refused.${refusal.code}`, `${name}: ${refusal.message}`);
  };

  // Each renewal expects the revision that the previous one wrote, so the tasks must not overlap.
  let last = Promise.resolve();
  const inTurn = (task: () => Promise<void>) => (last = last.then(task).catch(() => undefined));
  nc.subscribe('lab.price.*', {
    callback: (error, message) => {
      if (error === null) void inTurn(() => setPrice(message.string(), message.subject === 'lab.price.slow'));
    },
  });
  for (;;) {
    await inTurn(async () => {
      lease = lease === null ? await acquire(locks, name) : await renew(locks, name, lease);
    });
    await delay(lease === null ? RETRY_MS : RENEW_MS);
  }
}

/** Creates the key, which succeeds only if nobody has it. */
function acquire(locks: KV, name: string): Promise<Lease | null> {
  return locks.create('lock', name).then(
    (revision) => ({ token: revision, revision }),
    () => null,
  );
}

/** Writes the key again before it expires. Without an ack the lease counts as lost. */
function renew(locks: KV, name: string, lease: Lease): Promise<Lease | null> {
  return locks.update('lock', name, lease.revision).then(
    (revision) => ({ ...lease, revision }),
    () => null,
  );
}

/**
 * Repeats a write until the server answers. The first attempt after a long pause can fail, because the server has
 * closed the connection. Returns the server's error, or `null` if the write succeeded.
 */
async function untilAnswered(write: () => Promise<number>): Promise<JetStreamApiError | null> {
  for (;;) {
    try {
      await write();
      return null;
    } catch (error) {
      if (error instanceof JetStreamApiError) return error;
      await delay(RETRY_MS);
    }
  }
}
