import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { checkStreamConfig } from '#features/config/model/stream/check.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { explained, LAB } from './format-refusal.ts';
import { requireMetaQuorum } from './meta-quorum.ts';
import { wireConfig } from './own-config.ts';
import { requireAssetName } from './require-up.ts';
import { streamNames } from './stream-names.ts';

/**
 * The timeout for creating a stream. If a node is down, a new stream may have to wait for an election; the longest
 * measured time was 5 s.
 */
const CREATE_TIMEOUT_MS = 12_000;

/**
 * Creates the stream with exactly this configuration. The server refuses fields that it does not know (10025).
 *
 * If an identical stream exists, the server reports success without `did_create`. Some servers never send that field,
 * though. So if it is missing, this throws `stream-exists` only if the stream's creation time is earlier than the
 * request by this machine's clock.
 *
 * @param meta the known state of the meta group, to refuse at once without a quorum
 * @throws JetlabError `no-quorum`, `invalid-config`, `stream-exists`, `subject-overlap` (naming the other stream if
 *   possible), `no-suitable-peers`, `resources-exhausted`, `jetstream-unavailable`, `no-server`, `server-timeout`
 */
export async function createStream(
  account: AccountSession,
  draft: StreamConfig,
  meta: RaftGroup | null,
): Promise<{ name: string; leader: NodeName | null }> {
  requireMetaQuorum(meta);
  const { name } = draft;
  const context = { request: `the creation of ${name}`, stream: name, field: 'name', timeoutMs: CREATE_TIMEOUT_MS };
  requireAssetName('stream', name);
  const askedAt = Date.now();
  const info = await account.api.createStream(name, wireConfig(draft), context).catch(async (refusal: unknown) => {
    if (!isJetlabError(refusal, 'subject-overlap')) throw explained(refusal, checkStreamConfig(draft, LAB));
    const other = await ownerOf(account, draft.subjects ?? []);
    throw natsError('subject-overlap', { ...refusal.details, other }, { cause: refusal.cause });
  });
  const created = typeof info['created'] === 'string' ? Date.parse(info['created']) : askedAt;
  if (!('did_create' in info) && created < askedAt) {
    const description = 'it exists with the same configuration';
    throw natsError('stream-exists', { stream: name, serverCode: 10058, description });
  }
  const { leader } = (info['cluster'] ?? {}) as { leader?: string };
  return { name, leader: leader ?? null };
}

/** The first stream that has one of the subjects; `null` if there is none any more. */
async function ownerOf(account: AccountSession, subjects: readonly string[]): Promise<string | null> {
  for (const subject of subjects) {
    const [other] = await streamNames(account, { subject }).catch(() => []);
    if (other !== undefined) return other;
  }
  return null;
}
