import { once } from 'node:events';
import { createServer } from 'node:net';
import type { LabSite } from '#domain/lab/lab-shape.ts';
import type { ClientProtocol } from '#domain/lab/listeners.ts';
import { portBlock, portsOf, type PortBlock } from '#domain/lab/port-block.ts';
import { isPortFree } from './port-check.ts';

const TRIES = 200;
/**
 * Blocks are claimed within ranges of this many ports. All ranges end below 32768, where the system's ephemeral ports
 * begin.
 */
const RANGE = 5_000;
const LAST_RANGE = 25_000;

/**
 * A block of ports is locked by listening on its first port plus this offset. Blocks are ten ports apart and have at
 * most nine nodes, so no node uses that port.
 */
const CLAIM = 9;

export interface ClaimedBlock {
  block: PortBlock;
  /** Frees the block for other callers. Call it after everything that uses its ports has stopped. */
  release(): void;
}

/**
 * Claims a free block of ports. No other caller gets it until it is released or this process exits. Unlike
 * `findFreeBlock`, this is safe for many processes and threads that start clusters at the same time. A block's first
 * port is between 15000 and 26000.
 */
export async function claimFreeBlock(
  nodes: readonly string[],
  sites?: readonly LabSite[],
  protocols: readonly ClientProtocol[] = [],
): Promise<ClaimedBlock> {
  // The ports of one cluster fit into one range. Several sites need two ranges, and WebSocket or MQTT needs three.
  const ranges = Math.ceil(Math.max(...portsOf(portBlock(0, nodes, sites), protocols)) / RANGE);
  for (let i = 0; i < TRIES; i += 1) {
    const first = LAST_RANGE - RANGE * (ranges === 1 ? Math.floor(Math.random() * 2) : ranges - 1);
    const block = portBlock(first + 10 * Math.floor(Math.random() * 99), nodes, sites);
    const release = await claimAll(Array.from({ length: ranges }, (_, range) => block.base + RANGE * range + CLAIM));
    if (release === null) continue;
    const free = await Promise.all(portsOf(block, protocols).map(isPortFree));
    if (!free.includes(false)) return { block, release };
    release();
  }
  throw new Error(`no free block of ports in ${TRIES} tries`);
}

/** Claims all of the ports, or none. */
async function claimAll(ports: readonly number[]): Promise<(() => void) | null> {
  const claims = await Promise.all(ports.map(claim));
  const release = (): void => claims.forEach((end) => end?.());
  if (!claims.includes(null)) return release;
  release();
  return null;
}

/** Listens on the port, which only one process can do. The system frees it when the process ends. */
async function claim(port: number): Promise<(() => void) | null> {
  const server = createServer().unref();
  server.listen({ host: '127.0.0.1', port, exclusive: true });
  return once(server, 'listening').then(
    () => () => void server.close(),
    () => null,
  );
}
