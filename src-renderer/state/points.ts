import type { PointName } from '#features/cluster/model/points.ts';

/** The attribute that marks an element so that a lesson can highlight it. */
interface PointMark {
  'data-point'?: string | undefined;
}

/** Returns the attribute by which lessons find an element to highlight. Spread it onto the element. */
export function pointMark(name: PointName): PointMark {
  return { 'data-point': name };
}

/** Like `pointMark`, for the card of a node or for one of its buttons. */
export function nodeMark(node: string, part?: string): PointMark {
  return { 'data-point': `node.${node}${part === undefined ? '' : `.${part}`}` };
}

/** Finds the visible element that was marked with this name. */
export function findPoint(point: PointName): HTMLElement | null {
  const all = document.querySelectorAll<HTMLElement>(`[data-point="${CSS.escape(point)}"]`);
  return [...all].find((element) => element.checkVisibility()) ?? null;
}
