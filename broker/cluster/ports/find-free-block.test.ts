import { createServer } from 'node:net';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { findTestBlock } from '#broker/testing/free-block.ts';
import { describeHolder, findFreeBlock, isPortFree } from './index.ts';
import { BLOCK_STEP, portBlock, portsOf } from './model/port-block.ts';

const nodes = ['n1', 'n2', 'n3'];

async function hold(port: number, host: string): Promise<AsyncDisposable> {
  const server = createServer();
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject).listen({ port, host, ipv6Only: host === '::1' }, resolve);
  });
  return { [Symbol.asyncDispose]: () => new Promise((resolve) => server.close(() => resolve())) };
}

test('uses the first block if all its ports are free', async () => {
  const { base } = await findTestBlock(nodes);

  const found = await findFreeBlock({ wanted: null, nodes, from: base });

  expect(found).toEqual({ block: portBlock(base, nodes), moved: null });
});

test.each(['client', 'directClient', 'route', 'link', 'monitor'])(
  'a taken %s port moves the lab to the next free block and names the program',
  async (row) => {
    const { base } = await findTestBlock(nodes);
    const port = portsOf(portBlock(base, nodes))[
      3 * ['client', 'directClient', 'route', 'link', 'monitor'].indexOf(row)
    ];
    if (port === undefined) throw new Error('no such port');
    await using _holder = await hold(port, '127.0.0.1');

    const { block, moved } = await findFreeBlock({ wanted: null, nodes, from: base });

    expect(block.base).toBeGreaterThan(base);
    expect((block.base - base) % BLOCK_STEP).toBe(0);
    expect(moved?.port).toBe(port);
    if (process.platform === 'linux') expect(moved?.holder).toBe(`${basename(process.execPath)} (pid ${process.pid})`);
  },
);

test.each(['127.0.0.1', '0.0.0.0', '::', '::1'])('a port is not free if a program listens on %s', async (host) => {
  const { base } = await findTestBlock(nodes);
  const holder = await hold(base, host).catch((error: NodeJS.ErrnoException) => error);
  // On a machine without IPv6, no program can listen on this address, so there is nothing to test.
  if (holder instanceof Error) return expect(['EADDRNOTAVAIL', 'EAFNOSUPPORT']).toContain(holder.code);
  await using _holder = holder;

  expect(await isPortFree(base)).toBe(false);
});

test('refuses a fixed block with a port that is in use', async () => {
  const { base } = await findTestBlock(nodes);
  await using _holder = await hold(base + 2001, '127.0.0.1');

  const search = findFreeBlock({ wanted: base, nodes });

  await expect(search).rejects.toMatchObject({
    code: 'port-in-use',
    details: { port: base + 2001 },
    message: expect.stringContaining(`A lab with the first port ${base} needs it too`) as string,
  });
});

test('checking ports does not occupy them or disturb other programs', async () => {
  const { base } = await findTestBlock(nodes);
  await using _holder = await hold(base, '0.0.0.0');

  await Promise.all([isPortFree(base), isPortFree(base), describeHolder(base)]);

  expect(await isPortFree(base)).toBe(false);
  expect(await isPortFree(base + 1)).toBe(true);
});

test('names no program for a free port', async () => {
  const { base } = await findTestBlock(nodes);

  expect(await describeHolder(base)).toBeNull();
});
