import { formatBytes } from '#basics/text/bytes.ts';
import type { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { ofNodes, passes, unreported, type Check } from '../check.ts';
import { nearLimit } from '../share.ts';

export const serverStorage: Check = {
  code: 'SERVER_005',
  title: 'Servers near their JetStream limits',
  why: 'At the limit a server refuses new messages of all streams.',
  how: 'Memory or storage of JetStream is over 90 % of max_memory_store or max_file_store.',
  severity: 'warning',
  judge: ofNodes(({ name, jsz, isOfLeaders }, view) => {
    if (jsz === null || isOfLeaders) return unreported(view, '/jsz');
    if (!jsz.config) return jsz.disabled ? passes({ disabled: true }) : unreported(view, 'its limits');
    const effect = 'At the limit it refuses new messages and new streams.';
    const judgement = nearLimit(name, [
      { of: 'max_memory_store', used: jsz.memory, max: jsz.config.max_memory, effect },
      { of: 'max_file_store', used: jsz.storage, max: jsz.config.max_storage, effect },
    ]);
    if ('result' in judgement) return judgement;
    const largest = largestStreams(jsz, 'max_file_store' in judgement.evidence ? 'file' : 'memory');
    return largest === '' ? judgement : { ...judgement, cause: `${judgement.cause} Largest: ${largest}.` };
  }),
};

const MAX_NAMED = 3;

/** Names the streams that use the most of a server's storage, with their accounts. */
function largestStreams({ account_details: accounts }: Jsz, storage: 'file' | 'memory'): string {
  return accounts
    .flatMap(({ name: account, stream_detail: streams }) => streams.map((stream) => ({ ...stream, account })))
    .filter(({ config, state }) => config?.storage === storage && state.bytes > 0)
    .toSorted((a, b) => b.state.bytes - a.state.bytes)
    .slice(0, MAX_NAMED)
    .map(({ name, account, state }) => `${name} of the account ${account} (${formatBytes(state.bytes)})`)
    .join(', ');
}
