import { randomUUID } from 'node:crypto';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { askJetStream } from '../jetstream/ask-once.ts';
import { portsIn } from '../lab/cluster-layout.ts';
import { exchangeStats } from '../lab/exchange-stats.ts';
import type { Actor, NodeName } from '../lab/model/node.ts';
import type { MemberLab } from './member-lab.ts';
import { memberError } from './model/errors.ts';
import { formatChange } from './model/format.ts';
import type { MemberOperation, MemberPlan, MemberRequest, MemberStep } from './model/member-change.ts';
import { movesOf } from './model/progress.ts';
import type { Survey } from './model/survey.ts';
import { readSurvey } from './read-survey.ts';

/**
 * How long to wait for a meta leader. An election after a crash takes 4 to 9 s, and as long again after a split vote.
 */
const ELECTION_MS = 30_000;
const POLL_MS = 100;

export interface RunOptions {
  by: Actor;
  /** Stops the change at its current step, for example because the lab is stopping. */
  signal?: AbortSignal | undefined;
  /** Called with the state of the member change after each update. */
  onProgress?: ((operation: MemberOperation) => void) | undefined;
}

/** One running change of the cluster's members: its progress, and the helpers that its steps share. */
export class ChangeRun {
  readonly lab: MemberLab;
  readonly options: RunOptions;
  #operation: MemberOperation;

  constructor(lab: MemberLab, plan: MemberPlan, options: RunOptions) {
    this.lab = lab;
    this.options = options;
    this.#operation = {
      id: randomUUID().slice(0, 8),
      plan,
      state: 'running',
      startedAt: Date.now(),
      endedAt: null,
      steps: plan.steps.map((step) => ({ ...step, state: 'waiting', startedAt: null, endedAt: null, evidence: '' })),
      moves: movesOf(plan.groups),
      result: null,
      load: null,
      error: null,
    };
  }

  get operation(): MemberOperation {
    return this.#operation;
  }

  get plan(): MemberPlan {
    return this.#operation.plan;
  }

  update(change: Partial<MemberOperation>): void {
    this.#operation = { ...this.#operation, ...change };
    this.options.onProgress?.(this.#operation);
  }

  updateStep(id: string, change: Partial<MemberStep>): void {
    this.update({ steps: this.#operation.steps.map((step) => (step.id === id ? { ...step, ...change } : step)) });
  }

  /**
   * Polls the nodes for a `Survey` of their Raft groups until `isDone` accepts it or the time is over. Returns the last
   * survey.
   *
   * @throws JetlabError `member-change-failed` if the change was aborted, or if the node that it adds is down
   */
  async watch(isDone: (survey: Survey) => boolean, timeoutMs: number): Promise<Survey> {
    const read = (): Promise<Survey> => {
      this.#requireGoingOn();
      return readSurvey(this.lab);
    };
    return pollUntil(read, isDone, { timeoutMs, everyMs: POLL_MS });
  }

  /** Waits for a meta leader. @throws JetlabError `member-change-failed` */
  async led(): Promise<Survey & { meta: { leader: NodeName } }> {
    const survey = await this.watch(({ meta }) => meta.leader !== null, ELECTION_MS);
    const { leader } = survey.meta;
    if (leader !== null) return { ...survey, meta: { ...survey.meta, leader } };
    throw this.failure('the meta group has no leader', 'Start the nodes that are down, and try again.');
  }

  /**
   * Waits for a meta leader that can place replicas on every connected node, and returns it. A leader that still
   * considers a node offline would leave a group with too few replicas, although that node could take one.
   *
   * @throws JetlabError `member-change-failed`
   */
  async placingLeader(): Promise<NodeName> {
    const { cluster } = this.lab;
    const read = async () => {
      const { meta, connected } = await this.led();
      const { directClient } = portsIn(cluster.layout.block, meta.leader);
      const hasAll = await exchangeStats(directClient, cluster.logins.system, connected.length).catch(() => false);
      return { leader: meta.leader, hasAll };
    };
    const { leader, hasAll } = await pollUntil(read, (seen) => seen.hasAll, {
      timeoutMs: ELECTION_MS,
      everyMs: POLL_MS,
    });
    if (hasAll) return leader;
    throw this.failure(
      `the meta leader ${leader} does not reach every running node`,
      'Clear the faults, and try again.',
    );
  }

  /** Sends a request to a node. @throws JetlabError */
  send({ subject, body, account }: MemberRequest, node: NodeName): Promise<unknown> {
    const { layout, logins } = this.lab.cluster;
    const login = account === 'system' ? logins.system : logins.account;
    return askJetStream(portsIn(layout.block, node).directClient, subject, body, { request: subject }, login);
  }

  /**
   * Sends a request to the meta leader. Tries up to three times if no answer comes, because a newly elected leader
   * ignores requests for a moment.
   */
  async askMetaLeader(request: MemberRequest): Promise<void> {
    for (let tries = 1; ; tries += 1) {
      try {
        {
          await this.send(request, await this.placingLeader());
          return;
        }
      } catch (error) {
        if (tries === 3 || !isUnanswered(error)) throw error;
      }
    }
  }

  failure(reason: string, wayOut: string): JetlabError {
    return memberError('member-change-failed', { change: `“${formatChange(this.plan.change)}”`, reason, wayOut });
  }

  #requireGoingOn(): void {
    if (this.options.signal?.aborted) throw this.failure('the lab was stopped', 'Start the lab, and do it again.');
    const { newNode, change } = this.plan;
    const start = this.#operation.steps.find(({ kind }) => kind === 'start');
    if (newNode === null || start?.state === 'waiting') return;
    const state = this.lab.cluster.states()[newNode];
    // The change fails only if the new node stays down: it is stopped, or it crashed and Jetlab will not restart it.
    if (state?.at !== 'stopped' && !(state?.at === 'crashed' && state.retryAt === null)) return;
    const isPending = change.kind === 'replace' && this.lab.cluster.layout.nodes.includes(change.node);
    throw this.failure(
      `the new node ${newNode} is down`,
      isPending
        ? `${change.node} was not removed. \`jetlab node replace ${change.node}\` starts ${newNode} again and goes on.`
        : `Start it again with \`jetlab start ${newNode}\`, or replace it.`,
    );
  }
}

/** Whether the error means that a request got no answer. Such a request may or may not have taken effect. */
export function isUnanswered(error: unknown): boolean {
  return isJetlabError(error) && !('serverCode' in error.details) && error.code !== 'member-change-failed';
}
