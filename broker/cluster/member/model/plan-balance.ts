import type { NodeName } from '../../lab/model/node.ts';
import type { PlannedGroup } from './member-change.ts';
import { inOrder, planned } from './plan-groups.ts';
import type { Survey, SurveyedGroup } from './survey.ts';

type Leaders = ReadonlyMap<SurveyedGroup, NodeName>;
/** A group with its next leader. */
type Handover = readonly [SurveyedGroup, NodeName];

/**
 * Plans the leader changes that spread the leaders as evenly as the members of the groups allow. Streams and consumers
 * are balanced separately, and only leaders in the lab's account for applications move.
 */
export function planBalance(survey: Survey): PlannedGroup[] {
  return (['stream', 'consumer'] as const).flatMap((kind) => {
    const groups = inOrder(survey).filter((group) => group.kind === kind && group.leader !== null);
    const leaders = new Map(groups.map((group) => [group, group.leader ?? '']));
    const next = () => nextHandovers(leaders, survey.connected);
    for (let handovers = next(); handovers !== null; handovers = next()) {
      for (const [group, to] of handovers) leaders.set(group, to);
    }
    return [...leaders].flatMap(([group, to]) =>
      to === group.leader ? [] : planned(group, 'leads', group.leader, [to]),
    );
  });
}

/**
 * Finds leader changes that move one leadership from a node to another node that leads at least two fewer groups;
 * `null` if there are none. If the two nodes share no group, the result is a chain in which each intermediate node
 * gains one leadership and gives up another.
 */
function nextHandovers(leaders: Leaders, nodes: readonly NodeName[]): Handover[] | null {
  const ledBy = Map.groupBy(leaders.keys(), (group) => leaders.get(group));
  const count = (node: NodeName): number => ledBy.get(node)?.length ?? 0;
  for (const from of nodes.toSorted((a, b) => count(b) - count(a))) {
    // A breadth-first search: the loop also visits the entries that it adds.
    const paths = new Map<NodeName, Handover[]>([[from, []]]);
    for (const [node, path] of paths) {
      for (const group of ledBy.get(node) ?? []) {
        for (const to of possibleLeaders(group, nodes)) if (!paths.has(to)) paths.set(to, [...path, [group, to]]);
      }
    }
    const [best] = [...paths]
      .filter(([to]) => count(from) - count(to) >= 2)
      .toSorted(([a, toA], [b, toB]) => toA.length - toB.length || count(a) - count(b));
    if (best) return best[1];
  }
  return null;
}

function possibleLeaders({ account, desired, members, copies }: SurveyedGroup, nodes: readonly NodeName[]): NodeName[] {
  if (account !== null || desired !== null) return [];
  return members.filter((node) => nodes.includes(node) && copies.has(node));
}
