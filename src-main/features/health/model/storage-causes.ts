import { notChecked, ruledOut, toFigures } from '#domain/check-result.ts';
import { formatBytes } from '#domain/text/bytes.ts';
import { advice } from '#features/diagnosis/model/format.ts';
import type { Rule } from '#features/diagnosis/model/rule.ts';
import { NEAR } from './share.ts';
import { lower, type StreamCase } from './stream-case.ts';

/**
 * The diagnosis rules for a full account or server. Their storage limits can make a stream refuse messages although the
 * stream is below its own limits.
 */
export const STORAGE_RULES: readonly Rule<StreamCase>[] = [
  {
    code: 'stream.account-full',
    judge({ who, bucket, stream: { config, state }, storage: { account } }) {
      if (account === null)
        return notChecked('Whether the account is full (10002)', 'its limit for this stream could not be read');
      const figures = {
        used: formatBytes(account.used),
        limit: account.most === null ? 'none' : formatBytes(account.most),
      };
      if (account.used < (account.most ?? Infinity) * NEAR)
        return ruledOut('The account is not near a storage limit.', figures);
      const replicas = config.num_replicas ?? 1;
      const mayRoll = bucket === null && config.discard !== 'new' && (config.max_bytes ?? -1) > 0 && state.messages > 0;
      const own = `${formatBytes(state.bytes)}${replicas > 1 ? `, which counts ${replicas} times, once for each replica` : ''}`;
      return {
        severity: 'warning',
        cause: `The account uses ${figures.used} of its ${figures.limit} of ${config.storage ?? 'file'} storage.`,
        evidence: toFigures({ [`Of ${lower(who)}`]: own }),
        effect: 'A message that does not fit is refused (10002).',
        ways: [
          advice('Delete what is not needed, in any stream of the account, or ask for a higher limit'),
          ...(mayRoll
            ? [
                advice(
                  'If its oldest messages may go, read or not, lower its max_bytes so that it deletes them before the account is full',
                ),
              ]
            : []),
        ],
      };
    },
  },
  {
    code: 'stream.server-full',
    judge({ storage: { server } }) {
      if (server === null)
        return notChecked(
          'Whether its server is full (10023)',
          'only the monitoring port or the system account shows that',
        );
      const figures = { used: formatBytes(server.used), limit: formatBytes(server.most) };
      if (server.most <= 0 || server.used < server.most * NEAR)
        return ruledOut(`${server.node} is not near its storage limit.`, figures);
      return {
        severity: 'warning',
        cause: `${server.node} uses ${figures.used} of its ${figures.limit} of storage.`,
        evidence: [],
        effect: 'Above its limit, it refuses the messages of all its streams with that kind of storage (10023).',
        ways: [advice('Delete what is not needed, or raise the limit of the server')],
      };
    },
  },
];
