import type { NodeName } from '../lab/model/node.ts';
import type { FaultContext } from './fault-context.ts';
import { faultError } from './model/fault-errors.ts';

/**
 * Remembers the nodes whose stored data a fault has changed. Until such a node has recovered, Jetlab changes the data
 * of a second node only on explicit request, because the lab can then lose acked messages.
 */
export class TouchedDisks {
  readonly #context: Pick<FaultContext, 'node' | 'groups'>;
  readonly #touched: Set<NodeName>;

  constructor(context: Pick<FaultContext, 'node' | 'groups'>, touched: readonly NodeName[]) {
    this.#context = context;
    this.#touched = new Set(touched);
  }

  get touched(): NodeName[] {
    return [...this.#touched].sort();
  }

  /**
   * Records that the stored data of these nodes is being changed. Returns a function that undoes the record, for the
   * case that the fault does not begin.
   *
   * @throws JetlabError `second-replica`
   */
  async touch(nodes: readonly NodeName[], second: 'refuse' | 'touch'): Promise<() => void> {
    if (second === 'refuse') await this.#refuseSecond(nodes);
    const added = nodes.filter((node) => !this.#touched.has(node));
    for (const node of added) this.#touched.add(node);
    return () => added.forEach((node) => this.#touched.delete(node));
  }

  /** Forgets all nodes except `nodes`, which are the lab's current nodes. */
  keepOnly(nodes: readonly NodeName[]): void {
    for (const node of this.#touched) if (!nodes.includes(node)) this.#touched.delete(node);
  }

  async #refuseSecond(nodes: readonly NodeName[]): Promise<void> {
    const [first, second] = nodes;
    if (first === undefined) return;
    if (second !== undefined) throw faultError('second-replica', { node: second, touched: [first] });
    const behind = await this.#behind();
    for (const node of this.#touched) {
      if (this.#context.node(node).state.at === 'ready' && !behind.has(node)) this.#touched.delete(node);
    }
    const others = new Set([...this.#touched, ...behind]);
    others.delete(first);
    if (others.size > 0) throw faultError('second-replica', { node: first, touched: [...others].sort() });
  }

  /** Returns the running nodes that are still catching up in a Raft group, or whose role in one is unknown. */
  async #behind(): Promise<Set<NodeName>> {
    const members = (await this.#context.groups()).flatMap((group) => group.members);
    const isBehind = (role: string) => role === 'catching-up' || role === 'unknown';
    const behind = members.filter(({ node, role }) => isBehind(role) && this.#isUp(node));
    return new Set(behind.map(({ node }) => node));
  }

  #isUp(node: NodeName): boolean {
    const { at } = this.#context.node(node).state;
    return at === 'ready' || at === 'joining';
  }
}
