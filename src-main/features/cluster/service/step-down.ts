import { setTimeout as delay } from 'node:timers/promises';
import { natsError } from '#basics/errors/nats-errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { OutputOf } from '#features/contracts.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { SystemSession } from '#platform/nats/system-session.ts';

export interface StepDownParts {
  system: SystemSession;
  account: AccountSession;
  /**
   * Returns the current state of a Raft group, or `null` if the group no longer exists. It is called repeatedly during
   * the wait for the election.
   */
  groupNow: (id: string) => RaftGroup | null;
}

const ELECTION_TIMEOUT_MS = 5_000;
const POLL_MS = 100;

/**
 * Asks the leader of a group to step down, in favour of `preferred` if given, and waits for the election. First checks
 * that `preferred` is running, because the server answers "success" even for a node that is down. In the result, `to`
 * is the new leader, or `null` if there was no election within 5 s.
 *
 * @throws JetlabError `successor-not-alive`, `stepdown-impossible`, `no-leader`, `stepdown-refused`, or the errors of a
 *   request (`server-timeout`, `no-server`)
 */
export async function stepDown(
  parts: StepDownParts,
  group: RaftGroup,
  preferred?: NodeName,
): Promise<OutputOf<'raft.stepDown'>> {
  const from = checkStepDown(group, preferred);
  const startedAt = performance.now();
  const elected = new Election(parts, group, from);
  try {
    await ask(parts, group, preferred);
    const to = await elected.wait();
    return { from, to, tookMs: to === null ? null : Math.round(performance.now() - startedAt) };
  } finally {
    elected.stop();
  }
}

/** Throws if the group's leader cannot step down. Otherwise returns that leader. */
function checkStepDown(group: RaftGroup, preferred: NodeName | undefined): NodeName {
  if (group.members.length < 2) {
    throw natsError('stepdown-impossible', { group: group.label, reason: 'it has only one replica' });
  }
  if (group.leader === null) throw natsError('no-leader', { asset: group.label });
  if (preferred === group.leader) {
    throw natsError('stepdown-impossible', { group: group.label, reason: `${preferred} is already its leader` });
  }
  const successor = group.members.find((member) => member.node === preferred);
  if (preferred !== undefined && (successor === undefined || !ALIVE.has(successor.role))) {
    throw natsError('successor-not-alive', { node: preferred, group: group.label });
  }
  return group.leader;
}

const ALIVE: ReadonlySet<string> = new Set(['follower', 'catching-up']);

async function ask(parts: StepDownParts, group: RaftGroup, preferred: NodeName | undefined): Promise<void> {
  const body = preferred === undefined ? {} : { placement: { preferred } };
  const context = { request: `the stepdown of ${group.label}`, group: group.label };
  const { kind, stream, consumer } = group;
  if (kind === 'meta' || stream === null) await parts.system.api.metaStepDown(context, body);
  else if (kind === 'stream' || consumer === null) await parts.account.api.streamStepDown(stream, context, body);
  else await parts.account.api.consumerStepDown(stream, consumer, context, body);
}

/**
 * Waits for the next leader of a group. It learns the leader from the advisory, or from the state of the group if the
 * advisory is lost.
 */
class Election {
  readonly #stop = new AbortController();
  readonly #advised: Promise<NodeName>;
  readonly #parts: StepDownParts;
  readonly #group: RaftGroup;
  readonly #from: NodeName;

  constructor(parts: StepDownParts, group: RaftGroup, from: NodeName) {
    this.#parts = parts;
    this.#group = group;
    this.#from = from;
    this.#advised = new Promise((resolve) => {
      const off = parts.system.onAdvisory((advisory) => {
        if (advisory.group === group.id && advisory.leader !== null) resolve(advisory.leader);
      });
      this.#stop.signal.addEventListener('abort', off, { once: true });
    });
  }

  async wait(): Promise<NodeName | null> {
    const timeout = delay(ELECTION_TIMEOUT_MS, null, { signal: this.#stop.signal }).catch(() => null);
    return Promise.race([this.#advised, this.#seen(), timeout]);
  }

  stop(): void {
    this.#stop.abort();
  }

  async #seen(): Promise<NodeName> {
    const { signal } = this.#stop;
    for (;;) {
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
      const leader = signal.aborted ? null : (this.#parts.groupNow(this.#group.id)?.leader ?? null);
      if (leader !== null && leader !== this.#from) return leader;
      if (signal.aborted) return new Promise(() => undefined);
    }
  }
}
