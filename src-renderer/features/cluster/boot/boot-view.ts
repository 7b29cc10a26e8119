import type { BootStep, BootStepId, LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { bytes } from '#renderer/ui/figures.ts';
import { length } from '#renderer/ui/times.ts';

const titles: Record<BootStepId, { running: string; done: string; waiting: string }> = {
  'server-program': {
    running: 'Server program',
    done: 'Server program found',
    waiting: 'Needs nats-server 2.10 or later',
  },
  processes: { running: 'Node processes', done: 'Node processes up', waiting: 'Three processes on this machine' },
  routes: { running: 'Routes', done: 'Routes connected', waiting: 'Each node connects to the two others' },
  'meta-leader': {
    running: 'Electing the meta leader',
    done: 'Meta leader elected',
    waiting: 'Needs votes from a majority of the nodes',
  },
  jetstream: {
    running: 'JetStream',
    done: 'JetStream ready',
    waiting: 'Then you can create streams, KV buckets and object stores',
  },
};

/**
 * If electing the meta leader takes longer than this, the start screen explains why: servers with stored data
 * deliberately wait before they hold an election.
 */
const SLOW_ELECTION_MS = 2_000;

export interface StepView {
  id: BootStepId;
  state: BootStep['state'];
  title: string;
  /** The evidence that was observed, or the condition that the step waits for. */
  text: string;
  /** The step's duration or progress. */
  figure: string;
}

/** Returns the texts that describe a boot step. `now` is in milliseconds since the epoch. */
export function viewStep(step: BootStep, now: number): StepView {
  const words = titles[step.id];
  const title =
    step.state === 'done' ? words.done : step.state === 'failed' ? `${words.running}: failed` : words.running;
  return {
    id: step.id,
    state: step.state,
    title: step.state === 'waiting' ? words.done : title,
    text: slowElection(step, now) || step.evidence || words.waiting,
    figure: figureOf(step, now),
  };
}

function figureOf(step: BootStep, now: number): string {
  if (step.state === 'waiting') return '';
  if (step.state !== 'running') return step.tookMs === null ? '' : length(step.tookMs);
  // A progress of "1 of 1" is not informative, so such a step shows its duration instead.
  if (step.progress && step.progress.total !== 1) {
    const { done, total, unit } = step.progress;
    const figure = unit === 'B' ? bytes : String;
    return total === null ? figure(done) : `${figure(done)} of ${figure(total)}`;
  }
  const ms = step.startedAt === null ? 0 : now - step.startedAt;
  return ms < 1_000 ? '' : length(Math.floor(ms / 1_000) * 1_000);
}

function slowElection(step: BootStep, now: number): string | null {
  const isSlow =
    step.id === 'meta-leader' && step.state === 'running' && now - (step.startedAt ?? now) > SLOW_ELECTION_MS;
  return isSlow ? 'Electing. With stored data this takes 4-9 s.' : null;
}

/** Returns the node whose log is most relevant to the failed boot step, or else to the running one. */
export function loggedNode(lab: LabSnapshot): string | null {
  const step = lab.boot.find((s) => s.state === 'failed') ?? lab.boot.find((s) => s.state === 'running');
  if (step?.node) return step.node;
  const hasProcess = lab.nodes.find((n) => n.state.at !== 'stopped') ?? lab.nodes.find((n) => n.state.since > 0);
  return step && step.id !== 'server-program' ? (hasProcess?.name ?? null) : null;
}
