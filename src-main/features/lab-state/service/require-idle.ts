import { formatChange } from '#broker/cluster/member/model/format.ts';
import type { Host, TopicName, ValueOf } from '#features/contracts.ts';
import { labStateError } from '../model/errors.ts';

/**
 * Refuses to stop the lab during an experiment, a change of members, a transfer or a copy.
 *
 * @throws JetlabError `lab-busy`
 */
export function requireIdle(host: Host, action: string): void {
  const what = runningWork(host);
  if (what !== null) throw labStateError('lab-busy', { action, what });
}

function runningWork(host: Host): string | null {
  const experiment = valueOf(host, 'lab.summary')?.experiment;
  if (typeof experiment === 'string') return `the experiment “${experiment}”`;
  const members = valueOf(host, 'member.operation');
  if (members?.state === 'running') return `“${formatChange(members.plan.change)}”`;
  const transfer = valueOf(host, 'transfer.jobs')?.find((job) => job.at === 'running');
  if (transfer) return `an ${transfer.kind === 'check' ? 'import' : transfer.kind} of ${transfer.stream}`;
  const backup = valueOf(host, 'stream.transfers')?.find(({ state }) => state.at === 'running');
  if (backup) return `a ${backup.kind} of ${backup.stream}`;
  const object = valueOf(host, 'object.transfers')?.find(({ endedAt }) => endedAt === null);
  if (object) return 'an upload or download of objects';
  if (valueOf(host, 'copy.jobs')?.some(({ at }) => at === 'running')) return 'a copy from other servers';
  const keys = valueOf(host, 'kv.jobs')?.some(({ at }) => at === 'running');
  return keys ? 'a job of a KV bucket' : null;
}

type WorkTopic =
  | 'lab.summary'
  | 'member.operation'
  | 'transfer.jobs'
  | 'stream.transfers'
  | 'object.transfers'
  | 'copy.jobs'
  | 'kv.jobs';

/** Reads the current value of a topic. */
function valueOf<K extends WorkTopic>(host: Host, name: K & TopicName): ValueOf<K> | undefined {
  let value: ValueOf<K> | undefined;
  host.watch(name, null as never, (reported) => (value = reported))();
  return value;
}
