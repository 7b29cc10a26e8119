import { z } from 'zod';
import { notChecked, ruledOut, toFigures } from '#basics/check/check-result.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import type { StreamFlow } from './balance/stream-balance.ts';
import { advice } from './format.ts';
import type { Rule } from './rule.ts';

/** A limit counts as nearly reached when usage is above this fraction of it. */
export const NEAR = 0.9;

/**
 * The bytes used and allowed for a stream's kind of storage (file or memory): in the whole account, and on the server
 * of the stream's leader. Each is `null` if unknown.
 */
export const StorageUse = z.object({
  account: z.object({ used: z.number(), most: z.number().nullable() }).nullable(),
  server: z.object({ node: z.string(), used: z.number(), most: z.number() }).nullable(),
  /** If the account is nearly full: the largest other streams that answered, with the bytes of one replica. */
  largest: z.array(z.object({ name: z.string(), bytes: z.number(), replicas: z.number() })).nullish(),
});
export type StorageUse = z.infer<typeof StorageUse>;

interface StorageContext {
  flow?: StreamFlow | undefined;
  storage?: StorageUse | undefined;
}

const LOWER_MAX_BYTES =
  'If the oldest messages of the stream may go, read or not, lower its max_bytes so that it deletes them before the account is full';

/** Finds an account near its storage limit, which refuses messages although the stream is below its own limits. */
export const accountFull: Rule<StorageContext> = {
  code: 'stream.account-full',
  role: 'aside',
  judge({ flow, storage }) {
    if (!flow || !storage) return null;
    const { account } = storage;
    if (account === null)
      return notChecked('Whether the account is full (10002)', 'its limit for this stream could not be read');
    const figures = {
      used: formatBytes(account.used),
      limit: account.most === null ? 'none' : formatBytes(account.most),
    };
    if (account.used < (account.most ?? Infinity) * NEAR)
      return ruledOut('The account uses less than 90 % of its storage limit, or has none.', figures);
    const { config, second: state } = flow;
    const replicas = config.num_replicas ?? 1;
    const mayRoll =
      !backsBucket(config) && config.discard !== 'new' && (config.max_bytes ?? -1) > 0 && state.messages > 0;
    const own = `${formatBytes(state.bytes)}${replicas > 1 ? `, which counts ${replicas} times, once for each replica` : ''}`;
    const others = (storage.largest ?? []).map(
      (one) => `${one.name} ${one.replicas > 1 ? `${one.replicas} × ` : ''}${formatBytes(one.bytes)}`,
    );
    return {
      severity: 'warning',
      cause: `The account uses ${figures.used} of its ${figures.limit} of ${config.storage ?? 'file'} storage.`,
      evidence: toFigures({
        [`Of ${config.name}`]: own,
        ...(storage.largest === null && { 'Its other streams': 'unknown: they could not be listed' }),
        ...(others.length > 0 && { 'Among its other streams': others.join(', ') }),
      }),
      effect: 'A message that does not fit is refused (10002).',
      ways: [
        advice('Delete what is not needed, in any stream of the account, or ask for a higher limit'),
        ...(mayRoll ? [advice(LOWER_MAX_BYTES)] : []),
      ],
    };
  },
};

/** Finds a stream whose leader's server is near its storage limit. */
export const serverFull: Rule<StorageContext> = {
  code: 'stream.server-full',
  role: 'aside',
  judge({ storage }) {
    if (!storage) return null;
    const { server } = storage;
    if (server === null || server.most <= 0)
      return notChecked(
        'Whether its server is full (10023)',
        server
          ? `${server.node} reports no limit`
          : 'Jetlab got no report from its monitoring port or the system account',
      );
    const figures = { used: formatBytes(server.used), limit: formatBytes(server.most) };
    if (server.used < server.most * NEAR)
      return ruledOut(`${server.node} uses less than 90 % of its storage limit.`, figures);
    return {
      severity: 'warning',
      cause: `${server.node} uses ${figures.used} of its ${figures.limit} of storage.`,
      evidence: [],
      effect: 'Above its limit, it refuses the messages of all its streams with that kind of storage (10023).',
      ways: [advice('Delete what is not needed, or raise the limit of the server')],
    };
  },
};
