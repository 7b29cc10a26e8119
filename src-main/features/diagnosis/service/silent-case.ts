import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { CONSUMER_OFFLINE, STREAM_OFFLINE } from '#basics/errors/server-codes.ts';
import { isSlip } from '#basics/subject/near-miss.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import { listConsumers } from '#features/stream/service/consumer-requests.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import { isStranded } from '#features/target/service/stranded.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import type { SilentCase } from '../model/silence.ts';
import { recentChanges } from './changes/recent-changes.ts';
import { snapshotOfDeleted } from './deleted-stream.ts';
import { lifetimeOf, readCalls } from './read-calls.ts';
import { membersOf, membersOfSilentStream, optional, replicasOf, withLeader } from './servers.ts';
import type { Sources } from './sources.ts';
import { sampleStream } from './stream-flow.ts';

const MAX_NEAR = 3;

type Key = Pick<SilentCase, 'stream' | 'consumer'>;

/**
 * Builds the `SilentCase` of a consumer whose info request failed with `error`. Rethrows `error` unless it means that
 * the stream or consumer is missing or does not respond.
 */
export async function silentCase(sources: Sources, { stream, consumer }: Key, error: unknown): Promise<SilentCase> {
  if (!(error instanceof JetlabError)) throw error;
  const { target, past } = sources;
  const { account } = target.run;
  const what = isJetlabError(error, 'stream-not-found')
    ? 'no-stream'
    : isJetlabError(error, 'consumer-not-found')
      ? 'no-consumer'
      : 'silent';
  if (what === 'silent' && !isTransient(error) && !isOffline(error)) throw error;
  const names =
    what === 'silent'
      ? []
      : await (what === 'no-stream' ? streamNames(account) : listConsumers(account, stream, 'NAMES')).catch(() => []);
  const own = what === 'no-stream' ? stream : consumer;
  const members = membersOf(target, consumerGroupId(stream, consumer));
  const needsMembers = what === 'silent' && members.length === 0;
  const [sample, ofSilentStream] = await Promise.all([
    what === 'no-consumer' || needsMembers ? optional(sampleStream(account, stream), null) : null,
    needsMembers ? membersOfSilentStream(target, stream) : [],
  ]);
  const ofStream =
    ofSilentStream.length === 0 && sample
      ? withLeader(sample.detail.cluster.leader, replicasOf(target, sample.info))
      : ofSilentStream;
  const calls =
    what === 'no-consumer' && sample
      ? await readCalls(target, {
          ...lifetimeOf(stream, sample.detail.created),
          consumers: [{ name: consumer, createdAt: 0 }],
        })
      : undefined;
  return {
    kind: 'silent',
    stream,
    consumer,
    what,
    said: error.message,
    now: Date.now(),
    ...(isStranded(target, stream) && { isStranded: true }),
    ...(what === 'no-stream' && { snapshot: await snapshotOfDeleted(sources, [stream]) }),
    // Leave out the description and the metadata, because users share case files.
    ...(sample && { streamConfig: { ...sample.detail.config, description: undefined, metadata: undefined } }),
    ...(calls && {
      deletedBy: calls.consumers[0]?.deletedBy ?? null,
      refusedTo: calls.consumers[0]?.refusedTo ?? null,
    }),
    changes: await optional(recentChanges(past, { stream, consumer }), null),
    replicas: what === 'silent' ? (needsMembers ? ofStream : members) : [],
    ...(needsMembers && { areOfStream: true }),
    nearest: names.filter((name) => typeof name === 'string' && isSlip(name, own)).slice(0, MAX_NEAR) as string[],
  };
}

function isOffline(error: JetlabError): boolean {
  if (!isJetlabError(error, 'server-refused')) return isJetlabError(error, 'stream-offline');
  return error.details.serverCode === STREAM_OFFLINE || error.details.serverCode === CONSUMER_OFFLINE;
}

/** Builds the `SilentCase` of a consumer whose configuration the cluster has, but that no server runs. */
export function notRunningCase(key: Key): SilentCase {
  const said = 'The servers answer for this name with a configuration, but without a leader or a position.';
  const facts = { said, now: Date.now(), replicas: [], nearest: [] };
  return { kind: 'silent', ...key, what: 'no-consumer', isNotRunning: true, ...facts };
}
