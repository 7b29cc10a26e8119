import { setTimeout as delay } from 'node:timers/promises';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import type { Host, ParamsOf, TopicName, ValueOf } from '#features/contracts.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';

const POLL_MS = 25;

/** The connection to the host that a trial works through. */
export interface TrialLab {
  host: Host;
  /** The current value of a topic. */
  read<K extends TopicName>(name: K, params: ParamsOf<K>): Promise<ValueOf<K>>;
}

/** A trial's view of the lab, kept up to date. While it is open, the links observe the programs' traffic. */
export class LabView implements Disposable {
  readonly host: Host;
  readonly signal: AbortSignal;
  lab: LabSnapshot;
  programs: WatchedProgram[] = [];
  streams: StreamSummary[] = [];
  groups: RaftGroup[] = [];
  injections: Injection[] = [];
  readonly #lab: TrialLab;
  readonly #stops: (() => void)[];

  private constructor(lab: TrialLab, signal: AbortSignal, snapshot: LabSnapshot) {
    const { host } = lab;
    this.#lab = lab;
    this.host = host;
    this.signal = signal;
    this.lab = snapshot;
    this.#stops = [
      host.watch('lab.snapshot', null, (value) => (this.lab = value)),
      host.watch('program.ledger', null, () => undefined),
      host.watch('program.list', null, (value) => (this.programs = value)),
      host.watch('stream.list', null, (value) => (this.streams = value)),
      host.watch('raft.groups', null, (value) => (this.groups = value)),
      host.watch('fault.injections', null, (value) => (this.injections = value)),
    ];
  }

  static async open(lab: TrialLab, signal: AbortSignal): Promise<LabView> {
    const view = new LabView(lab, signal, await lab.read('lab.snapshot', null));
    await lab.read('program.ledger', null);
    view.programs = await lab.read('program.list', null);
    return view;
  }

  /** Whether every node is ready, and every group has its leader and all its members. */
  get isWhole(): boolean {
    const isThere = ({ role }: RaftGroup['members'][number]) => role === 'leader' || role === 'follower';
    return (
      this.lab.phase === 'ready' &&
      this.groups.every(({ leader, members }) => leader !== null && members.every(isThere))
    );
  }

  /**
   * The address of a ready node that bypasses the client links. A client that connects there is not part of the trial.
   */
  get directUrl(): string {
    const node = this.lab.nodes.find(({ state }) => state.at === 'ready') ?? this.lab.nodes[0];
    return `nats://127.0.0.1:${node?.ports.directClient}`;
  }

  /** Reads the consumers of all streams once. */
  consumers(): Promise<ConsumerSummary[]> {
    return this.#lab.read('consumer.list', { stream: null });
  }

  /** Waits for a condition, and returns whether it became true in time. Rejects when the trial is stopped. */
  async until(isTrue: () => boolean, withinMs: number): Promise<boolean> {
    const deadline = performance.now() + withinMs;
    while (!isTrue()) {
      if (performance.now() > deadline) return false;
      await this.pause(POLL_MS);
    }
    return true;
  }

  pause(ms: number): Promise<void> {
    return delay(ms, undefined, { signal: this.signal });
  }

  /** Waits until the programs' figures have been updated after this call. */
  async refresh(): Promise<void> {
    for (let times = 0; times < 2; times++) {
      const before = this.programs;
      // Waits only briefly if the list is empty, because the host does not send an empty list again.
      await this.until(() => this.programs !== before, before.length === 0 ? 300 : 5_000);
    }
  }

  [Symbol.dispose](): void {
    for (const stop of this.#stops) stop();
  }
}
