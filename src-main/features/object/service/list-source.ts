import { OrderedReader } from '#features/message/service/ordered-reader.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { Batch } from '#platform/protocol/contract.ts';
import type { ItemSource } from '#platform/rpc/serve.ts';
import type { ObjectEntry, ObjectListItem } from '../model/object.ts';
import { listObjects } from './leftovers.ts';
import { readMeta } from './meta.ts';
import { metaFilter, streamOf } from './names.ts';

const FLUSH_MS = 100;
/**
 * The maximum number of objects in one item of the feed. It keeps an item far below the size limit for a message from
 * the host.
 */
const MAX_CONCURRENT = 1_000;

/**
 * Returns a feed of a bucket's objects: first a list of all objects, then each change. Each subscriber gets its own
 * consumer. While the bucket has no leader, the list is read once from a replica.
 *
 * @param onFirstSeq reports each rise of the stream's first sequence. A purge and an expiry send no message
 * @param isLed returns whether the bucket has a leader, as far as Jetlab knows
 */
export function objectList(
  account: () => AccountSession,
  bucket: string,
  onFirstSeq: (notify: (first: number) => void) => () => void,
  isLed: () => boolean,
): ItemSource<ObjectListItem> {
  return {
    subscribe(deliver: (batch: Batch<ObjectListItem>, restarted: boolean) => void) {
      const startedAt = performance.now();
      let entries = new Map<string, ObjectEntry>();
      let gone = new Set<string>();
      let owners = new NuidOwners();
      /** The revision of each listed name, lowest first. */
      const revisions = new Map<string, number>();
      let isListed = false;
      let isClosed = false;
      let scanned: 'no' | 'under way' | 'yes' = 'no';
      let restarted = true;
      let count = 0;
      let timer: NodeJS.Timeout | null = null;
      const describe = (...items: ObjectListItem[]) => {
        deliver({ items, dropped: 0 }, restarted);
        restarted = false;
      };
      const flush = () => {
        if (timer) clearTimeout(timer);
        timer = null;
        const all = [...entries.values()];
        const lost = [...gone];
        entries = new Map();
        gone = new Set();
        for (let at = 0; at < Math.max(all.length, lost.length); at += MAX_CONCURRENT) {
          describe({
            kind: 'entries',
            entries: all.slice(at, at + MAX_CONCURRENT),
            gone: lost.slice(at, at + MAX_CONCURRENT),
          });
        }
      };
      const listed = () => {
        if (isListed) return;
        isListed = true;
        flush();
        describe({ kind: 'listed', count, tookMs: performance.now() - startedAt });
      };
      const scan = async () => {
        if (scanned !== 'no' || isListed) return;
        scanned = 'under way';
        const found = await listObjects(account(), bucket, 'any').catch(() => null);
        scanned = found === null ? 'no' : 'yes';
        if (found === null || isClosed || isListed) return;
        for (const { entry } of found) entries.set(entry.name, entry);
        flush();
        describe({ kind: 'listed', count: found.length, tookMs: performance.now() - startedAt });
      };
      const reader = new OrderedReader({
        account,
        stream: streamOf(bucket),
        filter: metaFilter(bucket),
        from: 'last-per-subject',
        headersOnly: false,
        onMessage: (message) => {
          const meta = readMeta(bucket, message);
          if (meta) {
            const { name } = meta.entry;
            entries.delete(name);
            gone.delete(name);
            revisions.delete(name);
            if (!meta.deleted) revisions.set(name, meta.entry.revision);
            if (meta.deleted) gone.add(name);
            else entries.set(name, meta.entry);
            if (!meta.deleted) count += 1;
            const formerName = owners.give(name, meta.deleted ? '' : meta.entry.nuid);
            // If the chunks belonged to another name before, treat that as a rename, but only after the initial
            // listing. During the listing, two names with the same chunks mean that an unfinished rename has left both
            // stored.
            if (formerName !== null && isListed) {
              entries.delete(formerName);
              gone.add(formerName);
            }
          }
          if (entries.size + gone.size >= MAX_CONCURRENT) flush();
          timer ??= setTimeout(flush, FLUSH_MS);
          if (message.pending === 0) listed();
        },
        onOpen: ({ pending, how }) => {
          if (how === 'anew') {
            entries.clear();
            gone.clear();
            revisions.clear();
            owners = new NuidOwners();
            isListed = false;
            count = 0;
          }
          // Also set `anew`, which restarts the list, if `scan` has already sent a list that it read from a replica.
          // Some objects in that list may no longer exist.
          if (how === 'resumed') describe({ kind: 'resumed' });
          else describe({ kind: 'begin', pending, anew: how === 'anew' || scanned === 'yes' });
          if (pending === 0) listed();
        },
        onProblem: (error, isFinal) => {
          describe({ kind: 'problem', error: error.toData(), isFinal });
          if (!isFinal) void scan();
        },
      });
      const stopWatching = onFirstSeq((first) => {
        for (const [name, revision] of revisions) {
          if (revision >= first) break;
          revisions.delete(name);
          entries.delete(name);
          gone.add(name);
        }
        flush();
      });
      if (!isLed()) void scan();
      return () => {
        isClosed = true;
        if (timer) clearTimeout(timer);
        stopWatching();
        reader.close();
      };
    },
  };
}

/**
 * Tracks which object name owns which chunks, in order to detect renames. Clients rename an object by writing the new
 * name and purging the old one, and a purge sends no message. Only the unchanged nuid (the id of the chunks) shows that
 * it is the same object.
 */
class NuidOwners {
  readonly #nuids = new Map<string, string>();
  readonly #names = new Map<string, string>();

  /**
   * Records that `name` owns the chunks of `nuid`. Returns the other name that owned them before, or `null`.
   *
   * @param nuid empty if the name has no object any more
   */
  give(name: string, nuid: string): string | null {
    this.#forget(name);
    if (nuid === '') return null;
    const former = this.#names.get(nuid) ?? null;
    if (former !== null) this.#forget(former);
    this.#nuids.set(name, nuid);
    this.#names.set(nuid, name);
    return former;
  }

  #forget(name: string): void {
    this.#names.delete(this.#nuids.get(name) ?? '');
    this.#nuids.delete(name);
  }
}
