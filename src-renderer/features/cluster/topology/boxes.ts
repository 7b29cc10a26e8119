import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  width: number;
  height: number;
}

export interface LinkLine {
  id: string;
  /** The ends of the line lie on the edges of the cards, or inside the cards, which cover them. */
  from: Point;
  to: Point;
  /** The centre of the label, which is the middle of the line's visible part. */
  label: Point;
}

/** The frame that is drawn around the nodes of one site (a region or an edge). */
export interface SiteFrame extends Box {
  site: LabSite;
}

export interface TopologyGeometry {
  /** The smallest size without overlap. In a smaller window the topology view scrolls. */
  width: number;
  height: number;
  cards: (Box & { node: string })[];
  links: LinkLine[];
  /** The frames around the regions and edges; empty in a lab of one cluster. */
  sites: SiteFrame[];
  /** The boxes of the Raft table and the load panel, in the upper corners. `height` is their maximum height. */
  raft: Box;
  load: Box;
  callout: Box & { form: 'full' | 'strip' };
  progress: Box;
}

export const CARD = { width: 312, height: 172 };
/** The height of a card without its charts. */
export const LOW_CARD_HEIGHT = 112;
export const LABEL_HEIGHT = 24;
/** How far a link's line extends under the card at each end. */
export const TUCK = 20;

/** Whether two boxes have an area in common. */
export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
