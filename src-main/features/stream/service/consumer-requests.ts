import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { checkConsumerConfig } from '#features/config/model/consumer/check.ts';
import { everyInsteadOfNone, filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { allConsumers } from '#features/target/service/consumer-pages.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ConsumerDetail } from '../model/consumer.ts';
import { streamError } from '../model/errors.ts';
import { consumerDetail } from './consumer-info.ts';
import { explained } from './format-refusal.ts';
import { changedFields, wireConfig } from './own-config.ts';
import { readStream } from './read-stream.ts';
import { requireAssetName } from './require-up.ts';

export interface ConsumerKey {
  stream: string;
  name: string;
}

/** The timeout for creating a consumer. If a node is down, a new consumer may have to wait for an election. */
const TIMEOUT_MS = 12_000;
const INFO_TIMEOUT_MS = 3_000;
const LIST_TIMEOUT_MS = 6_000;
const SETTLED_WITHIN_MS = 2_000;
const POLL_MS = 40;

/** @throws JetlabError `consumer-not-found`, `stream-not-found`, `no-leader`, `server-timeout`, `no-server` */
export async function readConsumer(account: AccountSession, key: ConsumerKey): Promise<ConsumerDetail> {
  return consumerDetail(
    await account.api.consumerInfo(key.stream, key.name, contextOf(key, `the state of ${key.name}`, INFO_TIMEOUT_MS)),
  );
}

/**
 * Creates the consumer. Refuses if it exists with another configuration (`consumer-exists`). Without a name, the server
 * chooses one and the consumer is ephemeral.
 */
export async function createConsumer(
  account: AccountSession,
  stream: string,
  config: ConsumerConfig,
): Promise<ConsumerDetail> {
  return write(account, stream, config, 'create');
}

/**
 * Replaces the whole configuration, like `updateStream`. @throws JetlabError `changed-meanwhile`, `invalid-config` …
 */
export async function updateConsumer(
  account: AccountSession,
  stream: string,
  config: ConsumerConfig,
  revision: string | null,
): Promise<ConsumerDetail> {
  const now = await readUnchanged(account, { stream, name: nameOf(config) }, revision);
  return write(
    account,
    stream,
    { ...config, ...everyInsteadOfNone(filtersOf(config), filtersOf(now.config)) },
    'update',
  );
}

/** @throws JetlabError `changed-meanwhile` if the consumer no longer has this revision */
export async function readUnchanged(account: AccountSession, key: ConsumerKey, revision: string | null) {
  const now = await readConsumer(account, key);
  const fields = revision === null ? [] : changedFields(revision, now.revision);
  if (fields.length > 0) throw streamError('changed-meanwhile', { what: key.name, fields });
  return now;
}

async function write(
  account: AccountSession,
  stream: string,
  config: ConsumerConfig,
  action: 'create' | 'update',
): Promise<ConsumerDetail> {
  requireAssetName('stream', stream);
  const name = nameOf(config);
  if (name !== '') requireAssetName('consumer', name);
  const wire = Object.fromEntries(
    Object.entries(wireConfig(config)).filter(
      ([field, value]) => !((field === 'name' || field === 'durable_name') && value === ''),
    ),
  );
  const body = { stream_name: stream, config: wire, ...(name === '' ? {} : { action }) };
  const request = `the ${action === 'create' ? 'creation' : 'change'} of ${name === '' ? 'a consumer' : name}`;
  const answer = await account.api
    .createConsumer(stream, name, body, { request, stream, consumer: name, timeoutMs: TIMEOUT_MS })
    .catch(async (refusal: unknown) => {
      // The server answers an update with "name already in use" if a client still subscribes to the old subject.
      if (action === 'update' && isJetlabError(refusal, 'consumer-exists'))
        throw commandError('not-allowed', {
          reason: `a client still subscribes to the deliver subject of ${name} (${refusal.details.serverCode})`,
          wayOut: 'Stop that client, then change the subject.',
        });
      if (!isJetlabError(refusal, 'invalid-config')) throw refusal;
      const { config: own } = await readStream(account, stream);
      throw explained(refusal, checkConsumerConfig(config, { stream: own, existing: [] }));
    });
  return consumerDetail(answer);
}

export function nameOf(config: ConsumerConfig): string {
  return config.durable_name || config.name || '';
}

/**
 * Deletes the consumer. If its node is down, the deletion works but gets no response, so this confirms it by checking
 * the list of consumer names.
 */
export async function removeConsumer(account: AccountSession, key: ConsumerKey): Promise<void> {
  try {
    await account.api.deleteConsumer(key.stream, key.name, contextOf(key, `the deletion of ${key.name}`));
  } catch (error) {
    const isSilence = (['server-timeout', 'no-leader', 'server-disconnected'] as const).some((code) =>
      isJetlabError(error, code),
    );
    if (!isSilence || !(await isGone(account, key))) throw error;
  }
}

async function isGone(account: AccountSession, { stream, name }: ConsumerKey): Promise<boolean> {
  const names = await listConsumers(account, stream, 'NAMES').catch(() => null);
  return names !== null && !names.includes(name);
}

/**
 * Lists all consumers of a stream (`LIST`), or only their names (`NAMES`). Reads every page: the API returns 256
 * consumers or 1,024 names at a time.
 *
 * @throws JetlabError `no-leader` for a consumer that does not answer
 */
export async function listConsumers(
  account: AccountSession,
  stream: string,
  what: 'LIST' | 'NAMES',
): Promise<unknown[]> {
  const context = { request: `the consumers of ${stream}`, stream, timeoutMs: INFO_TIMEOUT_MS };
  const found: unknown[] = [];
  for (;;) {
    const list = what === 'LIST' ? 'listConsumers' : 'consumerNames';
    const answer = await account.api[list](stream, context, { offset: found.length });
    const [missing] = answer.missing ?? [];
    if (missing !== undefined) throw natsError('no-leader', { asset: `${stream} > ${missing}` });
    const page: unknown[] = answer.consumers ?? [];
    found.push(...page);
    if (page.length === 0 || found.length >= Number(answer['total'] ?? 0)) return found;
  }
}

/**
 * The consumers of a stream that answer, and the names of those that do not. It can take 4 s, which is how long the
 * servers wait for a consumer.
 */
export async function findConsumers(
  account: AccountSession,
  stream: string,
): Promise<{ infos: unknown[]; missing: string[] }> {
  const context = { request: `the consumers of ${stream}`, stream, timeoutMs: LIST_TIMEOUT_MS };
  return allConsumers((offset) => account.api.listConsumers(stream, context, { offset }));
}

/** Stops deliveries until `until`; `null` resumes. Returns the new state. */
export async function pauseConsumer(
  account: AccountSession,
  key: ConsumerKey,
  until: string | null,
): Promise<ConsumerDetail> {
  const body = until === null ? {} : { pause_until: until };
  const asked = `the ${until === null ? 'resumption' : 'pause'} of ${key.name}`;
  const answer = await account.api.pauseConsumer(key.stream, key.name, body, contextOf(key, asked));
  // Poll until the change shows, because the meta leader responds before the consumer's own leader knows about it.
  return pollUntil(
    () => readConsumer(account, key),
    ({ figures }) => figures.paused === (answer['paused'] === true),
    { timeoutMs: SETTLED_WITHIN_MS, everyMs: POLL_MS },
  );
}

export type ResetTo = { at: 'first' } | { at: 'sequence'; sequence: number } | { at: 'time'; time: string };

/** Resets a consumer to the position `to`. Returns the stream sequence from which it delivers next. */
export async function resetConsumer(account: AccountSession, key: ConsumerKey, to: ResetTo): Promise<number> {
  const sequence = await sequenceOf(account, key.stream, to);
  const answer = await account.api.resetConsumer(
    key.stream,
    key.name,
    { seq: sequence },
    contextOf(key, `the reset of ${key.name}`),
  );
  return answer.reset_seq ?? sequence;
}

/** The server's error code for a request that it cannot parse. */
const INVALID_JSON = 10025;

/**
 * Checks that a reset would reach the consumer, with a sequence that the server refuses.
 *
 * @throws JetlabError `not-allowed`, `not-permitted`, or the error of a consumer that does not answer
 */
export async function requireResettable(account: AccountSession, key: ConsumerKey): Promise<void> {
  const [{ config }, { state }] = await Promise.all([readConsumer(account, key), readStream(account, key.stream)]);
  const { deliver_policy: policy = 'all', opt_start_seq: seq = 0, opt_start_time: time } = config;
  const startsLater =
    seq > Math.max(1, state.first_seq) ||
    (state.messages > 0 && Date.parse(time ?? '') > Date.parse(state.first_ts ?? ''));
  if (startsLater || ['new', 'last', 'last_per_subject'].includes(policy))
    throw commandError('not-allowed', {
      reason: `a consumer with deliver_policy ${policy} cannot go back to the first message`,
      wayOut: 'Create another consumer with deliver_policy all.',
    });
  await resetConsumer(account, key, { at: 'sequence', sequence: -1 }).catch((error: unknown) => {
    if (!isJetlabError(error) || !('serverCode' in error.details) || error.details.serverCode !== INVALID_JSON)
      throw error;
  });
}

/** The first sequence that a reset delivers. */
export async function sequenceOf(account: AccountSession, stream: string, to: ResetTo): Promise<number> {
  if (to.at === 'sequence') return to.sequence;
  const { state } = await readStream(account, stream);
  if (to.at === 'first') return Math.max(1, state.first_seq);
  const context = { request: `the message of ${to.time}`, stream };
  try {
    const { message } = await account.api.getMessage(stream, { start_time: to.time }, context);
    return message?.seq ?? state.last_seq + 1;
  } catch (error) {
    // No message was stored since that time, so continue after the last one.
    if (isJetlabError(error, 'server-refused') && error.details.serverCode === 10037) return state.last_seq + 1;
    throw error;
  }
}

export async function unpinConsumer(account: AccountSession, key: ConsumerKey, group: string): Promise<void> {
  await account.api.unpinConsumer(key.stream, key.name, { group }, contextOf(key, `the unpinning of ${group}`));
}

/** The context of a request about a consumer. Checks both names first, because they become part of a subject. */
function contextOf({ stream, name }: ConsumerKey, request: string, timeoutMs = 5_000) {
  requireAssetName('stream', stream);
  requireAssetName('consumer', name);
  return { request, stream, consumer: name, timeoutMs };
}
