import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { checkStreamConfig } from '#features/config/model/stream/check.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { streamError } from '../model/errors.ts';
import type { StreamDetail } from '../model/stream.ts';
import { explained, LAB } from './format-refusal.ts';
import { requireMetaQuorum } from './meta-quorum.ts';
import { changedFields, wireConfig } from './own-config.ts';
import { readStream } from './read-stream.ts';
import { streamDetail } from './stream-info.ts';

export const UPDATE_TIMEOUT_MS = 12_000;

/**
 * Replaces the whole configuration. Missing fields get the server's defaults.
 *
 * @param revision the revision of the configuration that the user has edited; `null` overwrites any change made since
 * @throws JetlabError `changed-meanwhile` with the fields, `no-quorum`, `stream-not-found`, `invalid-config`,
 * `subject-overlap`, `no-suitable-peers`, `server-refused`, `server-timeout`
 */
export async function updateStream(
  account: AccountSession,
  config: StreamConfig,
  revision: string | null,
  meta: RaftGroup | null,
): Promise<StreamDetail> {
  requireMetaQuorum(meta);
  if (revision !== null) {
    const now = await readStream(account, config.name);
    const fields = changedFields(revision, now.revision);
    if (fields.length > 0) throw streamError('changed-meanwhile', { what: config.name, fields });
  }
  const context = { request: `the change of ${config.name}`, stream: config.name, timeoutMs: UPDATE_TIMEOUT_MS };
  const answer = await account.api.updateStream(config.name, wireConfig(config), context).catch((refusal: unknown) => {
    throw explained(refusal, checkStreamConfig(config, LAB));
  });
  return streamDetail(answer);
}

/**
 * Seals the stream with its current configuration. The server also changes the other fields that sealing requires.
 *
 * @throws JetlabError like `updateStream`
 */
export async function sealStream(account: AccountSession, name: string, meta: RaftGroup | null): Promise<StreamDetail> {
  const { config, revision } = await readStream(account, name);
  const sealed = { ...config, sealed: true, deny_delete: true, deny_purge: true, allow_rollup_hdrs: false };
  return updateStream(account, sealed, revision, meta);
}
