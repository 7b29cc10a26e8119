import { ofCluster, unchecked, type Check } from '../check.ts';
import { nearLimit } from '../share.ts';

export const accountLimits: Check = {
  code: 'ACCOUNTS_001',
  title: 'Accounts near a limit',
  why: 'At the limit the account stores nothing more, in any of its streams.',
  how: 'Memory, storage, streams or consumers of the account are over 90 % of its limits.',
  severity: 'warning',
  judge: ofCluster(({ account, streams }) => {
    if (account === null) return unchecked('this login got no report of its account');
    const effect = 'The servers refuse what would exceed it (10002, 10026 or 10027).';
    // Compare the consumer limit with the stream that has the most consumers, because it applies per stream.
    const fullest = streams.reduce((max, { detail }) => Math.max(max, detail?.state.consumer_count ?? 0), 0);
    return nearLimit(
      'The account',
      account.map(({ of, used, most }) => ({
        ...(of === 'the limit of consumers' ? { of: `${of} for one stream`, used: fullest } : { of, used }),
        max: most ?? 0,
        effect,
      })),
    );
  }),
};
