import * as fc from 'fast-check';
import { generate } from 'mqtt-packet';
import { expect, test } from 'vitest';
import { dial, TcpTarget, unusedPort } from '#broker/testing/tcp.ts';
import { until } from '#broker/testing/until.ts';
import { isPortFree } from '../ports/index.ts';
import { Link } from './index.ts';
import { openPair, openTestLink } from './testing/open-test-link.ts';

test('passes on every byte in both directions, with any chunk sizes', async () => {
  await using target = await TcpTarget.listen();
  await using link = await openTestLink({ targetPort: target.port });
  const chunks = fc.array(fc.uint8Array({ maxLength: 70_000 }), { maxLength: 12 });

  await fc.assert(
    fc.property(chunks, chunks, async (up, down) => {
      const before = link.stats();
      const index = target.peers.length;
      using dialer = await dial(link.port);
      const server = await target.peer(index);
      for (const chunk of up) dialer.socket.write(chunk);
      for (const chunk of down) server.socket.write(chunk);
      dialer.socket.end();
      server.socket.end();
      await Promise.all([dialer.waitForEnding(), server.waitForEnding()]);

      expect(server.received.equals(Buffer.concat(up))).toBe(true);
      expect(dialer.received.equals(Buffer.concat(down))).toBe(true);
      expect(link.stats().bytesUp - before.bytesUp).toBe(server.receivedLength);
      expect(link.stats().bytesDown - before.bytesDown).toBe(dialer.receivedLength);
    }),
    { numRuns: 25 },
  );
});

test('a receiver that does not read slows down the sender, and no byte is lost', async () => {
  const size = 64 << 20;
  await using pair = await openPair();
  const { link, dialer, server } = pair;
  server.socket.pause();

  dialer.socket.write(Buffer.alloc(size, 'x'));
  let same = 0;
  let last = -1;
  await until('the link takes no more', () => {
    const now = link.stats().bytesUp;
    same = now === last ? same + 1 : 0;
    last = now;
    return now > 0 && same >= 5;
  });
  // The link has passed on only what fits into two kernel socket buffers and its own buffer. The rest of the data waits
  // at the sender.
  expect(link.stats().bytesUp).toBeLessThan(size / 2);
  expect(dialer.socket.writableLength).toBeGreaterThan(0);
  server.socket.resume();

  await server.waitForLength(size);
  expect(server.receivedLength).toBe(size);
});

test('a half-closed connection still works in the other direction', async () => {
  await using pair = await openPair();
  const { link, dialer, server } = pair;

  dialer.socket.end('the question');
  await server.waitForEnding();
  expect(server.text()).toBe('the question');
  server.socket.end('the answer');

  expect(await dialer.waitForEnding()).toBe('end of stream');
  expect(dialer.text()).toBe('the answer');
  await until('the link has let go of it', () => link.stats().connections === 0);
});

test.each(['dialer', 'target'] as const)('a reset by the %s arrives as a reset at the other side', async (who) => {
  await using pair = await openPair();
  const { link, dialer, server } = pair;
  const [resets, sees] = who === 'dialer' ? [dialer, server] : [server, dialer];

  resets.socket.resetAndDestroy();

  expect(await sees.waitForEnding()).toBe('reset');
  await until('the link has let go of it', () => link.stats().connections === 0);
});

test('does not mix the bytes of a thousand connections', async () => {
  await using target = await TcpTarget.listen(0, (peer) => peer.socket.pipe(peer.socket));
  await using link = await openTestLink({ targetPort: target.port });

  const dialers = await Promise.all(Array.from({ length: 1_000 }, () => dial(link.port)));
  dialers.forEach((dialer, i) => dialer.socket.write(`connection ${i}.`));
  await Promise.all(dialers.map((dialer, i) => dialer.waitFor(`connection ${i}.`)));

  expect(link.stats()).toMatchObject({ connections: 1_000, dials: 1_000, refused: 0 });
  expect(link.stats().bytesUp).toBe(link.stats().bytesDown);
  for (const dialer of dialers) dialer.socket.end();
  await until('no connection is left', () => link.stats().connections === 0, { lastSeen: () => link.stats() });
});

test('a closed link leaves no socket and no port behind', async () => {
  await using target = await TcpTarget.listen();
  const tcpHandles = () => process.getActiveResourcesInfo().filter((name) => /TCP|Connect/.test(name)).length;
  const before = tcpHandles();
  const link = await Link.open({ id: 'n1-n2', kind: 'route', listenPort: 0, targetPort: target.port });
  const redialing = await Link.open({ id: 'n2-n3', kind: 'route', listenPort: 0, targetPort: await unusedPort() });
  const dialers = await Promise.all([dial(link.port), dial(link.port), dial(redialing.port)]);
  await target.peer(1);

  await Promise.all([link.close(), redialing.close()]);

  expect(await Promise.all(dialers.map((d) => d.waitForEnding()))).toEqual(['reset', 'reset', 'reset']);
  expect(await isPortFree(link.port)).toBe(true);
  await until('no handle is left', () => tcpHandles() <= before, { lastSeen: () => process.getActiveResourcesInfo() });
});

test('refuses a port that another program uses', async () => {
  await using holder = await TcpTarget.listen();

  const opening = Link.open({ id: 'n1-n2', kind: 'route', listenPort: holder.port, targetPort: 1 });

  await expect(opening).rejects.toMatchObject({ code: 'port-in-use', details: { port: holder.port } });
});

test('an MQTT client counts as connected only when the server has answered it', async () => {
  await using target = await TcpTarget.listen();
  const names: (string | null)[] = [];
  await using link = await openTestLink({ targetPort: target.port }, { onClient: (_, { name }) => names.push(name) });
  const port = await unusedPort();
  const ports = [{ protocol: 'mqtt', host: '127.0.0.1', port, targetPort: target.port }] as const;
  await link.setListeners({ ports, origins: [], logins: null });
  using sensor = await dial(port);

  sensor.socket.write(generate({ cmd: 'connect', protocolVersion: 4, clientId: 'sensor' }));
  const server = await target.peer();
  await server.waitFor('sensor');
  expect(names).toEqual([]);

  server.socket.write(generate({ cmd: 'connack', returnCode: 0, sessionPresent: false }));
  await sensor.waitForLength(4);
  expect(names).toEqual(['sensor']);
});
