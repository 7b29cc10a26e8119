import type { FaultProof, FaultRecipe, Injection, LinkAim, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { groupName } from '#renderer/actions/lab/group-name.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { ago, clock, lasting, length } from '#renderer/ui/times.ts';

/** How the proof of a fault is shown: its words, colour and icon. */
export interface ProofView {
  tone: 'wait' | 'ok' | 'late';
  icon: IconName;
  /** A short status, such as "Proved in 0.3 s". */
  word: string;
  /** The evidence that Jetlab observed; empty until there is any. */
  evidence: string;
}

export function viewProof({ proof, endedAt }: Injection): ProofView {
  switch (proof.state) {
    case 'pending':
      return endedAt === null
        ? { tone: 'wait', icon: 'waiting-arc', word: 'Looking for proof', evidence: proof.evidence }
        : { tone: 'late', icon: 'warn', word: 'Ended before it was proved', evidence: proof.evidence };
    case 'proved':
      return { tone: 'ok', icon: 'check', word: `Proved${provedWhen(proof)}`, evidence: proof.evidence };
    case 'unproved':
      return { tone: 'late', icon: 'warn', word: 'Not proved', evidence: proof.evidence };
  }
}

/** Returns how to show the proof that an ended fault's effect is gone; `null` if there is no such proof. */
export function viewHealed({ healed }: Injection): ProofView | null {
  switch (healed?.state) {
    case undefined:
      return null;
    case 'pending':
      return {
        tone: 'wait',
        icon: 'waiting-arc',
        word: 'Checking the recovery',
        evidence: healed?.evidence ?? '',
      };
    case 'proved':
      return { tone: 'ok', icon: 'check', word: `Recovered${provedWhen(healed)}`, evidence: healed.evidence };
    case 'unproved':
      return { tone: 'late', icon: 'warn', word: 'Recovery not proved', evidence: healed.evidence };
  }
}

function provedWhen({ at, tookMs }: FaultProof): string {
  const took = tookMs === null ? '' : ` after ${length(tookMs)}`;
  return at === null ? took : `${took}, ${clock(at)}`;
}

/** Says who set a fault, such as "by you", "by command line" or "by Jetlab". */
export function byWhom(actor: Actor): string {
  return {
    app: 'by you',
    cli: 'by command line',
    assistant: 'by the assistant',
    supervisor: 'by Jetlab',
    lesson: 'by the lesson',
  }[actor];
}

/** Describes when a fault began and when it heals: "Set 9 s ago, heals in 51 s". */
export function viewTime(injection: Injection, now: number): { since: string; left: string } {
  const { startedAt, boundMs, endedAt } = injection;
  const since = `Set ${byWhom(injection.by)} ${ago(startedAt, now)}`;
  if (endedAt !== null) return { since, left: `${formatEnd(injection)} after ${lasting(endedAt - startedAt)}` };
  if (boundMs === null) return { since, left: formatOneWay(injection) };
  const leftMs = startedAt + boundMs - now;
  return { since, left: leftMs <= 0 ? 'Heals now' : `Heals in ${lasting(leftMs + 999)}` };
}

function formatOneWay({ undo, nodes }: Injection): string {
  if (nodes.length === 0) return 'Ends as soon as it is proved';
  return undo === 'one-way' ? 'Ends when its nodes are up again' : 'Stays until it is cleared';
}

function formatEnd({ endedBy, undo }: Injection): string {
  switch (endedBy) {
    case 'bound':
      return 'Ended automatically';
    case 'clear-all':
      return 'Cleared with all faults';
    case 'replaced':
      return 'Replaced';
    case 'lab':
    case null:
      return undo === 'one-way' ? 'Finished' : 'Ended by the lab';
    case 'you':
      return 'Cleared';
  }
}

/** Describes a node's role, such as "the leader of ORDERS"; `null` if the node is selected by name. */
export function formatRole(aim: NodeAim): string | null {
  switch (aim.by) {
    case 'node':
      return null;
    case 'leader':
      return aim.group === 'meta' ? 'the meta leader' : `the leader of ${groupName(aim.group)}`;
    case 'follower':
      return aim.group === 'meta' ? 'a follower of the meta group' : `a follower of ${groupName(aim.group)}`;
    case 'meta-leader':
      return 'the meta leader';
    case 'load-client':
      return 'the node my load is on';
  }
}

/** Returns the node selectors in a fault's description, such as "the leader", before they are resolved to nodes. */
export function aimsOf(recipe: FaultRecipe): NodeAim[] {
  if ('link' in recipe) return aimsOfLink(recipe.link);
  if ('aim' in recipe) return [recipe.aim];
  if ('aims' in recipe) return recipe.aims;
  if (recipe.kind === 'split') return recipe.groups.flat();
  return recipe.kind === 'split.hub' ? [recipe.hub] : [];
}

function aimsOfLink(link: LinkAim): NodeAim[] {
  if ('site' in link) return 'from' in link ? [link.from] : [];
  if ('client' in link) return [link.client];
  return 'around' in link ? [link.around] : [link.from, link.to];
}

const MAX_LINKS = 6;
const PAIR = /^(n\d+)-(n\d+)$/;

/**
 * Describes what a fault was aimed at, and which nodes or links that turned out to be: "the leader of ORDERS: n3–n1,
 * n2–n3".
 */
export function formatAim({ recipe, resolved }: Injection): string {
  const roles = aimsOf(recipe).flatMap((aim) => formatRole(aim) ?? []);
  // List each pair of nodes once. Two nodes in different regions have two links, such as "n1-n4" and "n4-n1".
  const named = resolved.filter((name, i) => !resolved.slice(0, i).includes(name.replace(PAIR, '$2-$1')));
  const isMany = named.length > MAX_LINKS && named.every((name) => PAIR.test(name));
  const found = isMany ? `${named.length} links` : named.map(resolvedName).join(', ');
  return roles.length > 0 ? `${roles.join(' and ')}: ${found}` : found;
}

function resolvedName(name: string): string {
  const client = /^client-(.+)$/.exec(name);
  if (client) return `clients of ${client[1]}`;
  return PAIR.test(name) ? name.replace('-', '–') : name.replace('/', ' › ');
}
