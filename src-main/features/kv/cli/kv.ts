import { Option, type Command } from 'commander';
import { JetlabError } from '#basics/errors/errors.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { integer, parsedBy } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, confirmOption } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { followUntil, problemHandler } from '#cli/follow-until.ts';
import { refreshLists, valueOf, withLab, type Lab } from '#cli/lab.ts';
import { readBytes } from '#cli/text-file.ts';
import { withoutUntoldFigures } from '#features/bucket/model/untold-figures.ts';
import type { ItemOf } from '#features/contracts.ts';
import { remarkMisfit } from '#features/message/cli/remark-misfit.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import { PAYLOAD_FILE } from '#features/message/model/payload-limit.ts';
import { ttlHeader, ttlMillis, ttlText } from '#features/message/model/ttl.ts';
import { REPLICAS, usualReplicas } from '#features/stream/cli/replicas.ts';
import { ledBy } from '#features/target/cli/led-by.ts';
import { putValue } from '../contract/upload.ts';
import { kvError } from '../model/errors.ts';
import { keyStateOf } from '../model/key-state.ts';
import type { KvExpect } from '../model/kv-entry.ts';
import { kvStreamName } from '../model/kv-key.ts';
import { bucketLines, historyLines, keyLine, type KeyLine } from './format.ts';
import { addKvCompactCommand } from './kv-compact.ts';
import { withKeyCounts } from './kv-counts.ts';
import { addKvDiffCommand } from './kv-diff.ts';
import { addKvExportCommand } from './kv-export.ts';
import { addKvImportCommand } from './kv-import.ts';
import { leaderFirst } from './leader-first.ts';

const ONLY_REVISION = [
  '--revision <n>',
  'only if this is still the newest revision of the key',
  integer(0, Number.MAX_SAFE_INTEGER),
] as const;

interface WriteOptions {
  revision?: number;
  create?: boolean;
  ttl?: string;
}

export function kvCommand(kv: Command, cli: () => Cli): void {
  kv.command('ls [bucket] [pattern]')
    .description('list the buckets, or the keys of one bucket; PATTERN can contain * and >')
    .option('--search <text>', 'only keys that contain this text')
    .option('--deleted', 'include deleted keys')
    .action(
      (bucket: string | undefined, pattern: string | undefined, options: { search?: string; deleted?: boolean }) =>
        withLab(cli(), (lab) =>
          bucket === undefined ? listBuckets(lab, cli()) : listKeys(lab, cli(), bucket, pattern, options),
        ),
    );

  kv.command('add <bucket>')
    .alias('create')
    .description('create a bucket; fails if the bucket already exists')
    .option('--history <n>', 'how many revisions of each key to keep', integer(1, 64), 1)
    .option('--ttl <duration>', 'how long to keep values: 30s, 24h; 0 means for ever', parsedBy(parseDuration), 0)
    .option(
      '--marker-ttl <duration>',
      'how long to keep the delete markers of expired keys; also allows a TTL for each key',
      parsedBy(parseDuration),
      0,
    )
    .option(...REPLICAS)
    .addOption(new Option('--storage <kind>', 'where to store the values').choices(['file', 'memory']).default('file'))
    .action(
      (
        bucket: string,
        options: { history: number; ttl: number; markerTtl: number; replicas?: number; storage: 'file' | 'memory' },
      ) =>
        withLab(cli(), async (lab) => {
          const { newKvDraft } = await import('../model/kv-config.ts');
          const replicas = options.replicas ?? (await usualReplicas(lab));
          const created = await lab.host.call('kv.createBucket', newKvDraft({ bucket, ...options, replicas }));
          cli().out.answer(created, () => `Created ${created.bucket}${ledBy(created.leader)}.`);
        }),
    );

  kv.command('get <bucket> <key>')
    .description('print the value of a key, byte for byte')
    .option('--revision <n>', 'an older revision', integer(1, Number.MAX_SAFE_INTEGER))
    .option('--leader', 'fail if the leader does not answer, instead of reading from another replica')
    .action((bucket: string, key: string, options: { revision?: number; leader?: boolean }) =>
      withLab(cli(), async (lab) => {
        const { revision } = options;
        const { entry, source } = await leaderFirst(cli(), options, (from) =>
          lab.host.call('kv.get', { bucket, key, from, revision }),
        );
        if (entry === null || entry.operation !== 'put') {
          throw kvError('key-not-found', { bucket, key, why: entry?.operation ?? 'no revision' });
        }
        const bytes = Buffer.from(entry.value, 'base64');
        if (cli().out.isJson) cli().out.answer({ ...entry, text: asText(bytes), source }, () => []);
        else cli().out.data(bytes);
      }),
    );

  kv.command('put <bucket> <key> [value]')
    .description('store a value; without VALUE, read it from standard input')
    .option(...ONLY_REVISION)
    .option('--create', 'only if the key does not exist')
    .option('--ttl <duration>', 'how long to keep this value, if the bucket allows it; without it, an earlier TTL ends')
    .action((bucket: string, key: string, value: string | undefined, options: WriteOptions) =>
      withLab(cli(), async (lab) => {
        const bytes = value === undefined ? readBytes('-', PAYLOAD_FILE) : Buffer.from(value);
        const ttl = options.ttl === undefined ? {} : { ttl: options.ttl };
        const ended = options.ttl === undefined && !options.create ? await ttlOf(lab, bucket, key) : '';
        const stored = await putValue(
          lab.host,
          { bucket, key, expect: expectOf(options), ...ttl },
          bytes.toString('base64'),
        );
        cli().out.answer({ key, ...stored }, () => `Stored ${key} as revision ${formatCount(stored.revision)}.`);
        await remarkMisfit(cli(), lab, { subject: subjectOfKey(bucket, key), bytes });
        if (options.ttl !== undefined) await remarkRaisedTtl(lab, cli(), { bucket, key, asked: options.ttl });
        if (ended !== '')
          cli().out.remark(
            `The TTL of ${ended} has ended: ${key} now has none of its own. To keep it, put the value with --ttl ${ended}.`,
          );
      }),
    );

  kv.command('del <bucket> <key>')
    .description('delete a key; the bucket keeps its history, if it has one')
    .option(...ONLY_REVISION)
    .option(...confirmOption('key'))
    .action((bucket: string, key: string, options: WriteOptions & { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        // Ignore the error if the bucket does not respond. The deletion then fails with that error anyway.
        const stream = await lab.host.call('stream.get', { name: kvStreamName(bucket) }).catch(() => null);
        const effect = `${bucket} keeps no history, so this deletes the value of ${key}.`;
        if (stream?.config.max_msgs_per_subject === 1)
          await confirmDeletion(cli(), { name: key, effect }, options.confirm);
        const { revision } = await lab.host.call('kv.delete', { bucket, key, expect: expectOf(options) });
        cli().out.answer(
          { key, revision },
          () => `Deleted ${key}. Its delete marker is revision ${formatCount(revision)}.`,
        );
      }),
    );

  kv.command('purge <bucket> <key>')
    .description('delete a key and all its revisions; you cannot undo this')
    .option(...ONLY_REVISION)
    .option(...confirmOption('key'))
    .action((bucket: string, key: string, options: WriteOptions & { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const { revisions } = await lab.host.call('kv.history', { bucket, key, from: 'leader' });
        const effect = `This deletes the key ${key} of ${bucket} with ${formatCountOf(revisions.length, 'revision')}.`;
        if (revisions.length > 0) await confirmDeletion(cli(), { name: key, effect }, options.confirm);
        const purged = await lab.host.call('kv.purge', { bucket, key, expect: expectOf(options) });
        cli().out.answer(
          { key, ...purged },
          () => `Purged ${key}: ${formatCountOf(purged.removed, 'message')} removed.`,
        );
      }),
    );

  addKvCompactCommand(kv, cli);

  kv.command('history <bucket> <key>')
    .description('list the revisions of a key, newest first')
    .option('--leader', 'fail if the leader does not answer, instead of reading from another replica')
    .action((bucket: string, key: string, options: { leader?: boolean }) =>
      withLab(cli(), async (lab) => {
        const history = await leaderFirst(cli(), options, (from) => lab.host.call('kv.history', { bucket, key, from }));
        cli().out.answer(history, (style) => historyLines(key, history, style));
      }),
    );

  kv.command('watch <bucket> [pattern]')
    .description('print each change until you press Ctrl C')
    .option('--all', 'print the existing keys first')
    .action((bucket: string, pattern: string | undefined, options: { all?: boolean }) =>
      withLab(cli(), (lab) => watch(lab, cli(), bucket, pattern ?? '>', options.all === true)),
    );

  addKvImportCommand(kv, cli);
  addKvDiffCommand(kv, cli);
  addKvExportCommand(kv, cli);
}

async function listBuckets(lab: Lab, cli: Cli): Promise<void> {
  await refreshLists(lab, cli);
  const buckets = await withKeyCounts(lab, await valueOf(lab, 'kv.buckets', null));
  cli.out.answer(buckets.map(withoutUntoldFigures), (style) => bucketLines(buckets, style));
}

async function listKeys(
  lab: Lab,
  cli: Cli,
  bucket: string,
  pattern: string | undefined,
  options: { search?: string; deleted?: boolean },
): Promise<void> {
  const keys = new Map<string, KeyLine>();
  const params = { bucket, pattern: pattern ?? '>', contains: options.search ?? '' };
  const onProblem = problemHandler();
  await followUntil(lab, 'kv.keys', params, (item) => {
    if (item.kind === 'problem') onProblem(item);
    if (item.kind === 'rows') for (const line of linesOf(item)) keys.set(line.key, line);
    return item.kind === 'listed';
  });
  const shown = [...keys.values()]
    .filter(({ operation }) => options.deleted || operation === 'put')
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  cli.out.answer(shown, (style) =>
    shown.length === 0 ? ['No keys.'] : shown.map((line) => (options.deleted ? keyLine(line, style) : line.key)),
  );
}

async function watch(lab: Lab, cli: Cli, bucket: string, pattern: string, all: boolean): Promise<void> {
  cli.interrupt.endWithReader();
  const interrupted = cli.interrupt.requested();
  const failed = Promise.withResolvers<never>();
  // Loaded here, so that `kv get` starts quickly.
  const { Outage } = await import('#cli/outage.ts');
  const outage = new Outage(cli);
  let [reported, isListed, newest] = [0, false, 0];
  const stop = lab.host.follow('kv.keys', { bucket, pattern }, ({ items }) => {
    for (const item of items) {
      if (item.kind === 'problem') {
        const error = JetlabError.fromData(item.error as never);
        // Keep watching during an outage. When the lab is resized or changes its login mode, the bucket is missing
        // until Jetlab has restored it.
        if (item.isFinal && !(isListed && outage.isOn)) failed.reject(error);
        else outage.note(error, true);
      }
      if (item.kind === 'begin' || item.kind === 'resumed') outage.end();
      if (item.kind === 'listed') isListed = true;
      if (item.kind !== 'rows') continue;
      // After a restore, the feed lists all keys again. Print only the entries that are newer than all earlier ones.
      const isShown = ({ time }: KeyLine) => item.live || (isListed ? time > newest : all);
      for (const line of linesOf(item)) if (isShown(line)) cli.out.item(line, (style) => keyLine(line, style));
      newest = item.times.reduce((max, time) => Math.max(max, time), newest);
      if (!item.live) continue;
      reported += item.keys.length;
      if (item.changes > reported)
        cli.out.remark(`${formatCountOf(item.changes - reported, 'change')} came too fast and are not shown.`);
      reported = item.changes;
    }
  });
  try {
    await Promise.race([interrupted, failed.promise, lab.lost]);
    process.exitCode = EXIT.interrupted;
  } finally {
    stop();
  }
}

/** The TTL of the current value; empty if there is none, or if it is unknown. */
async function ttlOf(lab: Lab, bucket: string, key: string): Promise<string> {
  const read = await lab.host.call('kv.get', { bucket, key }).catch(() => null);
  return read?.entry?.operation === 'put' ? ttlText(read.entry.ttl) : '';
}

/** Tells the user if the server stored a longer TTL than requested, as it does in a bucket with a history. */
async function remarkRaisedTtl(
  lab: Lab,
  cli: Cli,
  { bucket, key, asked }: { bucket: string; key: string; asked: string },
): Promise<void> {
  const read = await lab.host.call('kv.get', { bucket, key, from: 'leader' }).catch(() => null);
  const stored = read?.entry?.operation === 'put' ? (read.entry.ttl ?? '') : '';
  if ((ttlMillis(stored) ?? 0) > (ttlMillis(ttlHeader(asked)) ?? Infinity))
    cli.out.remark(
      `${key} has a TTL of ${ttlText(stored)}, not ${asked}: in a bucket with a history, the server raises a TTL to that of the markers.`,
    );
}

function expectOf({ revision, create }: WriteOptions): KvExpect {
  if (create) return { at: 'absent' };
  return revision === undefined ? { at: 'any' } : { at: 'revision', revision };
}

function* linesOf(item: Extract<ItemOf<'kv.keys'>, { kind: 'rows' }>): Generator<KeyLine> {
  for (const [i, key] of item.keys.entries()) {
    yield {
      key,
      revision: item.revisions[i] ?? 0,
      time: item.times[i] ?? 0,
      size: item.sizes[i] ?? 0,
      operation: keyStateOf(item.operations[i]),
    };
  }
}

function asText(bytes: Buffer): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
