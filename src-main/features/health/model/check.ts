import { notChecked, ruledOut, type Figures, type NotChecked, type RuledOut } from '#basics/check/check-result.ts';
import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { Finding } from '#features/diagnosis/model/finding.ts';
import type { Trouble } from '#features/diagnosis/model/trouble.ts';
import type { NodeSnapshot } from './cluster-snapshot.ts';
import { type ConsumerSnapshot, type StreamSnapshot, type View } from './view.ts';

/** The result of a check for one asset: a problem, the figures that rule it out, or why the check could not be made. */
export type Judgement = Trouble | RuledOut | (NotChecked & { isReported?: true });

/** An asset, the check's result for it, and the asset's account if that is not the account of Jetlab's login. */
export type Judged = readonly [asset: Asset, judgement: Judgement, account?: string | undefined];

/** The result when the asset passes the check. `figures` are the compared values, which become the evidence. */
export function passes<F extends Figures>(figures: keyof F extends never ? never : F): RuledOut {
  return ruledOut<F>('Nothing found.', figures);
}

/**
 * Returns the result "not checked" for when a server's report is missing. If the check had a finding for the asset
 * before, that finding is kept for a while. `because` gives the reason as a clause, such as "a server did not answer".
 */
export const unchecked = (because: string): NotChecked => notChecked('Not checked', because);

/**
 * Returns the result "not checked" for when the servers' figures neither show the problem nor rule it out. Unlike
 * `unchecked`, it withdraws an earlier finding for the asset at once.
 */
export const inconclusive = (because: string): Judgement => ({ ...unchecked(because), isReported: true });

/** Returns the result "not checked" for a check that lacks the response of a monitoring endpoint. */
export function unreported({ nodes }: View, what: string): NotChecked {
  return unchecked(
    nodes.some(({ isOfLeaders }) => isOfLeaders)
      ? 'only a login of the system account can read the reports of the servers'
      : `a server did not report ${what}`,
  );
}

/** One health check: a condition that can be wrong in a cluster. */
export interface Check extends Pick<Finding, 'area' | 'replaces'> {
  /**
   * The code from `nats audit` or Synadia's check reference, if they have this check. Jetlab's own codes begin with
   * `JETLAB_`.
   */
  code: string;
  title: string;
  /** Why the condition matters to the operators of the cluster. */
  why: string;
  /** How the check works: which values it compares. */
  how: string;
  severity: Finding['severity'];
  /** Other checks of Synadia's reference that this check covers. */
  covers?: readonly string[];
  /** Whether the condition is a finding only after it has lasted for `LASTING_MS`. */
  mustLast?: boolean;
  /** Whether the check is for these servers at all. If not, the report leaves it out. */
  appliesTo?(view: View): boolean;
  judge(view: View): Iterable<Judged>;
}

const CLUSTER = { kind: 'cluster' } as const;

/** Builds the `judge` of a check that has one result for the cluster as a whole. */
export function ofCluster(judge: (view: View) => Judgement): Check['judge'] {
  return (view) => [[CLUSTER, judge(view)]];
}

/** Returns a "not checked" result for each remote server that is a member of the cluster but did not answer. */
export function absentNodes({ silent, nodes }: View): Judged[] {
  const absent = silent.filter((node) => !nodes.some(({ name }) => name === node));
  return absent.map((node) => [{ kind: 'node', node }, unchecked('a server did not answer')]);
}

/** Builds the `judge` of a check that has one result for each running node. */
export function ofNodes(judge: (node: NodeSnapshot, view: View) => Judgement): Check['judge'] {
  return (view) =>
    view.running.length === 0
      ? [[CLUSTER, unchecked('no server runs')]]
      : [
          ...view.running.map((node): Judged => [{ kind: 'node', node: node.name }, judge(node, view)]),
          ...absentNodes(view),
        ];
}

/** Like `ofNodes`, for a check that needs each node's `/varz`. */
export function ofServers(
  judge: (varz: NonNullable<NodeSnapshot['varz']>, node: NodeSnapshot, view: View) => Judgement,
): Check['judge'] {
  return ofNodes((node, view) => (node.varz === null ? unreported(view, '/varz') : judge(node.varz, node, view)));
}

/**
 * Returns the extra result, about the cluster, that a check of all streams or all consumers needs in two cases. If the
 * view may lack some of them, the result is "not checked", with the reason. If the view is complete and has none of
 * them, the check passes. Otherwise the list is empty.
 */
export function coverage(view: View, kind: 'streams' | 'consumers'): Judged[] {
  if (view.isBlind) return [[CLUSTER, unchecked('no server reported its streams')]];
  if (view.silent.length > 0)
    return [[CLUSTER, unchecked(`the ${kind} that only ${view.silent.join(' and ')} had are in no report`)]];
  if (kind === 'consumers' && view.hidden > 0)
    return [[CLUSTER, unchecked('some consumers did not answer, or were not asked')]];
  return view[kind].length === 0 ? [[CLUSTER, passes({ [kind]: 0 })]] : [];
}

/**
 * Builds the `judge` of a check that has one result for each stream, based on the figures that the stream's leader
 * reports.
 */
export function ofStreams(
  judge: (stream: StreamSnapshot & { detail: NonNullable<StreamSnapshot['detail']> }, view: View) => Judgement,
): Check['judge'] {
  return (view) => [
    ...coverage(view, 'streams'),
    ...view.streams.map((stream): Judged => {
      const { name, detail, account } = stream;
      return [
        { kind: 'stream', stream: name },
        detail === null ? NO_LEADER : judge({ ...stream, detail }, view),
        account,
      ];
    }),
  ];
}

const NO_LEADER = unchecked('no leader reported the figures');

export type ConsumerWithDetail = ConsumerSnapshot & { detail: NonNullable<ConsumerSnapshot['detail']> };

/**
 * Builds the `judge` of a check that has one result for each consumer, based on the figures that the consumer's leader
 * reports.
 */
export function ofConsumers(judge: (consumer: ConsumerWithDetail, view: View) => Judgement): Check['judge'] {
  return (view) => [
    ...coverage(view, 'consumers'),
    ...view.consumers.map((consumer): Judged => {
      const { stream, name, detail, account } = consumer;
      const judgement = detail === null ? NO_LEADER : judge({ ...consumer, detail }, view);
      return [{ kind: 'consumer', stream, consumer: name }, judgement, account];
    }),
  ];
}
