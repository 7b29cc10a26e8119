import { randomUUID } from 'node:crypto';
import { commandError } from '#basics/errors/command-errors.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { forEachInTurns } from '#basics/node/wait/turns.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { fieldDifferences, readDocument, takeFields, writeDocument } from '#basics/text/json-fields.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { InputOf } from '#features/contracts.ts';
import type { OpenedTarget } from '#features/target/service/target.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { kvCompare } from '../../contract/kv-compare.ts';
import type { KvComparison, KvDifference, KvOther, KvTaken } from '../../model/kv-compare.ts';
import { existingSubject, findBucket, type BucketInfo } from '../bucket-info.ts';
import { fateOf, markEntry, putEntry, type KeyTools } from '../entries.ts';
import { asText, encode } from '../import/parsed-key.ts';
import { readKeyText } from '../import/read-text.ts';
import type { Uploads } from '../import/uploads.ts';
import type { BulkItem } from '../jobs/bulk-job.ts';
import type { JobQueue } from '../jobs/job-queue.ts';
import type { StoredValue } from '../kv-message.ts';
import { bucketValues, type Valued } from './bucket-values.ts';

const KEPT = 3;
const KEPT_MS = 30 * 60_000;
const MAX_REPORTED = 1_000;
const PREVIEW = 300;
const MAX_FIELDS = 200;

interface Kept {
  at: number;
  bucketInfo: BucketInfo;
  /** The keys that differ. */
  differing: ReadonlySet<string>;
  pairOf(key: string): { here: Valued | undefined; there: StoredValue | undefined };
}

/** The values, by key, of the file or bucket that a bucket is compared with. */
interface OtherValues {
  keys(): Iterable<string>;
  get(key: string): StoredValue | undefined;
}

interface CompareOptions {
  tools: KeyTools;
  bucketInfo(bucket: string): Promise<BucketInfo>;
  uploads: Uploads;
  jobs: JobQueue;
  open(targetId: ConnectionId | null): Promise<OpenedTarget>;
  importWorker: string;
}

/** Compares a bucket with a file or another bucket, and copies chosen values into the bucket. */
export class KvCompareService {
  readonly served: Served<typeof kvCompare>;
  readonly #options: CompareOptions;
  readonly #kept = new Map<string, Kept>();

  constructor(options: CompareOptions) {
    this.#options = options;
    this.served = serve(kvCompare, {
      'kv.compare': (input) => this.#compare(input),
      'kv.take': ({ comparison, take }, { actor }) => this.#take(comparison, take, actor),
    });
  }

  async #compare({ bucket, pattern = '>', other }: InputOf<'kv.compare'>): Promise<KvComparison> {
    const bucketInfo = await this.#options.bucketInfo(bucket);
    const here = await bucketValues(this.#options.tools.account, bucketInfo, pattern);
    const { values: there, remarks } = await this.#read(other as KvOther, pattern);
    const differing = new Set<string>();
    const first: string[] = [];
    const counts = { same: 0, differs: 0, onlyHere: 0, onlyThere: 0 };
    const differs = (key: string, how: keyof typeof counts): void => {
      counts[how] += 1;
      differing.add(key);
      // Only the alphabetically first keys are reported, so trim the list whenever it reaches twice that size. Sorting
      // all keys at once would block the host.
      if (first.push(key) === 2 * MAX_REPORTED) first.splice(0, Infinity, ...firstOf(first));
    };
    await forEachInTurns(here, ([key, value]) => {
      const theirs = there.get(key);
      if (theirs !== undefined && isSameContent(value, theirs)) counts.same += 1;
      else differs(key, theirs === undefined ? 'onlyHere' : 'differs');
    });
    await forEachInTurns(there.keys(), (key) => here.has(key) || differs(key, 'onlyThere'));
    const pairOf = (key: string) => ({ here: here.get(key), there: there.get(key) });
    const differences: KvDifference[] = [];
    await forEachInTurns(firstOf(first), (key) => differences.push(differenceOf([key, pairOf(key)])));
    const comparison = randomUUID();
    for (const [id, { at }] of this.#kept) if (Date.now() - at > KEPT_MS) this.#kept.delete(id);
    for (const id of [...this.#kept.keys()].slice(0, Math.max(0, this.#kept.size - KEPT + 1))) this.#kept.delete(id);
    this.#kept.set(comparison, { at: Date.now(), bucketInfo, differing, pairOf });
    return { comparison, counts, remarks, differences, keepsHistory: bucketInfo.config.history !== 1 };
  }

  async #read(other: KvOther, pattern: string): Promise<{ values: OtherValues; remarks: string[] }> {
    if ('upload' in other) {
      const { upload, format, delimiter, profile } = other;
      const options = { delimiter, profile };
      const parts = this.#options.uploads.take(upload);
      const { keys, remarks } = await readKeyText(this.#options.importWorker, parts, { format, options });
      // Map each key to its index in the `KeyTable`, not to its value, because holding a million values as objects
      // would put a heavy load on the garbage collector.
      const indexes = new Map<string, number>();
      const refused: string[] = [];
      let index = -1;
      await forEachInTurns(keys, ({ key, does, problem }) => {
        index += 1;
        if (problem !== undefined) refused.push(`${key}: ${problem}`);
        if (problem !== undefined || !subjectMatches(key, pattern)) return;
        if (does === 'put') indexes.set(key, index);
        else indexes.delete(key);
      });
      const get = (key: string) => {
        const at = indexes.get(key);
        return at === undefined ? undefined : keys.at(at);
      };
      const more = refused.splice(MAX_REPORTED).length;
      if (more > 0) refused.push(`Jetlab cannot read ${formatCountOf(more, 'more key')}.`);
      return { values: { keys: () => indexes.keys(), get }, remarks: [...remarks, ...refused] };
    }
    const { site, bucket } = other;
    if (site === undefined) {
      return {
        values: await bucketValues(this.#options.tools.account, await this.#options.bucketInfo(bucket), pattern),
        remarks: [],
      };
    }
    const opened = await this.#options.open(site);
    try {
      const { account } = opened.target.run;
      return { values: await bucketValues(account, await findBucket(account, bucket, []), pattern), remarks: [] };
    } finally {
      opened.release();
    }
  }

  async #take(id: string, take: KvTaken, by: Actor): Promise<{ job: string }> {
    const kept = this.#kept.get(id);
    if (kept === undefined) {
      throw commandError('not-allowed', { reason: 'this comparison is too old', wayOut: 'Compare again.' });
    }
    const { bucketInfo, differing, pairOf } = kept;
    existingSubject(bucketInfo, 'any');
    const items: BulkItem[] = [];
    const add = (key: string, fields?: readonly string[]) =>
      items.push(this.#itemOf(bucketInfo, key, pairOf(key), fields));
    if (take === 'all') await forEachInTurns(differing, (key) => add(key));
    else await forEachInTurns(take, ({ key, fields }) => differing.has(key) && add(key, fields));
    const title = `Changes of ${formatCountOf(items.length, 'key')} of ${bucketInfo.bucket} from a comparison`;
    return { job: this.#options.jobs.start(items, { kind: 'copy', bucket: bucketInfo.bucket, title, by }) };
  }

  #itemOf(
    bucketInfo: BucketInfo,
    key: string,
    { here, there }: { here: Valued | undefined; there: StoredValue | undefined },
    fields: readonly string[] | undefined,
  ): BulkItem {
    const { tools } = this.#options;
    const expect =
      here === undefined ? ({ at: 'absent' } as const) : { at: 'revision' as const, revision: here.revision };
    return {
      key,
      deletes: there === undefined,
      run: async (writeId) => {
        if (there === undefined) await markEntry(tools, bucketInfo, { key, how: 'delete', expect, writeId });
        else {
          const value = fields === undefined || here === undefined ? there.value : withFields(here, there, fields);
          const kept = fields === undefined || here === undefined ? there : here;
          await putEntry(tools, bucketInfo, { key, value, headers: kept.headers, ttl: kept.ttl, expect, writeId });
        }
        return 'stored';
      },
      wasStored: async (writeId) => (await fateOf(tools, bucketInfo, key, writeId)).stored,
    };
  }
}

function firstOf(keys: readonly string[]): string[] {
  return keys.toSorted().slice(0, MAX_REPORTED);
}

function isSameContent(a: StoredValue, b: StoredValue): boolean {
  if (Buffer.compare(a.value, b.value) === 0) return true;
  const [here, there] = [a, b].map(documentOf);
  // Two JSON documents that differ only in formatting count as equal.
  return here !== undefined && there !== undefined && fieldDifferences(here, there).length === 0;
}

function documentOf({ value }: StoredValue): ReturnType<typeof readDocument> {
  const text = asText(value);
  return text === null ? undefined : readDocument(text);
}

function withFields(here: StoredValue, there: StoredValue, fields: readonly string[]): Uint8Array {
  const merged = takeFields(documentOf(here), documentOf(there), new Set(fields));
  return encode(writeDocument(merged, asText(here.value) ?? ''));
}

function differenceOf([key, { here, there }]: [
  string,
  { here: Valued | undefined; there: StoredValue | undefined },
]): KvDifference {
  const documents = [here, there].map((value) => value && documentOf(value));
  const differences = documents.includes(undefined) ? [] : fieldDifferences(documents[0], documents[1]);
  const shown = (value: unknown): string | null =>
    value === undefined ? null : JSON.stringify(value).slice(0, PREVIEW);
  const preview = (value: StoredValue | undefined): string | null =>
    value === undefined ? null : (asText(value.value)?.slice(0, PREVIEW) ?? null);
  return {
    key,
    state: here === undefined ? 'only-there' : there === undefined ? 'only-here' : 'differs',
    here: preview(here),
    there: preview(there),
    fields: differences
      // Skip a difference at the root, which means that the documents have different types and no field in common.
      .filter(({ path }) => path !== '')
      .slice(0, MAX_FIELDS)
      .map((difference) => ({ path: difference.path, here: shown(difference.here), there: shown(difference.there) })),
  };
}
