import { Jsz } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { silentGroup } from './group-of.ts';
import type { NodeAnswer } from './node-answers.ts';
import type { Target } from './target.ts';

/** Whether the stream's last replica was on a node that has been removed from the lab. */
export function isStranded({ watch }: Target, stream: string): boolean {
  return watch.stranded?.some(({ name }) => name === stream) === true;
}

/** Returns a group without members for each stranded stream. */
export function strandedGroups({ watch }: Target): (RaftGroup & { isStranded: true })[] {
  return (watch.stranded ?? []).map(({ name }) => ({ ...silentGroup({ stream: name }), isStranded: true }));
}

/**
 * Returns the groups and reports for the lists of streams and buckets. Stranded streams are added in the form in which
 * remote servers list an offline stream.
 */
export function withStranded(target: Target): { groups: readonly RaftGroup[]; answers: readonly NodeAnswer[] } {
  const { stranded = [], answers } = target.watch;
  const groups = target.status.groups.value;
  if (stranded.length === 0) return { groups, answers };
  const jsz = { ...Jsz.parse({}), account_details: [{ name: '', stream_detail: [...stranded] }] };
  return {
    groups: [...groups, ...strandedGroups(target)],
    answers: [...answers, { node: '', jsz, isOfLeaders: true }],
  };
}
