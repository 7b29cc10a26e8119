import { NAMED_SHAPES, nodesOf, sitesOf, type LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import { ClientProtocol } from '#broker/cluster/link/model/listeners.ts';
import { claimFreeBlock, type ClaimedBlock } from '#broker/cluster/ports/index.ts';
import { BLOCK_STEP, type PortBlock } from '#broker/cluster/ports/model/port-block.ts';

const claims = new Set<ClaimedBlock>();

/**
 * Claims a free block of ports until this process exits or releases it. Tests that run at the same time get other
 * blocks.
 */
export async function findTestBlock(nodes: readonly string[], sites?: readonly LabSite[]): Promise<PortBlock> {
  const claimed = await claimFreeBlock(nodes, sites);
  claims.add(claimed);
  return claimed.block;
}

/**
 * Claims a block of ports for a lab that has regions, edges or a sixth node, or will get them, and returns its first
 * port. Such a lab spans up to twice as many ports as three nodes. With an ordinary block, the additional ports could
 * belong to other tests or to outgoing connections.
 */
export async function findFirstPortForAnyShape(): Promise<number> {
  const { base } = await findTestBlock(nodesOf(NAMED_SHAPES.regions), sitesOf(NAMED_SHAPES.regions));
  return base;
}

/**
 * Claims a block of ports for three nodes, and also the next block, to which a lab moves if a port is in use. Returns
 * the first port.
 */
export async function findBlockWithSpare(): Promise<number> {
  const tried: ClaimedBlock[] = [];
  for (;;) {
    const next = await claimFreeBlock(['n1', 'n2', 'n3']);
    const neighbour = tried.find(({ block }) => Math.abs(block.base - next.block.base) === BLOCK_STEP);
    if (neighbour) {
      for (const other of tried) if (other !== neighbour) other.release();
      claims.add(neighbour).add(next);
      return Math.min(neighbour.block.base, next.block.base);
    }
    tried.push(next);
  }
}

/** Releases all blocks of this process. Call it after everything on them has ended. */
export function releaseTestBlocks(): void {
  for (const claimed of claims) claimed.release();
  claims.clear();
}

/** Like `findFirstPortForAnyShape`, for a lab that will open its WebSocket or MQTT listener. */
export async function findFirstPortForListeners(): Promise<number> {
  const claimed = await claimFreeBlock(nodesOf(5), undefined, ClientProtocol.options);
  claims.add(claimed);
  return claimed.block.base;
}
