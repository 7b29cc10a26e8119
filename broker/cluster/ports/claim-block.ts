import { once } from 'node:events';
import { createServer } from 'node:net';
import type { LabSite } from '../lab/model/lab-shape.ts';
import type { ClientProtocol } from '../link/model/listeners.ts';
import { portBlock, portsOf, type PortBlock } from './model/port-block.ts';
import { isPortFree } from './port-check.ts';

const TRIES = 200;
/**
 * The size of a port range. A block of ports occupies part of one or more consecutive ranges. All ranges end below
 * 32768, where the operating system's ephemeral ports begin.
 */
const RANGE = 5_000;
const LAST_RANGE = 25_000;

/**
 * A process locks a block of ports by listening on the block's first port plus this offset. No node uses that port,
 * because blocks are ten ports apart and have at most nine nodes.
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
  // Counts the ranges of `RANGE` ports that the block spans: one for a plain cluster, two with several sites, and three
  // with WebSocket or MQTT.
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

/**
 * Locks all of the ports, and returns a function that releases them. If any port is taken, locks none and returns
 * `null`.
 */
async function claimAll(ports: readonly number[]): Promise<(() => void) | null> {
  const claims = await Promise.all(ports.map(claim));
  const release = (): void => claims.forEach((end) => end?.());
  if (!claims.includes(null)) return release;
  release();
  return null;
}

/**
 * Locks a port by listening on it. Returns a function that releases it, or `null` if the port is taken. The operating
 * system also releases the port when this process ends.
 */
async function claim(port: number): Promise<(() => void) | null> {
  const server = createServer().unref();
  server.listen({ host: '127.0.0.1', port, exclusive: true });
  return once(server, 'listening').then(
    () => () => void server.close(),
    () => null,
  );
}
