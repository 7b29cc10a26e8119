import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { Link } from '#broker/cluster/link/index.ts';
import { spread } from './statistics.ts';

const LINKS = 60;

/** Measures the memory and processor time of one idle link, averaged over many links with one idle connection each. */
export async function idleProxy({ rounds, seconds }: { rounds: number; seconds: number }): Promise<object> {
  const kilobytes: number[] = [];
  const microseconds: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const target = createServer((socket) => void socket.on('error', () => undefined)).listen(0, '127.0.0.1');
    await new Promise((resolve) => target.once('listening', resolve));
    const targetPort = (target.address() as AddressInfo).port;
    const without = await cpuDuring(seconds);
    const before = memoryNow();
    const links = await Promise.all(
      Array.from({ length: LINKS }, (_, i) => Link.open({ id: `l${i}`, kind: 'route', listenPort: 0, targetPort })),
    );
    const dialers = await Promise.all(links.map(({ port }) => dialHeld(port)));
    kilobytes.push((memoryNow() - before) / LINKS / 1_000);
    const during = await cpuDuring(seconds);
    microseconds.push(Math.max(0, during - without) / LINKS / seconds);
    for (const dialer of dialers) dialer.destroy();
    await Promise.all(links.map((link) => link.close()));
    await new Promise((resolve) => target.close(resolve));
  }
  return {
    links: LINKS,
    memoryKBPerLink: spread(kilobytes, 1),
    processorMicrosecondsPerLinkAndSecond: spread(microseconds, 2),
    note: 'both ends of the connection and its target live in the same process and are counted with it',
  };
}

function memoryNow(): number {
  globalThis.gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

async function cpuDuring(seconds: number): Promise<number> {
  const begun = process.cpuUsage();
  await delay(seconds * 1_000);
  const { user, system } = process.cpuUsage(begun);
  return user + system;
}

async function dialHeld(port: number): Promise<Socket> {
  const socket = connect({ host: '127.0.0.1', port });
  socket.on('error', () => undefined);
  await new Promise((resolve) => socket.once('connect', resolve));
  return socket;
}
