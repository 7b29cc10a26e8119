import { z } from 'zod';
import { NodeName } from '../../lab/model/node.ts';

/** The most nodes that one cluster can have: five, plus a sixth while one of them is being replaced. */
export const MAX_NODES = 6;

export const LabMember = z.strictObject({
  name: NodeName,
  /**
   * The node's position in the port block, which determines the server's own ports and its routes. A later node reuses
   * the port slot of a removed one.
   */
  slot: z
    .number()
    .int()
    .min(0)
    .max(MAX_NODES - 1),
  /**
   * The node's client ports, as offsets from the first port of the lab: first its own, then those inherited from
   * removed nodes.
   */
  clientSlots: z.array(z.number().int().min(0).max(8)).min(1),
  /**
   * The nodes that this node replaces or has replaced, oldest first. This node also gets their server tags, so that a
   * stream whose placement names one of the replaced nodes can be placed on this node.
   */
  replaces: z.array(NodeName),
});
export type LabMember = z.infer<typeof LabMember>;

/** The members of a lab whose nodes were added or removed after it was created. Such a lab has only one cluster. */
export const LabMembers = z
  .strictObject({
    /** How many nodes the lab had before its first change. */
    founded: z.union([z.literal(3), z.literal(5)]),
    /** Sorted by node number. */
    members: z.array(LabMember).min(2).max(MAX_NODES),
    /**
     * The highest number in any node name so far: 4 for n4. A name is never reused, because the servers remember the
     * names of removed nodes.
     */
    lastNumber: z.number().int(),
    /**
     * A node whose removal has begun. If Jetlab exits before the removal is confirmed, the next start finishes the
     * removal.
     */
    leaving: NodeName.optional(),
  })
  .refine(({ members }) => {
    const lists = [members.map((m) => m.name), members.map((m) => m.slot), members.flatMap((m) => m.clientSlots)];
    return lists.every((list) => new Set<unknown>(list).size === list.length);
  }, 'two members have the same name or the same ports');
export type LabMembers = z.infer<typeof LabMembers>;

/** Returns the original members of a lab with `founded` nodes, before any node was added or removed. */
export function foundingMembers(founded: LabMembers['founded']): LabMembers {
  const members = Array.from({ length: founded }, (_, slot) => ({
    name: `n${slot + 1}`,
    slot,
    clientSlots: [slot],
    replaces: [],
  }));
  return { founded, members, lastNumber: founded };
}

/** The name of the next node that joins. */
export function nextName({ lastNumber }: LabMembers): NodeName {
  return `n${lastNumber + 1}`;
}

/** The node that was started to replace `node`, or that has replaced it. */
export function successorOf({ members }: LabMembers, node: NodeName): LabMember | undefined {
  return members.findLast(({ replaces }) => replaces.includes(node));
}

/**
 * Returns the member that `node` is about to replace, if any. Until that member is removed, `node` has a temporary
 * client port.
 */
export function predecessorOf({ members }: LabMembers, node: NodeName): LabMember | undefined {
  const replaces = members.find(({ name }) => name === node)?.replaces ?? [];
  return members.find(({ name }) => replaces.includes(name));
}

/**
 * Returns the members with one new node added. If some member holds a client port inherited from a removed node, the
 * new node takes that port over. But a node that is added as a replacement gets a free port.
 *
 * @param replacing the member that the new node will replace. When this member is removed, its client ports pass to the
 *   new node. The member must not already be part of another replacement.
 */
export function withNewMember(lab: LabMembers, replacing?: NodeName): LabMembers {
  const old = lab.members.find(({ name }) => name === replacing);
  const [inherited] = old ? [] : lab.members.flatMap(({ clientSlots }) => clientSlots.slice(1)).sort();
  const added: LabMember = {
    name: nextName(lab),
    slot: firstFree(lab.members.map(({ slot }) => slot)),
    clientSlots: [inherited ?? firstFree(lab.members.flatMap(({ clientSlots }) => clientSlots))],
    replaces: old ? [...old.replaces, old.name] : [],
  };
  const others = lab.members.map((member) => ({
    ...member,
    clientSlots: member.clientSlots.filter((slot) => slot !== inherited),
  }));
  return { ...lab, members: [...others, added], lastNumber: lab.lastNumber + 1 };
}

/**
 * Removes a node from the members. Its client ports go to its successor, or else to the node with the fewest client
 * ports, so that every address that applications use stays valid.
 *
 * @param running the running nodes, which are preferred as the new owner of the ports
 */
export function withoutMember(lab: LabMembers, node: NodeName, running: readonly NodeName[]): LabMembers {
  const gone = lab.members.find(({ name }) => name === node);
  if (gone === undefined) return lab;
  const others = lab.members.filter((member) => member !== gone);
  const successor = successorOf(lab, node);
  const rank = ({ name, clientSlots }: LabMember): number => clientSlots.length + (running.includes(name) ? 0 : 100);
  const heir = successor ?? others.toSorted((a, b) => rank(a) - rank(b))[0];
  const isTemporary = successor === undefined && predecessorOf(lab, node) !== undefined;
  const passed = gone.clientSlots.slice(isTemporary ? 1 : 0);
  const slotsOf = ({ clientSlots }: LabMember): number[] =>
    successor ? [...passed, ...clientSlots.slice(1)] : [...clientSlots, ...passed];
  return { ...lab, members: others.map((m) => (m === heir ? { ...m, clientSlots: slotsOf(m) } : m)) };
}

/** Marks the node whose removal has begun. `null` clears the mark. */
export function withLeaving({ leaving: _, ...lab }: LabMembers, node: NodeName | null): LabMembers {
  return node === null ? lab : { ...lab, leaving: node };
}

function firstFree(taken: readonly number[]): number {
  let slot = 0;
  while (taken.includes(slot)) slot += 1;
  return slot;
}
