import { labError } from '../lab/model/errors.ts';
import type { LabSite } from '../lab/model/lab-shape.ts';
import type { ClientProtocol } from '../link/model/listeners.ts';
import { describeHolder } from './describe-holder.ts';
import { BLOCK_COUNT, BLOCK_STEP, DEFAULT_PORT_BASE, portBlock, portsOf, type PortBlock } from './model/port-block.ts';
import { isPortFree } from './port-check.ts';

export interface FreeBlock {
  block: PortBlock;
  /**
   * Set if the first block that was tried was not free. `port` is the first of its ports that was in use, and `holder`
   * names the process that uses that port.
   */
  moved: { port: number; holder: string | null } | null;
}

/**
 * Finds a block of ports that are all free now. It does not reserve them, so the caller can still get `port-in-use`. If
 * `wanted` is set, only the block with that first port is tried, and `port-in-use` is thrown if it is not free.
 * Otherwise the blocks from the port `from` (default 4222) upwards are tried, and `no-free-ports` is thrown if none is
 * free. Never stops programs that use ports.
 */
export async function findFreeBlock(options: {
  wanted: number | null;
  nodes: readonly string[];
  sites?: readonly LabSite[];
  /** The protocols whose ports must be free too. */
  protocols?: readonly ClientProtocol[];
  from?: number;
}): Promise<FreeBlock> {
  if (options.wanted !== null) {
    const block = portBlock(options.wanted, options.nodes, options.sites);
    const taken = await firstTaken(block, options.protocols);
    if (taken === null) return { block, moved: null };
    throw labError('port-in-use', { port: taken, holder: await describeHolder(taken), base: options.wanted });
  }

  const from = options.from ?? DEFAULT_PORT_BASE;
  let firstConflict: number | null = null;
  for (let i = 0; i < BLOCK_COUNT; i++) {
    const block = portBlock(from + i * BLOCK_STEP, options.nodes, options.sites);
    const taken = await firstTaken(block, options.protocols);
    if (taken === null) {
      const moved =
        firstConflict === null ? null : { port: firstConflict, holder: await describeHolder(firstConflict) };
      return { block, moved };
    }
    firstConflict ??= taken;
  }
  throw labError('no-free-ports', { from, to: from + (BLOCK_COUNT - 1) * BLOCK_STEP });
}

async function firstTaken(block: PortBlock, protocols?: readonly ClientProtocol[]): Promise<number | null> {
  const ports = portsOf(block, protocols);
  const free = await Promise.all(ports.map(isPortFree));
  return ports.find((_, i) => free[i] === false) ?? null;
}
