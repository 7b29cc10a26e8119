import { describe, expect, test } from 'vitest';
import { dial, TcpTarget, type Peer } from '#broker/testing/tcp.ts';
import { until } from '#broker/testing/until.ts';
import { FREE, type FlowShape, type LinkMode } from './link-mode.ts';
import { Buckets } from './stages-for.ts';
import { openPair, openTestLink, type Pair } from './testing/open-test-link.ts';

const shaped = (options: { up?: Partial<FlowShape>; down?: Partial<FlowShape>; slowCloseMs?: number }): LinkMode => ({
  at: 'shape',
  up: { ...FREE, ...options.up },
  down: { ...FREE, ...options.down },
  slowCloseMs: options.slowCloseMs ?? 0,
});

const latency = (ms: number, jitterMs = 0, seed = 1) => ({ latency: { ms, jitterMs, seed } });

describe('latency', () => {
  test.each([
    { ms: 20, mode: shaped({ up: latency(20), down: latency(20) }), expected: 40 },
    { ms: 100, mode: shaped({ up: latency(100), down: latency(100) }), expected: 200 },
    { ms: 60, mode: shaped({ up: latency(60) }), expected: 60 },
    { ms: 60, mode: shaped({ down: latency(60) }), expected: 60 },
  ])('the measured round trip is $expected ms within 20 %', async ({ mode, expected }) => {
    await using pair = await openPair();
    pair.link.setMode(mode);

    await expectWithinFifth(expected, () => medianRoundTrip(pair));
  });

  test('jitter varies the delay and keeps the order of the bytes', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: latency(30, 20, 7) }));

    const trips: number[] = [];
    for (let i = 0; i < 20; i += 1) trips.push(await roundTrip(pair, i));
    for (let i = 0; i < 500; i += 1) pair.dialer.socket.write(`${i};`);
    await pair.server.waitFor('499;');

    const words = pair.server.text().split(';').slice(-501, -1);
    expect(words.slice(-500)).toEqual(Array.from({ length: 500 }, (_, i) => String(i)));
    expect(Math.min(...trips)).toBeGreaterThan(8);
    expect(Math.max(...trips) - Math.min(...trips)).toBeGreaterThan(15);
  });

  test('delivers all bytes before the end of the stream', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: latency(40) }));
    const sentAt = performance.now();

    pair.dialer.socket.end('last words');

    expect(await pair.server.waitForEnding()).toBe('end of stream');
    expect(performance.now() - sentAt).toBeGreaterThan(38);
    expect(pair.server.text()).toBe('last words');
  });

  test('resets the connection when the latency is removed', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: latency(5_000) }));
    pair.dialer.socket.write('held');
    await until('the link has read it', () => pair.dialer.socket.bytesWritten === 4);

    pair.link.setMode({ at: 'pass' });

    expect(await pair.dialer.waitForEnding()).toBe('reset');
    expect(pair.server.text()).toBe('');
    expect(await medianRoundTrip(await openPairBeside(pair))).toBeLessThan(4_000);
  });

  test('a new latency delivers the delayed bytes at once and in order, without a reset', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: latency(5_000) }));
    for (const word of ['one ', 'two ', 'three ']) pair.dialer.socket.write(word);
    await until('the link has read it', () => pair.dialer.socket.bytesWritten === 14);

    pair.link.setMode(shaped({ up: latency(1) }));
    pair.dialer.socket.write('four');

    await pair.server.waitFor('four');
    expect(pair.server.text()).toBe('one two three four');
    expect([pair.dialer.ending, pair.server.ending]).toEqual([null, null]);
  });

  test('a change in one direction does not restart the delay in the other', async () => {
    await expectOnceBelow(400, async () => {
      await using pair = await openPair();
      pair.link.setMode(shaped({ up: latency(300) }));
      const sentAt = performance.now();
      pair.dialer.socket.write('hello');
      await until('most of the delay is over', () => performance.now() - sentAt > 200);

      pair.link.setMode(shaped({ up: latency(300), down: latency(10) }));

      await pair.server.waitFor('hello');
      return performance.now() - sentAt;
    });
  });

  test('uses a limited amount of memory when the sender is fast', async () => {
    const size = 64 << 20;
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: latency(10_000) }));
    const before = process.memoryUsage().arrayBuffers;

    pair.dialer.socket.write(Buffer.alloc(size, 'x'));
    await until('the sender meets back-pressure', () => pair.dialer.socket.writableLength > 0);
    await medianRoundTrip(await openPairBeside(pair));

    expect(pair.link.stats().bytesUp).toBe(0);
    expect(process.memoryUsage().arrayBuffers - before - size).toBeLessThan(10 << 20);
  });
});

describe('bandwidth', () => {
  test.each([
    { bytesPerSecond: 20_000, size: 12_000 },
    { bytesPerSecond: 400_000, size: 200_000 },
    { bytesPerSecond: 10_000_000, size: 5_000_000 },
  ])('passes $size bytes at $bytesPerSecond bytes per second', async ({ bytesPerSecond, size }) => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: { bandwidth: { bytesPerSecond } } }));

    await expectWithinFifth((size / bytesPerSecond) * 1_000, () => transfer(pair.dialer, pair.server, size));
  });

  test('is shared by all connections of the link at the same time', async () => {
    const target = await TcpTarget.listen();
    await using link = await openTestLink({ targetPort: target.port });
    link.setMode(shaped({ up: { bandwidth: { bytesPerSecond: 100_000 } } }));
    const dialers = await Promise.all([dial(link.port), dial(link.port)]);
    const servers = [await target.peer(0), await target.peer(1)];

    await expectWithinFifth(400, async () => {
      const startedAt = performance.now();
      const before = servers.map((server) => server.text().length);
      for (const { socket } of dialers) socket.write(Buffer.alloc(20_000, 'x'));
      await Promise.race(servers.map((server, i) => server.waitForLength(before[i]! + 20_000)));
      const last = Math.min(...servers.map((server, i) => server.text().length - before[i]!));
      expect(last).toBeGreaterThan(10_000);
      await Promise.all(servers.map((server, i) => server.waitForLength(before[i]! + 20_000)));
      return performance.now() - startedAt;
    });

    for (const peer of [...dialers, ...servers]) peer[Symbol.dispose]();
    await target[Symbol.asyncDispose]();
  });

  test('is shared by links with the same line', async () => {
    const target = await TcpTarget.listen();
    const lines = new Buckets();
    await using first = await openTestLink({ targetPort: target.port }, { lines });
    await using second = await openTestLink({ targetPort: target.port }, { lines });
    const bandwidth = { bytesPerSecond: 100_000, line: 'cable' };
    first.setMode(shaped({ up: { bandwidth } }));
    second.setMode(shaped({ down: { bandwidth } }));
    const ends = [await dial(first.port), await target.peer(0), await dial(second.port), await target.peer(1)] as const;

    await expectWithinFifth(400, async () => {
      const startedAt = performance.now();
      await Promise.all([transfer(ends[0], ends[1], 20_000), transfer(ends[3], ends[2], 20_000)]);
      return performance.now() - startedAt;
    });

    for (const peer of ends) peer[Symbol.dispose]();
    await target[Symbol.asyncDispose]();
  });

  test('does not slow down the other direction', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: { bandwidth: { bytesPerSecond: 1_000 } } }));
    const startedAt = performance.now();

    pair.server.socket.write(Buffer.alloc(1 << 20, 'x'));
    await pair.dialer.waitForLength(1 << 20);

    // If the limit of `up` also applied to `down`, this transfer would take a quarter of an hour.
    expect(performance.now() - startedAt).toBeLessThan(20_000);
  });

  test('slows down the sender and uses a limited amount of memory', async () => {
    const size = 64 << 20;
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: { bandwidth: { bytesPerSecond: 1_000 } } }));
    const before = process.memoryUsage().arrayBuffers;

    pair.dialer.socket.write(Buffer.alloc(size, 'x'));
    await until('the sender has begun', () => pair.dialer.socket.bytesWritten > 0);
    await medianRoundTrip(await openPairBeside(pair));

    expect(pair.dialer.socket.writableLength).toBeGreaterThan(0);
    expect(process.memoryUsage().arrayBuffers - before - size).toBeLessThan(4 << 20);
  });
});

test('passes data in slices of the given size at the given interval', async () => {
  await using pair = await openPair();
  pair.link.setMode(shaped({ up: { slice: { maxBytes: 10, delayMs: 20 } } }));
  const seen: number[] = [];
  pair.server.socket.on('data', (chunk: Buffer) => seen.push(chunk.length));

  await expectWithinFifth(19 * 20, () => transfer(pair.dialer, pair.server, 200));

  // Allows multiples of the piece size, because on a busy machine one read can contain several pieces.
  expect(seen.every((length) => length % 10 === 0)).toBe(true);
  expect(seen.filter((length) => length === 10).length).toBeGreaterThan(seen.length / 2);
});

describe('slow close', () => {
  test.each([
    { how: 'an end of stream', close: (peer: Peer) => peer.socket.end(), seen: 'end of stream' },
    { how: 'a reset', close: (peer: Peer) => peer.socket.resetAndDestroy(), seen: 'reset' },
  ] as const)('delays $how by the given time', async ({ close, seen }) => {
    await expectWithinFifth(300, async () => {
      await using pair = await openPair();
      pair.link.setMode(shaped({ slowCloseMs: 300 }));
      const closedAt = performance.now();
      close(pair.dialer);
      expect(await pair.server.waitForEnding()).toBe(seen);
      return performance.now() - closedAt;
    });
  });

  test('closes the waiting connections at once when it is removed', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ slowCloseMs: 30_000 }));
    pair.dialer.socket.resetAndDestroy();
    await until('the link has seen the reset', () => pair.link.stats().connections === 1 && pair.dialer.socket.closed);
    await medianRoundTrip(await openPairBeside(pair));

    pair.link.setMode({ at: 'pass' });

    expect(await pair.server.waitForEnding()).toBe('reset');
    await until('no connection is left', () => pair.link.stats().connections === 0);
  });
});

describe('several shapes at once', () => {
  test('applies latency in one direction and bandwidth in the other', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: latency(80), down: { bandwidth: { bytesPerSecond: 100_000 } } }));

    await expectWithinFifth(80, () => medianRoundTrip(pair));
    await expectWithinFifth(500, () => transfer(pair.server, pair.dialer, 50_000));
  });

  test('bandwidth and latency of the same direction add up', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: { ...latency(150), bandwidth: { bytesPerSecond: 100_000 } } }));

    await expectWithinFifth(450, () => transfer(pair.dialer, pair.server, 30_000));
  });

  test('holds one direction, delays the other, and resets when the hold ends', async () => {
    await using pair = await openPair();
    pair.link.setMode(shaped({ up: { held: true }, down: latency(30) }));

    pair.dialer.socket.write('held');
    pair.server.socket.write('late');
    await pair.dialer.waitFor('late');
    expect(pair.server.text()).toBe('');
    pair.link.setMode(shaped({ down: latency(30) }));

    expect(await pair.dialer.waitForEnding()).toBe('reset');
    expect(pair.server.text()).toBe('');
  });
});

test('delivers every byte once and in order while the shapes change', async () => {
  await using pair = await openPair();
  const modes: LinkMode[] = [
    shaped({ up: latency(5, 5, 3) }),
    shaped({ up: { slice: { maxBytes: 3, delayMs: 1 } } }),
    shaped({ up: { bandwidth: { bytesPerSecond: 200_000 } }, slowCloseMs: 5 }),
    shaped({}),
    shaped({ up: { ...latency(2), bandwidth: { bytesPerSecond: 500_000 }, slice: { maxBytes: 64, delayMs: 1 } } }),
  ];
  let sent = '';
  for (let i = 0; i < 100; i += 1) {
    pair.link.setMode(modes[i % modes.length] ?? shaped({}));
    const text = `${i}:${'abcdefghij'.repeat(i % 7)};`;
    pair.dialer.socket.write(text);
    sent += text;
    if (i % 10 === 0) await pair.server.waitForLength(sent.length - text.length - 200);
  }
  pair.link.setMode(shaped({}));

  await pair.server.waitForLength(sent.length);
  expect(pair.server.text()).toBe(sent);
});

/**
 * Opens a second connection, which is closed together with `pair`. A test uses its round trips to prove that enough
 * time has passed for data to arrive on `pair` too.
 */
async function openPairBeside(pair: Pair): Promise<Pair> {
  const beside = await openPair();
  const end = pair[Symbol.asyncDispose].bind(pair);
  pair[Symbol.asyncDispose] = async () => {
    await beside[Symbol.asyncDispose]();
    await end();
  };
  return beside;
}

/**
 * Expects the duration from `measure` to be within 20 % of `expectedMs`. If it is too long, `measure` runs again. If it
 * is too short, the test fails.
 */
async function expectWithinFifth(expectedMs: number, measure: () => Promise<number>): Promise<void> {
  for (const ms of await expectOnceBelow(expectedMs * 1.2, measure)) expect(ms).toBeGreaterThan(expectedMs * 0.8);
}

/**
 * Repeats `measure` for up to 30 s until a result is below `limitMs`, because a busy machine can make any single one
 * late. Returns all results.
 */
async function expectOnceBelow(limitMs: number, measure: () => Promise<number>): Promise<number[]> {
  const tries: number[] = [];
  const until = performance.now() + 30_000;
  while (performance.now() < until && !tries.some((ms) => ms < limitMs)) tries.push(await measure());
  expect(Math.min(...tries), `tries: ${tries.map(Math.round).join(', ')} ms`).toBeLessThan(limitMs);
  return tries;
}

/** Milliseconds from sending the first byte until the last one arrives. */
async function transfer(from: Peer, to: Peer, size: number): Promise<number> {
  const wanted = to.receivedLength + size;
  const startedAt = performance.now();
  from.socket.write(Buffer.alloc(size, 'x'));
  await arrival(to, `${size} bytes`, () => to.receivedLength >= wanted);
  return performance.now() - startedAt;
}

async function roundTrip({ dialer, server }: Pair, i: number): Promise<number> {
  const before = { server: server.receivedLength, dialer: dialer.receivedLength };
  const sentAt = performance.now();
  dialer.socket.write(`ping ${i};`);
  await arrival(server, 'the ping', () => server.receivedLength >= before.server + 7);
  server.socket.write(`pong ${i};`);
  await arrival(dialer, 'the pong', () => dialer.receivedLength >= before.dialer + 7);
  return performance.now() - sentAt;
}

async function medianRoundTrip(pair: Pair): Promise<number> {
  const trips: number[] = [];
  for (let i = 0; i < 5; i += 1) trips.push(await roundTrip(pair, i));
  return trips.toSorted((a, b) => a - b)[2] ?? 0;
}

/**
 * Resolves as soon as the data has arrived. `waitFor` is too inexact for measuring time, because it checks only every
 * 20 ms.
 */
function arrival(peer: Peer, what: string, isHere: () => boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    const deadline = setTimeout(() => reject(new Error(`${what}: not here after 10 s`)), 10_000);
    const look = (): void => {
      if (!isHere()) return;
      clearTimeout(deadline);
      peer.socket.off('data', look);
      resolve();
    };
    peer.socket.on('data', look);
    look();
  });
}
