import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import type { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import type { StreamSubjects } from '#broker/observe/call/model/call-log.ts';

/** The subjects that the streams of all accounts take, from the nodes' reports, and those that are mapped. */
export function streamSubjectsIn(
  accounts: Jsz['account_details'],
  mappings: readonly PlannedMapping[],
): StreamSubjects[] {
  const streams = new Map<string, StreamSubjects>();
  for (const { id, name: accountName, stream_detail: details } of accounts) {
    const account = id ?? accountName;
    for (const { name, created, config } of details) {
      const subjects: unknown = config?.['subjects'];
      if (!Array.isArray(subjects)) continue;
      const createdAt = Date.parse(created ?? '') || 0;
      streams.set(`${account} ${name}`, { name, account, subjects: subjects.map(String), createdAt });
    }
  }
  const mapped = { name: null, account: null, subjects: mappings.map(({ subject }) => subject), createdAt: 0 };
  return [mapped, ...streams.values()];
}
