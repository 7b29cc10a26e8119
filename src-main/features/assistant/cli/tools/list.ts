import { z } from 'zod';
import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { formatCount } from '#basics/text/count.ts';
import { unreportedOf, type ReportingService } from '#basics/text/unreported.ts';
import { problemHandler, followUntil } from '#cli/follow-until.ts';
import { refreshLists, valueOf, type Lab } from '#cli/lab.ts';
import { DATA_NOTICE, pageOf } from '../../model/answer.ts';
import { valueOfOther } from '../other-features.ts';
import { badInput, tool } from '../tool.ts';

/** One row of a list. Its `name` can be passed to other tools. */
type Row = { name: string } & Record<string, unknown>;
/** The rows of a list. If the list is incomplete, `partOnly` says why. */
type Listed = Row[] | { rows: Row[]; partOnly: string | undefined };

const MAX_SUBJECTS = 10_000;

const LISTS = {
  async streams(lab) {
    const streams = await valueOf(lab, 'stream.list', null);
    return streams
      .filter(({ name }) => !isBucketStream(name))
      .map(({ name, subjects, messages, bytes, consumers, num_replicas: replicas, leader, stale, untold }) => ({
        name,
        subjects,
        replicas,
        leader,
        stale: stale || undefined,
        ...(untold ? { messages: null } : { messages, bytes, consumers }),
      }));
  },
  async consumers(lab, stream) {
    // Make this request only to get an error if the stream does not exist. The list of consumers would just be empty in
    // that case.
    if (stream !== undefined) await lab.host.call('stream.subjects', { name: stream, filter: '_', limit: 1 });
    const consumers = await valueOf(lab, 'consumer.list', { stream: stream ?? null });
    return consumers.map(({ stream: of, name, filters, figures, trouble, stale, untold }) => ({
      name: `${of}/${name}`,
      trouble: trouble.text ?? undefined,
      stale: stale || undefined,
      ...(untold
        ? { pending: null }
        : {
            filters,
            pending: figures.num_pending,
            inFlight: figures.num_ack_pending,
            redelivered: figures.num_redelivered,
          }),
    }));
  },
  async subjects(lab, stream) {
    const input = { name: required(stream, 'stream'), filter: '>', limit: MAX_SUBJECTS };
    const { subjects, total, truncated } = await lab.host.call('stream.subjects', input);
    const rows = subjects.map(({ subject, messages }) => ({ name: subject, messages }));
    return {
      rows,
      partOnly: truncated ? `These are ${formatCount(rows.length)} of ${formatCount(total)} subjects.` : undefined,
    };
  },
  async buckets(lab) {
    const [kv, objects] = await Promise.all([valueOf(lab, 'kv.buckets', null), valueOf(lab, 'object.buckets', null)]);
    return [
      ...kv.map(({ config, messages, bytes, leader, stale, untold }) => ({
        name: `kv/${config.bucket}`,
        revisions: untold ? null : messages,
        bytes: untold ? null : bytes,
        leader,
        stale: stale || undefined,
      })),
      ...objects.map(({ config, bytes, leader, stale, untold }) => ({
        name: `object/${config.bucket}`,
        bytes: untold ? null : bytes,
        leader,
        stale: stale || undefined,
      })),
    ];
  },
  async keys(lab, bucket) {
    const [keys, onProblem] = [new Map<string, Row>(), problemHandler()];
    await followUntil(lab, 'kv.keys', { bucket: required(bucket, 'bucket').replace(/^kv\//, '') }, (item) => {
      if (item.kind === 'problem') onProblem(item);
      if (item.kind !== 'rows') return item.kind === 'listed';
      for (const [i, name] of item.keys.entries()) {
        if (item.operations[i] === 'p') keys.set(name, { name, revision: item.revisions[i], size: item.sizes[i] });
        else keys.delete(name);
      }
      return false;
    });
    return byName(keys);
  },
  async objects(lab, bucket) {
    const [objects, onProblem] = [new Map<string, Row>(), problemHandler()];
    await followUntil(lab, 'object.list', { bucket: required(bucket, 'bucket').replace(/^object\//, '') }, (item) => {
      if (item.kind === 'problem') onProblem(item);
      if (item.kind !== 'entries') return item.kind === 'listed';
      for (const { name, size, time } of item.entries) objects.set(name, { name, size, time });
      for (const name of item.gone) objects.delete(name);
      return false;
    });
    return byName(objects);
  },
  async services(lab) {
    type Found = { lookedAt: number | null; services: (Row & ReportingService)[] };
    const { services } = await valueOfOther<Found>(lab, 'service.list', ({ lookedAt }) => lookedAt !== null);
    const gaps = services.flatMap((service) => {
      const unreported = unreportedOf(service);
      return unreported === null ? [] : `${service.name}: ${unreported}.`;
    });
    const howToRead = 'Beside hasUnknownFigures or hasUnknownEndpoints, 0 and [] mean unknown.';
    return { rows: services, partOnly: gaps.length > 0 ? [...gaps, howToRead].join(' ') : undefined };
  },
  async programs(lab) {
    const programs = await valueOf(lab, 'program.list', null);
    return programs.map(({ name, language, nodes, notWatched }) => ({
      name,
      language,
      nodes,
      notWatched: notWatched ?? undefined,
    }));
  },
  async dead_letters({ host }, stream) {
    const { letters, next } = await host.call('deadLetters.list', {
      before: null,
      stream: stream ?? null,
      consumer: null,
      limit: 100,
    });
    const rows = letters.map(({ stream: of, consumer, streamSeq: seq, kind, deliveries, at }) => ({
      name: `${of}/${consumer}`,
      seq,
      kind,
      deliveries,
      at,
    }));
    return { rows, partOnly: next === null ? undefined : 'These are the newest 100.' };
  },
  async experiments(lab) {
    const files = await valueOfOther<{ file: string; hypothesis: string }[]>(lab, 'experiment.files');
    return files.map(({ file, hypothesis }) => ({ name: file.replace(/\.yaml$/, ''), hypothesis }));
  },
} satisfies Record<string, (lab: Lab, of: string | undefined) => Promise<Listed>>;

/** The kinds of lists that do not come from the servers, and so can be returned while the lab is stopped. */
const WITHOUT_SERVERS = new Set(['programs', 'experiments']);

export const list = tool({
  name: 'list',
  title: 'List things',
  description:
    'One page of a list. consumers come with their trouble, worst first. subjects counts the messages of a stream by subject. buckets are key-value and object stores. services answer on $SRV. programs are connected to the lab. dead_letters are messages that consumers gave up; they need a stream on $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.> and …MSG_TERMINATED.>. experiments are for run_experiment.',
  input: z.strictObject({
    what: z.enum(Object.keys(LISTS) as (keyof typeof LISTS)[]),
    of: z
      .string()
      .optional()
      .describe('the bucket of keys and objects; the stream of subjects, consumers and dead_letters'),
    match: z
      .string()
      .optional()
      .describe('only those with this text in their name, subjects or hypothesis, in any case'),
    limit: z.number().int().min(1).max(200).default(30),
    offset: z.number().int().min(0).default(0),
  }),
  does: 'reads',
  async run({ what, of, match = '', ...page }, call) {
    const lab = await call.lab();
    if (!WITHOUT_SERVERS.has(what)) await refreshLists(lab, call.session.cli);
    const listed: Listed = await LISTS[what](lab, of);
    const { rows, partOnly } = Array.isArray(listed) ? { rows: listed, partOnly: undefined } : listed;
    const matching = rows.filter((row) => wordsOf(row).includes(match.toLowerCase()));
    return { notice: matching.length > 0 ? DATA_NOTICE : undefined, ...pageOf(matching, page), partOnly };
  },
});

function wordsOf({ name, subjects, filters, hypothesis }: Row): string {
  return [name, subjects, filters, hypothesis]
    .flat()
    .filter((item) => typeof item === 'string')
    .join(' ')
    .toLowerCase();
}

function required(of: string | undefined, what: string): string {
  if (of === undefined) throw badInput('list', `name the ${what} with "of"`);
  return of;
}

function byName(rows: Map<string, Row>): Row[] {
  return [...rows.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
