import { open } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError, JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { unreadable } from '#basics/node/files/index.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, confirmOption } from '#cli/confirm-loss.ts';
import { problemHandler, followUntil } from '#cli/follow-until.ts';
import { refreshLists, valueOf, waitFor, withLab, type Lab } from '#cli/lab.ts';
import { withoutUntoldFigures } from '#features/bucket/model/untold-figures.ts';
import { REPLICAS, usualReplicas } from '#features/stream/cli/replicas.ts';
import { PIECE_BYTES } from '#platform/protocol/upload.ts';
import { objectError } from '../model/errors.ts';
import { newObjectBucketDraft } from '../model/object-bucket.ts';
import type { ObjectEntry, Transfer } from '../model/object.ts';
import { describeUnusedChunks, REMOVE_CHUNKS } from '../model/unused-chunks.ts';
import { bucketLines, objectLines, transferLine } from './format.ts';

const TRANSFER_MS = 24 * 3_600_000;

interface PutOptions {
  name?: string;
  replace?: boolean;
  chunkSize?: number;
}

export function objectCommand(objects: Command, cli: () => Cli): void {
  objects
    .command('add <bucket>')
    .alias('create')
    .description('create a bucket')
    .option(...REPLICAS)
    .action((bucket: string, options: { replicas?: number }) =>
      withLab(cli(), async (lab) => {
        const draft = {
          ...newObjectBucketDraft(),
          bucket,
          num_replicas: options.replicas ?? (await usualReplicas(lab)),
        };
        const created = await lab.host.call('object.createBucket', draft);
        cli().out.answer(created, () => `Created bucket ${bucket}.`);
      }),
    );

  objects
    .command('ls [bucket]')
    .description('list the buckets, or the objects of one bucket')
    .action((bucket: string | undefined) =>
      withLab(cli(), async (lab) => {
        if (bucket === undefined) {
          await refreshLists(lab, cli());
          const buckets = await valueOf(lab, 'object.buckets', null);
          return cli().out.answer(buckets.map(withoutUntoldFigures), (style) => bucketLines(buckets, style));
        }
        const entries = await listed(lab, bucket);
        cli().out.answer(entries, (style) => objectLines(entries, style));
      }),
    );

  objects
    .command('put <bucket> <file>')
    .description('upload a file')
    .option('--name <name>', 'the name of the object (default: the name of the file)')
    .option('--replace', 'replace an existing object with this name')
    .option('--chunk-size <bytes>', 'the size of each chunk', integer(1, 64_000_000))
    .action((bucket: string, file: string, options: PutOptions) =>
      withLab(cli(), async (lab) => {
        const entry = await put(lab, bucket, file, options);
        cli().out.answer(entry, (style) => objectLines([entry], style));
      }),
    );

  objects
    .command('get <bucket> <name>')
    .description('download an object to a new file and check its digest')
    .option('--out <file>', 'the file to write (default: in this folder)')
    .action((bucket: string, name: string, options: { out?: string }) =>
      withLab(cli(), async (lab) => {
        const path = options.out === undefined ? null : resolve(options.out);
        const { transfer } = await lab.host.call('object.save', {
          bucket,
          name,
          directory: path === null ? process.cwd() : dirname(path),
          fileName: path === null ? null : basename(path),
        });
        const saved = await ended(lab, transfer);
        cli().out.answer(saved, () =>
          saved.digest
            ? `Saved ${name} to ${saved.path}. The digest is correct.`
            : `Saved ${name} to ${saved.path}. The object has no digest, so Jetlab could not check it.`,
        );
      }),
    );

  objects
    .command('rm <bucket> <name>')
    .description('delete an object; you cannot undo this')
    .option(...confirmOption('object'))
    .action((bucket: string, name: string, { confirm }: { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const { revision } = await lab.host.call('object.get', { bucket, name });
        await confirmDeletion(cli(), { name, effect: `This deletes the object ${name} of ${bucket}.` }, confirm);
        const removed = await lab.host.call('object.remove', { bucket, name, revision });
        await lab.host.call('object.purgeRemoved', { id: removed.id });
        cli().out.answer({ bucket, name }, () => `Deleted ${name} from ${bucket}.`);
      }),
    );

  objects
    .command('verify <bucket>')
    .description('check the digest of every object; exit code 1 if an object is damaged')
    .action((bucket: string) =>
      withLab(cli(), async (lab) => {
        const { transfer } = await lab.host.call('object.verifyBucket', { bucket });
        const checked = await ended(lab, transfer);
        const orphans = await lab.host.call('object.orphans', { bucket }).catch(() => null);
        const unused = orphans && {
          uploads: orphans.length,
          chunks: orphans.reduce((sum, { chunks }) => sum + chunks, 0),
        };
        cli().out.answer({ ...checked, unused }, (style) => [
          ...[transferLine(checked, style)].flat(),
          ...(unused === null ? ['Not checked: whether chunks belong to no object. They could not be counted.'] : []),
          ...(unused?.chunks ? [`${bucket} has ${describeUnusedChunks(unused)}. ${REMOVE_CHUNKS}.`] : []),
        ]);
        if (checked.faults.length > 0) process.exitCode = 1;
      }),
    );
}

/** The objects that a bucket has now. */
async function listed(lab: Lab, bucket: string): Promise<ObjectEntry[]> {
  const entries = new Map<string, ObjectEntry>();
  const onProblem = problemHandler();
  await followUntil(lab, 'object.list', { bucket }, (item) => {
    if (item.kind === 'problem') onProblem(item);
    if (item.kind === 'entries') {
      for (const entry of item.entries) entries.set(entry.name, entry);
      for (const name of item.gone) entries.delete(name);
    }
    return item.kind === 'listed';
  });
  return [...entries.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

async function put(lab: Lab, bucket: string, path: string, options: PutOptions): Promise<ObjectEntry> {
  const file = await open(path).catch((error: unknown) => {
    throw commandError(
      'bad-input',
      { name: 'obj put', issues: [unreadable(path, error).message.replace(/\.$/, '')] },
      { cause: error },
    );
  });
  try {
    const stats = await file.stat();
    if (stats.isDirectory()) throw fileError('file-unreadable', { path, reason: 'it is a folder' });
    const name = options.name ?? basename(path);
    const before = await lab.host.call('object.get', { bucket, name }).catch((error: unknown) => {
      if (isJetlabError(error, 'object-not-found')) return null;
      throw error;
    });
    if (before && !options.replace) {
      throw objectError('object-changed', { bucket, name, expected: 0, found: before.revision });
    }
    const { transfer } = await lab.host.call('object.putBegin', {
      bucket,
      name,
      size: stats.size,
      replaces: before?.revision ?? 0,
      chunkSize: options.chunkSize ?? null,
      description: '',
      headers: {},
      metadata: {},
    });
    for await (const piece of file.createReadStream({ highWaterMark: PIECE_BYTES }) as AsyncIterable<Buffer>) {
      await lab.host.call('object.putPiece', { transfer, base64: piece.toString('base64') });
    }
    return await lab.host.call('object.putEnd', { transfer });
  } finally {
    await file.close();
  }
}

/** Waits for the end of a transfer. @throws the error that ended it */
async function ended(lab: Lab, id: string): Promise<Transfer> {
  const list = await waitFor(
    lab,
    'object.transfers',
    null,
    (all) => all.some((item) => item.id === id && item.endedAt !== null),
    { what: 'The transfer', withinMs: TRANSFER_MS },
  );
  const transfer = list.find((item) => item.id === id);
  if (!transfer) throw objectError('transfer-unknown', { id });
  if (transfer.error) throw JetlabError.fromData(transfer.error as ErrorData);
  if (transfer.state === 'cancelled') throw objectError('transfer-cancelled', { name: transfer.name });
  return transfer;
}
