import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LogEnd } from '#broker/cluster/raft/model/election/raft-message.ts';
import type { Election } from './observed.ts';
import type { ElectionStep } from './steps.ts';
import { votesFor } from './votes.ts';

/**
 * The state of one member of a Raft group at one step in the replay of an election, as far as the observed messages
 * show it.
 */
export interface SceneNode {
  node: NodeName;
  role: 'leader' | 'candidate' | 'follower' | 'down';
  term: number | null;
  votedFor: NodeName | null;
  log: LogEnd | null;
  /** For a candidate: the number of votes that it has, its own included. */
  votes: number | null;
}

/** Returns the state of each member after each step. */
export function electionScenes(election: Election, steps: readonly ElectionStep[]): SceneNode[][] {
  let nodes: SceneNode[] = election.members.map((node) => ({
    node,
    role: 'follower',
    term: null,
    votedFor: null,
    log: null,
    votes: null,
  }));
  const change = (node: NodeName, to: Partial<SceneNode>): void => {
    nodes = nodes.map((sceneNode) => (sceneNode.node === node ? { ...sceneNode, ...to } : sceneNode));
  };
  /** A node that sees a higher term adopts it, forgets its vote, and becomes a follower. */
  const learn = (node: NodeName, term: number): void => {
    const known = nodes.find((sceneNode) => sceneNode.node === node);
    if (known && known.role !== 'down' && (known.term ?? 0) < term) {
      change(node, { term, votedFor: null, role: 'follower', votes: null });
    }
  };
  return steps.map((step, i) => {
    const { node, term, to, message } = step;
    for (const item of to) learn(item.node, term);
    switch (step.kind) {
      case 'heartbeat':
      case 'leader':
        learn(node, term);
        for (const node of nodes) if (node.role === 'leader') change(node.node, { role: 'follower' });
        change(node, { role: 'leader', votes: null, log: message?.kind === 'append' ? message.last : null });
        break;
      case 'request':
        change(node, {
          role: 'candidate',
          term,
          votedFor: node,
          votes: 1,
          log: message?.kind === 'request' ? message.last : null,
        });
        break;
      case 'granted':
        if (message?.kind !== 'vote') break;
        change(node, { term, votedFor: message.to });
        if (nodes.some((node) => node.node === message.to && node.role === 'candidate')) {
          const passed = steps.slice(0, i + 1).flatMap((step) => step.message ?? []);
          change(message.to, { votes: votesFor(message.to, term, { messages: passed }) });
        }
        break;
      case 'refusal':
      case 'refused':
        learn(node, term);
        break;
      case 'stored':
        if (message?.kind === 'answer') change(node, { log: { index: message.index, term } });
        break;
      case 'silence':
      case 'open':
        break;
    }
    // At every step except the heartbeats before the election, mark the nodes that were down when the election began.
    // Their log is unknown, because they may have stored more entries than Jetlab observed.
    if (step.kind !== 'heartbeat')
      for (const { node: gone } of election.down) change(gone, { role: 'down', log: null });
    return nodes;
  });
}
