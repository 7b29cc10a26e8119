import { writeBytes } from '#basics/text/bytes.ts';
import { setLimits } from '#broker/cluster/limits/model/limit-text.ts';
import type { Limits } from '#broker/cluster/limits/model/limits.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import { accountFacts } from '#features/target/service/account-facts.ts';

/**
 * Reads the limits back from the servers. Returns a sentence for each limit that the servers do not apply as it was
 * set, and for each storage limit that the streams already exceed.
 */
export async function remarksOnLimits({ account, servers }: LabRun, limits: Limits): Promise<string[]> {
  if (setLimits(limits).length === 0) return [];
  const facts = await accountFacts(account).catch(() => null);
  if (facts === null) return ['No server answered when Jetlab read the limits back.'];
  // Refresh max_payload, because a configuration reload changes it without telling the open connections.
  if (limits.max_payload !== undefined) await account.refreshMessageLimits();
  const maxPayload = account.pick('the limits of a server').info?.max_payload;
  return setLimits(limits).flatMap((name) => {
    const value = limits[name];
    if (name === 'sync_interval') return [];
    if (name === 'max_payload')
      return maxPayload === value || maxPayload === undefined
        ? []
        : `The servers use a max_payload of ${writeBytes(maxPayload)}, because your own lines in their configuration set it.`;
    const usage = name === 'max_storage' ? facts.storage : name === 'max_memory' ? facts.memory : null;
    if (facts.limits[name] !== value) {
      const reason = usage && servers.length === 1 ? ': a single server takes none above half of its own storage' : '';
      return `The servers do not use ${name}${reason}.`;
    }
    return usage && usage.used > Number(value)
      ? `The streams hold more than ${name} already. They keep their messages, and refuse new ones.`
      : [];
  });
}
