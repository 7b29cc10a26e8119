import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { STREAM_OFFLINE } from '#basics/errors/server-codes.ts';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { checkKnown } from '#features/config/model/stream/checks/known.ts';
import type { ActionListener, FactsOf, TimelineAction } from '#features/event/service/with-timeline.ts';
import { requireKnownToAll } from '#features/target/service/require-known-to-all.ts';
import { requireVersion } from '#features/target/service/require-version.ts';
import type { SubjectNames } from '#features/target/service/subject-names.ts';
import type { Target } from '#features/target/service/target.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { fullPath } from '#platform/workspace/files/full-path.ts';
import { stream as streamPart } from '../contract/stream.ts';
import { describeAfterDeletion, describeAfterRestore } from '../model/broken-copies.ts';
import type { ConsumerSummary } from '../model/consumer.ts';
import type { Losses, Purge, StreamDetail, StreamSummary } from '../model/stream.ts';
import { configVersion } from './config-version.ts';
import { createStream } from './create-stream.ts';
import { deletedSequences } from './deleted-sequences.ts';
import { lostMessages, maxUnprocessed, type Loss } from './losses.ts';
import { measureTraffic } from './measure-traffic.ts';
import { settledMeta } from './meta-quorum.ts';
import { moveSource } from './move-source.ts';
import { editFacts } from './own-config.ts';
import { describeWithoutServer } from './own-config.ts';
import { purgeStream } from './purge-stream.ts';
import { readCopiers } from './read-copiers.ts';
import { readStream, subjectCounts } from './read-stream.ts';
import { removeStream } from './remove-stream.ts';
import { requireAssetName, requireStreamUp, whyDown } from './require-up.ts';
import { readBackup } from './snapshot/backup-folder.ts';
import type { SnapshotService } from './snapshot/snapshot-service.ts';
import type { Transfers } from './snapshot/transfers.ts';
import { streamWithAnyOf } from './stream-names.ts';
import { sealStream, UPDATE_TIMEOUT_MS, updateStream } from './update-stream.ts';
import { withCapacity } from './with-capacity.ts';

/** What the handlers of the stream commands need from `StreamService`. */
export interface StreamParts {
  target: Target;
  snapshots: SnapshotService;
  names: SubjectNames;
  transfers: Transfers;
  listener: ActionListener;
  list(): StreamSummary[];
  consumersOf(stream: string): ConsumerSummary[];
  runAction<T>(action: TimelineAction, run: () => Promise<T>, factsOf?: FactsOf<T>): Promise<T>;
  /** Resolves when the topic `stream.list` includes the stream. */
  listed(name: string): Promise<void>;
}

/** Maximum number of deleted sequences to count one by one. */
const MAX_HOLES = 200_000;

type Lists = 'stream.list' | 'stream.lastKnown';

/** Serves the stream part of the contract, except for the topics `stream.list` and `stream.lastKnown`. */
export function streamHandlers(parts: StreamParts): Omit<Served<typeof streamPart>, Lists> {
  const { target, snapshots, transfers, names } = parts;
  /** Returns the account's session for a request about this stream. Throws if the stream cannot respond. */
  const up = (name: string) => {
    const { account } = target.run;
    requireAssetName('stream', name);
    requireStreamUp(target.status.groups.value, name);
    return account;
  };

  /** The stream's last known figures; `null` if no server has reported any. */
  const lastReported = (name: string) => parts.list().find((item) => item.name === name && !item.untold) ?? null;

  const copiers = (origin: string) => readCopiers(target, origin, () => configsOf(target));

  async function lossesOf(name: string, what: Loss): Promise<Losses> {
    const { account } = target.run;
    requireAssetName('stream', name);
    const detail = await readIfUp(parts, name);
    if (what.kind === 'purge' && detail === null) up(name);
    const known = lastReported(name);
    const undo = what.kind === 'seal' ? NO_UNDO_OF_SEAL : await snapshots.undoOf(detail);
    // Only a deletion loses consumers. A purge and a seal keep them.
    const consumers = what.kind === 'remove' ? (detail?.state.consumers ?? known?.consumers ?? null) : 0;
    const unprocessed = what.kind === 'seal' ? null : maxUnprocessed(parts.consumersOf(name));
    const copies = what.kind === 'remove' ? describeAfterDeletion(name, await copiers(name)) : [];
    // Without a response from the leader, report the counts as unknown. The last polled counts would miss any messages
    // that arrived between that poll and the failure.
    if (detail === null) return { messages: null, bytes: null, consumers, unprocessed, copies, undo };
    const subject = what.kind === 'purge' ? (what.purge.subject ?? '') : '';
    const counted = subject === '' ? null : await subjectCounts(account, name, subject);
    const matching =
      counted?.whole === true ? [...counted.counts.values()].reduce((sum, count) => sum + count, 0) : null;
    const before = what.kind === 'purge' && subject === '' ? what.purge.before : undefined;
    const holesBefore = before === undefined ? 0 : await holes(parts, detail, before);
    const messages = lostMessages(what, detail.state, { matching, holesBefore });
    return { messages, bytes: what.kind === 'seal' ? 0 : detail.state.bytes, consumers, unprocessed, copies, undo };
  }

  return serve(rest(streamPart), {
    'stream.create': async (config, { actor }) => {
      const { account } = target.run;
      requireKnownToAll(target.watch, (checkContext) => checkKnown(config, checkContext));
      names.requireNewNames(config.name, config.subjects ?? []);
      const action = { kind: 'stream.create', by: actor, stream: config.name } as const;
      const created = await parts
        .runAction(action, async () => createStream(account, config, await settledMeta(target)))
        .catch((refusal: unknown) => {
          throw withCapacity(withOfflineOwner(refusal, target.status.groups.value), config, target.watch.answers);
        });
      await parts.listed(created.name);
      return created;
    },
    'stream.get': ({ name }) => readStream(up(name), name),
    'stream.bySubject': ({ subject }) => streamWithAnyOf(target.run.account, [subject]),
    'stream.configs': () => configsOf(target),
    'stream.update': async ({ config, revision }, { actor }) => {
      const account = up(config.name);
      requireKnownToAll(target.watch, (checkContext) => checkKnown(config, checkContext));
      names.requireNewNames(config.name, config.subjects ?? []);
      const action = { kind: 'stream.update', by: actor, stream: config.name } as const;
      const detail = await parts.runAction(
        action,
        () =>
          snapshots.updateWithSnapshot(config, async () =>
            updateStream(account, config, revision, await settledMeta(target)),
          ),
        (updated) => editFacts(revision, updated),
      );
      target.runOrNull?.pollNow();
      return detail;
    },
    'stream.brokenCopies': async ({ from, name }) => {
      const { file } = await readBackup('folder' in from ? fullPath(from.folder) : snapshots.folderOf(from.snapshot));
      const origin = name ?? file.config.name;
      return describeAfterRestore(origin, Number(file.state['last_seq']) || 0, await copiers(origin));
    },
    'stream.move': ({ name }) => moveSource(async () => (await readStream(up(name), name)).move),
    'stream.configVersion': (of) => configVersion(target.watch, of),
    'stream.cancelMove': async ({ name }) => {
      requireVersion(target, 'cancelling a move', '2.15.0');
      const context = {
        request: `the cancellation of the move of ${name}`,
        stream: name,
        timeoutMs: UPDATE_TIMEOUT_MS,
      };
      await up(name).api.cancelStreamMove(name, context);
    },
    'stream.measure': (what) => measureTraffic(target, what),
    'stream.losses': ({ name, what }) => lossesOf(name, what),
    'stream.subjects': async ({ name, filter, limit }) => {
      const { counts, total, whole } = await subjectCounts(up(name), name, filter === '' ? '>' : filter);
      const all = [...counts].toSorted((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1));
      return {
        subjects: all.slice(0, limit).map(([subject, messages]) => ({ subject, messages })),
        total,
        messages: all.reduce((sum, [, messages]) => sum + messages, 0),
        truncated: !whole || all.length > limit,
      };
    },
    'stream.purge': async ({ name, confirm, purge }, { actor }) => {
      requireConfirmed(confirm, name);
      const account = up(name);
      const run = async () => {
        const snapshot = await snapshots.takeBefore(name, ['purged', ...purgeWords(purge)].join(' '));
        const messages = await snapshots.forgetIfRefused(snapshot, () => purgeStream(account, name, purge));
        target.runOrNull?.pollNow();
        return { messages, snapshot };
      };
      return parts.runAction(
        { kind: 'stream.purge', by: actor, stream: name, part: purgeWords(purge).join(' ') },
        run,
        ({ messages, snapshot }) => ({
          purged: messages,
          ...(snapshot && { snapshot }),
        }),
      );
    },
    'stream.seal': ({ name, confirm }, { actor }) => {
      requireConfirmed(confirm, name);
      const account = up(name);
      return parts.runAction({ kind: 'stream.seal', by: actor, stream: name }, async () =>
        sealStream(account, name, await settledMeta(target)),
      );
    },
    'stream.remove': async ({ name, confirm }, { actor }) => {
      requireConfirmed(confirm, name);
      const { account } = target.run;
      requireAssetName('stream', name);
      const lost = await parts.runAction({ kind: 'stream.remove', by: actor, stream: name }, async () => {
        const isUp = (await readIfUp(parts, name)) !== null;
        const remove = async () => removeStream(account, name, await settledMeta(target), !isUp);
        return isUp ? snapshots.deleteWithSnapshot(name, 'deleted', remove) : { ...(await remove()), snapshot: null };
      });
      target.runOrNull?.pollNow();
      return lost;
    },
    'stream.backup': (input) => transfers.backup(up(input.name), input),
    'stream.restore': (input, { actor }) =>
      transfers.restore(target.run.account, { ...input, by: actor }, parts.listener),
    'stream.transfers': () => transfers.list,
    'stream.cancelTransfer': ({ id }) => transfers.cancel(id),
    'stream.backups': () => transfers.backups(),
  });
}

const NO_UNDO_OF_SEAL: Losses['undo'] = { can: 'no-undo', reason: 'You cannot unseal a stream.' };

function rest<T extends Record<Lists, unknown>>(part: T): Omit<T, Lists> {
  const { 'stream.list': _, 'stream.lastKnown': _known, ...others } = part;
  return others;
}

/** Reads the stream. Returns `null` at once if its replicas are down, and also after a timeout. */
async function readIfUp({ target }: StreamParts, name: string): Promise<StreamDetail | null> {
  try {
    requireStreamUp(target.status.groups.value, name);
    return await readStream(target.run.account, name);
  } catch (error) {
    if (error instanceof JetlabError && UNANSWERED.has(error.code)) return null;
    // If a stream's servers are gone, or it has no member left, the meta leader responds with "stream is offline".
    if (isJetlabError(error, 'server-refused') && error.details.serverCode === STREAM_OFFLINE) return null;
    throw error;
  }
}

const UNANSWERED = new Set(['stream-offline', 'no-leader', 'server-timeout', 'server-disconnected']);

/** Number of deleted sequences below `before`; `null` if there are too many to count. */
async function holes({ target }: StreamParts, detail: StreamDetail, before: number): Promise<number | null> {
  const { state, config } = detail;
  if (state.deleted === 0) return 0;
  if (state.deleted > MAX_HOLES) return null;
  const deleted = await deletedSequences(target.run.account, config.name);
  return deleted && deleted.filter((sequence) => sequence < before).length;
}

/**
 * Returns the complete configuration of each stream, from the nodes' last responses. Any node's report will do, because
 * leader and followers have the same configuration.
 */
function configsOf(target: Target): StreamConfig[] {
  const found = new Map<string, StreamConfig>();
  for (const { jsz } of target.watch.answers) {
    for (const account of jsz?.account_details ?? []) {
      for (const { name, config } of account.stream_detail) {
        const parsed = found.has(name) ? null : StreamConfig.safeParse({ ...config, name });
        if (parsed?.success) found.set(name, describeWithoutServer(parsed.data));
      }
    }
  }
  return [...found.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * If the other stream in a `subject-overlap` error is offline, adds that fact to the error, because an offline stream
 * is hard to find.
 */
function withOfflineOwner(refusal: unknown, groups: readonly RaftGroup[]): unknown {
  if (!isJetlabError(refusal, 'subject-overlap') || refusal.details.other === null) return refusal;
  const why = whyDown(groups, refusal.details.other);
  return why === null ? refusal : natsError('subject-overlap', { ...refusal.details, down: why.details.down });
}

/** Which messages a purge deletes; nothing if it deletes all. */
function purgeWords({ subject, before, keep }: Purge): string[] {
  return [subject && `on ${subject}`, before && `below ${before}`, keep && `except for the newest ${keep}`].filter(
    (words) => typeof words === 'string' && words !== '',
  ) as string[];
}
