import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { bytes } from '#renderer/ui/figures.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { startOf } from './link-target.ts';
import { isSetFault, readLink, stops } from './read-link.ts';

/** A badge on a node's card for a fault that affects the node. It is separate from the state of the node's process. */
export interface NodeMark {
  tone: 'cut' | 'fault';
  icon: IconName;
  /** A short label, such as "Partly isolated". */
  word: string;
  /** A sentence that describes the fault, for assistive technology and the tooltip. */
  sentence: string;
}

/** Whether at least one direction of the link is blocked, according to either the link's proxy or the active faults. */
function isStopped(link: LinkSnapshot, injections: readonly Injection[]): boolean {
  if (link.mode === 'reset' || link.mode === 'hold') return true;
  const { forward, backward } = readLink(injections, { at: 'pair', ...link });
  return forward.stop !== null || backward.stop !== null;
}

/**
 * Returns how isolated a node is: `whole` if all its links are blocked, `partly` if some are. A link to a wholly
 * isolated node does not count: isolating n3 does not make n1 and n2 partly isolated.
 */
export function isolationOf(
  node: NodeName,
  links: readonly LinkSnapshot[],
  injections: readonly Injection[],
): 'none' | 'partly' | 'whole' {
  if (isAlone(node, links, injections)) return 'whole';
  const cutFrom = stoppedTo(node, links, injections).filter((other) => !isAlone(other, links, injections));
  return cutFrom.length > 0 ? 'partly' : 'none';
}

function isAlone(node: NodeName, links: readonly LinkSnapshot[], injections: readonly Injection[]): boolean {
  const own = links.filter((link) => link.from === node || link.to === node);
  return own.length > 0 && own.every((link) => isStopped(link, injections));
}

/**
 * Whether blocked links separate a member of a Raft group from the group's leader, or from any node if there is none. The
 * member's process may still be running.
 */
export function isCutOff(
  node: NodeName,
  leader: NodeName | null,
  links: readonly LinkSnapshot[],
  injections: readonly Injection[],
): boolean {
  if (isAlone(node, links, injections)) return true;
  const blocked = stoppedTo(node, links, injections);
  return leader === null ? blocked.length > 0 : blocked.includes(leader);
}

/** Returns the nodes to which this node's links are blocked, in the order of the links. */
function stoppedTo(node: NodeName, links: readonly LinkSnapshot[], injections: readonly Injection[]): NodeName[] {
  return links
    .filter((link) => (link.from === node || link.to === node) && isStopped(link, injections))
    .map((link) => (link.from === node ? link.to : link.from))
    .toSorted();
}

/**
 * Returns the time at which a paused node resumes automatically, in milliseconds since the epoch; `null` if the node is
 * not paused, or the pause has no time limit.
 */
export function goesOnAt(node: NodeName, injections: readonly Injection[]): number | null {
  const pause = injections.find(
    (injection) => isSetFault(injection) && injection.recipe.kind === 'node.pause' && injection.nodes.includes(node),
  );
  return pause === undefined || pause.boundMs === null ? null : pause.startedAt + pause.boundMs;
}

/** Returns the fault badges for a node's card, the most severe first. */
export function markNode(node: NodeName, links: readonly LinkSnapshot[], injections: readonly Injection[]): NodeMark[] {
  const isolation = isolationOf(node, links, injections);
  const cutFrom = stoppedTo(node, links, injections);
  const marks: NodeMark[] = [];
  if (isolation !== 'none')
    marks.push({
      tone: 'cut',
      icon: 'cut',
      word: isolation === 'whole' ? 'Isolated' : 'Partly isolated',
      sentence: `${isolation === 'whole' ? 'isolated' : 'partly isolated'}, cut from ${cutFrom.join(' and ')}`,
    });
  return [...marks, ...siteMarks(node, injections), ...clientMark(node, injections), ...storageMark(node, injections)];
}

/** Returns the badges for faults that cut only this node off from another site. */
function siteMarks(node: NodeName, injections: readonly Injection[]): NodeMark[] {
  return injections.filter(isSetFault).flatMap((injection) => {
    const link = 'link' in injection.recipe ? injection.recipe.link : null;
    if (
      link === null ||
      !('site' in link && 'from' in link) ||
      stops(injection) === null ||
      startOf(injection, link) !== node
    )
      return [];
    return [{ tone: 'cut', icon: 'cut', word: `Cut from ${link.site}`, sentence: `cut from ${link.site}` }];
  });
}

function clientMark(node: NodeName, injections: readonly Injection[]): NodeMark[] {
  const faults = readLink(injections, { at: 'client', node });
  if (faults.all.length === 0) return [];
  const isCut = faults.forward.stop !== null || faults.backward.stop !== null;
  const word = isCut ? 'Clients cut' : 'Clients slowed';
  return [{ tone: 'fault', icon: 'bolt', word, sentence: word.toLowerCase() }];
}

function storageMark(node: NodeName, injections: readonly Injection[]): NodeMark[] {
  const limit = injections.find(
    (injection) => isSetFault(injection) && injection.recipe.kind === 'storage.limit' && injection.nodes.includes(node),
  );
  if (limit?.recipe.kind !== 'storage.limit') return [];
  const sentence = `storage limit ${bytes(limit.recipe.maxFileBytes)}`;
  return [{ tone: 'fault', icon: 'bolt', word: 'Storage limit', sentence }];
}
