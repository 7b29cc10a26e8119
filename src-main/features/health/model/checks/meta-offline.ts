import { formatCountOf } from '#basics/text/count.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import type { Trouble } from '#features/diagnosis/model/trouble.ts';
import { passes, unchecked, unreported, type Check, type Judged, type Judgement } from '../check.ts';
import type { NodeSnapshot } from '../cluster-snapshot.ts';
import { groupsOn, type View } from '../view.ts';

/** The finding's text and remedy for each state of a node's process. Used only for nodes that Jetlab runs. */
const WORDS: {
  [At in NodeState['at']]?: Pick<Trouble, 'severity' | 'cause'> & { remedy: [text: string, command: string] };
} = {
  stopped: { severity: 'info', cause: 'was stopped on purpose', remedy: ['Start it', 'start'] },
  paused: { severity: 'info', cause: 'was paused on purpose', remedy: ['Resume it', 'resume'] },
  crashed: { severity: 'critical', cause: 'has crashed', remedy: ['Find out why', 'why'] },
};

export const metaOffline: Check = {
  code: 'META_001',
  title: 'Servers that are offline',
  why: 'Each one that is missing makes the next failure worse.',
  how: 'A member of the meta group is offline, or Jetlab knows that its process has ended. A node that somebody stopped on purpose is only a note.',
  severity: 'critical',
  covers: ['CONSUMER_001'],
  judge(view) {
    const meta = view.groups.find(({ kind }) => kind === 'meta');
    const known = new Set(view.nodes.flatMap(({ name, process }) => (process === null ? [] : name)));
    // An ordinary account does not see the meta group, so look for offline servers among the replicas of its groups.
    const members = meta?.members ?? view.groups.flatMap((group) => group.members);
    const others = new Set(members.flatMap(({ node, role }) => (role === 'offline' && !known.has(node) ? node : [])));
    const isSingle = view.nodes.every(({ jsz, isOfLeaders }) => !isOfLeaders && jsz?.meta_cluster === null);
    const isUnseen = view.isBlind || (meta === undefined && known.size === 0 && !isSingle);
    const nodes = view.nodes.filter(({ name }) => !others.has(name));
    const unheard = view.silent.filter((node) => !others.has(node) && !nodes.some(({ name }) => name === node));
    return [
      ...(isUnseen ? [[{ kind: 'cluster' }, unreported(view, 'the meta group')] as const] : []),
      ...nodes.map((node): Judged => [{ kind: 'node', node: node.name }, ownNode(node, view)]),
      ...unheard.map((node): Judged => [{ kind: 'node', node }, NO_ANSWER]),
      ...[...others].map((node): Judged => [
        { kind: 'node', node },
        offline(node, view, {
          cause: 'is reported as offline',
          ways: ['Start it if it is down, or else check its routes'],
        }),
      ]),
    ];
  },
};

const NO_ANSWER = unchecked('the server did not answer, and no leader reports it as offline');

function ownNode({ name, process, jsz }: NodeSnapshot, view: View): Judgement {
  if (process === null) return jsz === null ? NO_ANSWER : passes({ Answers: true });
  const words = WORDS[process.at];
  if (!words) return passes({ Process: process.at });
  if (process.at === 'stopped' && process.how === 'never-started') return passes({ Process: 'never started' });
  const { remedy, ...said } = words;
  return offline(name, view, { ...said, ways: [[...remedy, name]] });
}

function offline(node: string, view: View, words: Pick<Trouble, 'severity' | 'cause' | 'ways'>): Trouble {
  const on = (kind: string): number => groupsOn(view, node).filter((group) => group.kind === kind).length;
  const effect = `${formatCountOf(on('stream'), 'stream has', 'streams have')} one replica less.`;
  const isUnlisted = view.silent.includes(node);
  return {
    ...words,
    cause: `${node} ${words.cause}.${isUnlisted ? ' Streams with their only replica there are down too, and the system account cannot list them.' : ''}`,
    evidence: { 'Streams with a replica there': on('stream'), 'Consumers with a replica there': on('consumer') },
    effect: isUnlisted ? `Of the streams that other servers report, ${effect}` : effect,
    ways: isUnlisted
      ? [...words.ways, 'To name the streams that are down, audit with a login of each account']
      : words.ways,
  };
}
