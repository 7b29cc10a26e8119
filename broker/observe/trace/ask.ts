import { NO_MESSAGE, serverCodeOf, type RequestContext } from '#basics/errors/server-errors.ts';
import { accountId } from '#broker/cluster/config/index.ts';
import type { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import type { Cluster } from '#broker/cluster/lab/cluster.ts';
import type { CallClient } from '../host/call-client.ts';
import type { StoredCopy, TraceFacts } from './model/facts.ts';
import type { SpanTree, TraceStart } from './model/trace.ts';

const READ_MS = 1_000;
/** Of one trace, so many messages are looked for in their streams. */
const MAX_LOOKED_FOR = 20;

/** The JetStream API of an account. */
interface Streams {
  api: JetStreamApi<RequestContext>;
  account: string;
}

/**
 * Asks the broker host for the spans of a message; `null` if there is no such message. The streams are asked for what
 * the log cannot know: the bytes of a message that no call names, and whether one without a delivery is still there.
 *
 * @throws JetlabError if there is no such stream, or it does not answer
 */
export async function askSpans(
  log: CallClient,
  start: TraceStart,
  facts: TraceFacts,
  { api, account }: Streams,
): Promise<SpanTree | null> {
  let copy: StoredCopy | null = null;
  let tree = await log.trace({ start, facts, copy });
  if (tree === null && 'stream' in start) {
    copy = await readCopy(api, start.stream, start.sequence);
    tree = copy && (await log.trace({ start, facts, copy }));
  }
  const hasGaps = (name: string | null) => {
    const alike = facts.streams.filter((stream) => stream.name === name);
    return alike.length === 1 && alike[0]?.account === account && alike[0].hasGaps;
  };
  const unsure =
    tree?.spans.filter(
      ({ outcome, consumer, stream }) => outcome === 'unseen' && consumer !== null && hasGaps(stream),
    ) ?? [];
  if (unsure.length === 0) return tree;
  const presence: Record<string, boolean> = {};
  const looks = unsure.slice(0, MAX_LOOKED_FOR).map(async ({ stream, sequence }) => {
    presence[`${stream} ${sequence}`] = (await readCopy(api, stream ?? '', sequence ?? 0)) !== null;
  });
  // The trace says that it does not know, if a stream does not answer.
  await Promise.allSettled(looks);
  return log.trace({ start, facts: { ...facts, presence }, copy });
}

/** The mappings of all accounts, for `TraceFacts`. */
export function mappingsOf({ accounts, access }: Cluster): TraceFacts['mappings'] {
  return Object.fromEntries(accounts.map(({ name, mappings }) => [accountId(access, name), mappings]));
}

async function readCopy(api: Streams['api'], stream: string, sequence: number): Promise<StoredCopy | null> {
  const context = { request: `message ${sequence} of ${stream}`, stream, timeoutMs: READ_MS };
  const { message } = await api.getMessage(stream, { seq: sequence }, context).catch((error: unknown) => {
    if (serverCodeOf(error) === NO_MESSAGE) return { message: undefined };
    throw error;
  });
  if (message === undefined) return null;
  const { subject, time, hdrs = '', data = '' } = message;
  // `Date.parse` drops what follows the milliseconds.
  const storedAt = Date.parse(time) + Number(`0.${/\.\d{3}(\d*)/.exec(time)?.[1] ?? ''}0`);
  return { subject, storedAt, headers: Buffer.from(hdrs, 'base64').toString(), payload: data };
}
