import type { LabSize } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Host } from '#features/contracts.ts';
import type { LabState } from '#features/lab-state/model/lab-state.ts';
import { teachingError } from '../../model/errors.ts';
import { valueNow } from '../lesson/require-free.ts';

/** A lecture that switches the lab has asked at its start whether streams in memory may be emptied. */
const ASKED = { acceptsLoss: true };

/**
 * Temporarily switches the lab to the saved state or the number of nodes that a scene of a lecture needs. Meanwhile the
 * user's own lab is kept as a saved state, so that it is not lost if Jetlab is killed.
 */
export class BorrowedLab {
  readonly #host: Host;
  #own: LabState | null = null;
  #state: string | null = null;
  #isChanging = false;
  #size: number;

  constructor(host: Host) {
    this.#host = host;
    this.#size = valueNow(host, 'lab.snapshot').nodes.length;
  }

  /** How many nodes the lab had when the last scene began. */
  get size(): number {
    return this.#size;
  }

  /** Whether the lab is restarting because `BorrowedLab` is switching it, and not because a user stopped it. */
  get isChanging(): boolean {
    return this.#isChanging;
  }

  /**
   * Switches the lab to the saved state and the number of nodes that a scene needs.
   *
   * @throws JetlabError `lecture-state-unknown`, or the error of `lab.resize` or of a `labState.…` command
   */
  async borrow(wanted: { state: string | null; nodes: LabSize | null }): Promise<void> {
    await this.#changing(async () => {
      if (wanted.state !== null) await this.#replace(wanted.state);
      else if (this.#state !== null) await this.#giveBack();
      const size = valueNow(this.#host, 'lab.snapshot').nodes.length;
      if (wanted.nodes === null || wanted.nodes === size) return;
      const { kept } = await this.#host.call('lab.resize', { size: wanted.nodes, ...ASKED });
      await this.#keep(kept);
    });
  }

  async giveBack(): Promise<void> {
    await this.#changing(() => this.#giveBack());
  }

  async #replace(wanted: string): Promise<void> {
    const { states, readyMade } = valueNow(this.#host, 'labState.list');
    const keepsBefore = this.#own === null;
    const plan = readyMade.find(({ id }) => id === wanted);
    const saved = states.find(({ name }) => name === wanted);
    if (!plan && !saved) throw teachingError('lecture-state-unknown', { name: wanted });
    const { kept } = plan
      ? await this.#host.call('labState.make', { id: plan.id, keepsBefore, confirm: plan.title, ...ASKED })
      : await this.#host.call('labState.restore', { id: saved!.id, keepsBefore, confirm: wanted, ...ASKED });
    this.#state = wanted;
    await this.#keep(kept);
  }

  /**
   * Handles the saved state that a switch has made of the previous lab. The first such state is the user's own lab, and
   * is kept. Later ones hold only the leftovers of scenes, and are deleted.
   */
  async #keep([first]: readonly LabState[]): Promise<void> {
    if (first === undefined) return;
    if (this.#own === null) this.#own = first;
    else await this.#host.call('labState.remove', { id: first.id, confirm: first.name });
  }

  async #giveBack(): Promise<void> {
    const own = this.#own;
    if (own === null) return;
    const { id, name: confirm } = own;
    await this.#host.call('labState.restore', { id, keepsBefore: false, confirm });
    this.#own = null;
    this.#state = null;
    await this.#host.call('labState.remove', { id, confirm });
  }

  async #changing(work: () => Promise<void>): Promise<void> {
    this.#isChanging = true;
    try {
      await work();
    } finally {
      this.#isChanging = false;
      this.#size = valueNow(this.#host, 'lab.snapshot').nodes.length;
    }
  }
}
