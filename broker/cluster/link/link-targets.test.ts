import { describe, expect, test } from 'vitest';
import { dial, TcpTarget, unusedPort } from '#broker/testing/tcp.ts';
import { until } from '#broker/testing/until.ts';
import { openTestLink } from './testing/open-test-link.ts';

describe('a target that is down', () => {
  test('makes a client link reset and count new connections', async () => {
    await using link = await openTestLink({ kind: 'client', targetPort: await unusedPort() });
    using dialer = await dial(link.port);

    expect(await dialer.waitForEnding()).toBe('reset');
    expect(link.stats()).toMatchObject({ dials: 1, refused: 1 });
  });

  test('gets the connection of a route link, with all bytes, as soon as it is up', async () => {
    const targetPort = await unusedPort();
    await using link = await openTestLink({ kind: 'route', targetPort });
    using dialer = await dial(link.port);
    dialer.socket.write('early.');
    await until('the dial is kept', () => link.stats().connections === 1);

    await using target = await TcpTarget.listen(targetPort);
    const server = await target.peer();
    dialer.socket.write('late.');

    await server.waitFor('early.late.');
    expect(link.stats()).toMatchObject({ refused: 0, bytesUp: 'early.late.'.length });
  });

  test('slows down a sender until the target is up, and no byte is lost', async () => {
    const size = 8 << 20;
    const targetPort = await unusedPort();
    await using link = await openTestLink({ kind: 'route', targetPort });
    using dialer = await dial(link.port);
    dialer.socket.write(Buffer.alloc(size, 'x'));
    await until('the dialer waits', () => dialer.socket.bytesWritten > 0 && dialer.socket.writableLength > 0);

    await using target = await TcpTarget.listen(targetPort);

    await (await target.peer()).waitForLength(size);
  });

  test('makes a route link reset the connection after a time limit', async () => {
    const timeouts = { quickEachMs: 5, quickForMs: 50, eachMs: 10, forMs: 100 };
    await using link = await openTestLink({ kind: 'route', targetPort: await unusedPort() }, { timeouts });
    using dialer = await dial(link.port);

    expect(await dialer.waitForEnding()).toBe('reset');
    expect(link.stats()).toMatchObject({ connections: 0, refused: 1 });
  });

  test('gets no connection for a client that has given up', async () => {
    const targetPort = await unusedPort();
    await using link = await openTestLink({ kind: 'route', targetPort });
    using first = await dial(link.port);
    first.socket.resetAndDestroy();
    await until('it is let go', () => link.stats().connections === 0);
    using second = await dial(link.port);
    second.socket.write('second');

    await using target = await TcpTarget.listen(targetPort);

    await (await target.peer()).waitFor('second');
    expect(target.peers).toHaveLength(1);
  });

  test('loses the waiting connections when the link is cut', async () => {
    await using link = await openTestLink({ kind: 'route', targetPort: await unusedPort() });
    using dialer = await dial(link.port);
    await until('the dial is kept', () => link.stats().connections === 1);

    link.setMode({ at: 'reset' });

    expect(await dialer.waitForEnding()).toBe('reset');
  });

  test('gets no connection while the link is held, even when the target comes up', async () => {
    const targetPort = await unusedPort();
    await using link = await openTestLink({ kind: 'route', targetPort });
    using dialer = await dial(link.port);
    await until('the dial is kept', () => link.stats().connections === 1);
    link.setMode({ at: 'hold', direction: 'both' });

    await using target = await TcpTarget.listen(targetPort);
    for (let round = 0; round < 10; round++) {
      using probe = await dial(targetPort);
      await target.peer(round);
      probe.socket.end();
      await (await target.peer(round)).waitForEnding();
    }

    expect(target.peers).toHaveLength(10);
    expect(dialer.ending).toBeNull();
  });
});

test('delivers the last bytes of a target before the end of the stream', async () => {
  await using target = await TcpTarget.listen(0, (peer) => peer.socket.end('last words'));
  await using link = await openTestLink({ targetPort: target.port });
  using dialer = await dial(link.port);

  expect(await dialer.waitForEnding()).toBe('end of stream');
  expect(dialer.text()).toBe('last words');
});
