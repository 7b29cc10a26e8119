import { once } from 'node:events';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import type { Settings } from '#features/settings/model/settings.ts';
import { passUrl } from './pass.ts';
import { initialSettings, logLine, soon, TestControl } from './testing/test-control.ts';

let control: TestControl;

beforeEach(async () => {
  control = await TestControl.start();
});

afterEach(() => control[Symbol.asyncDispose]());

describe('access to the host', () => {
  test('a client with the token can call commands', async () => {
    const { hello, say, frames, socket } = control.dial();
    await hello();

    say({ t: 'call', id: 1, name: 'settings.update', input: { theme: 'dark' } });

    await soon(() => expect(frames[1]).toMatchObject({ t: 'answer', id: 1, output: { theme: 'dark' } }));
    expect(control.parts.actors).toEqual(['app']);
    socket.close();
  });

  test('closes a connection with a wrong token', async () => {
    const { socket, say, closed, frames } = control.dial();
    await once(socket, 'open');

    say({ t: 'hello', token: `${control.server.token}x` });

    expect(await closed()).toBe(1008);
    expect(frames).toEqual([]);
  });

  test('closes a connection whose first frame has no token, and does not run its command', async () => {
    const { socket, say, closed, frames } = control.dial();
    await once(socket, 'open');

    say({ t: 'call', id: 1, name: 'settings.update', input: { theme: 'dark' } });

    expect(await closed()).toBe(1008);
    expect(frames).toEqual([]);
    expect(control.parts.actors).toEqual([]);
  });

  test('closes a connection that sends no token in time, with a code that allows a new attempt', async () => {
    await control.startAgain({ helloMs: 50 });
    const { closed } = control.dial();

    expect(await closed()).toBe(4408);
  });

  test('takes an open tab of the run before, at the same port, and gives it the new token', async () => {
    await control.startAgain({ rendererDir: control.workspace });
    const { port, token } = control.server;
    await control.startAgain({ rendererDir: control.workspace });
    expect(control.server.port).toBe(port);
    expect(control.server.token).not.toBe(token);

    const tab = control.dial();
    await once(tab.socket, 'open');
    tab.say({ t: 'hello', token });
    await soon(() => expect(tab.frames[0]).toMatchObject({ t: 'welcome', token: control.server.token }));

    // Only the token of the immediately preceding run is accepted.
    await control.startAgain({ rendererDir: control.workspace });
    const late = control.dial();
    await once(late.socket, 'open');
    late.say({ t: 'hello', token });
    expect(await late.closed()).toBe(1008);
  });

  test('gives a page the token for its pass, but only once', async () => {
    const pass = new URL(passUrl(control.server)).hash.replace('#pass=', '');
    const first = control.dial();
    await once(first.socket, 'open');
    first.say({ t: 'hello', token: pass });
    await soon(() => expect(first.frames[0]).toMatchObject({ t: 'welcome', token: control.server.token }));

    const second = control.dial();
    await once(second.socket, 'open');
    second.say({ t: 'hello', token: pass });

    expect(await second.closed()).toBe(1008);
    expect(second.frames).toEqual([]);
    first.socket.close();
  });

  test('a page of another origin is refused before the socket opens', async () => {
    expect(await control.dial({ origin: 'https://example.org' }).status()).toBe(403);
    expect(await control.dial({ origin: `http://127.0.0.1:${control.server.port + 1}` }).status()).toBe(403);
    expect(await control.dial({ origin: 'null' }).status()).toBe(403);
  });

  test('accepts pages of its own origin, from 127.0.0.1 and from localhost', async () => {
    for (const host of ['127.0.0.1', 'localhost']) {
      const { socket } = control.dial({ origin: `http://${host}:${control.server.port}` });
      await once(socket, 'open');
      socket.close();
    }
  });

  test('refuses sockets and pages that are requested under another host name', async () => {
    expect(await control.dial({ headers: { host: `evil.example:${control.server.port}` } }).status()).toBe(403);
    expect(await control.dial({ headers: { host: '127.0.0.1' } }).status()).toBe(403);

    const { status } = await control.get('/', { host: `evil.example:${control.server.port}` });
    expect(status).toBe(403);
  });

  test('answers with 404 for a socket on another path', async () => {
    expect(await control.dial({}, '/other').status()).toBe(404);
  });
});

describe('limits of a connection', () => {
  test('an oversize frame ends the connection', async () => {
    const { hello, say, closed } = control.dial();
    await hello();

    say({ t: 'call', id: 1, name: 'settings.update', input: { theme: 'x'.repeat(1_000_001) } });

    expect(await closed()).toBe(1009);
    expect(control.parts.actors).toEqual([]);
  });

  test('closes a connection that sends an invalid frame', async () => {
    for (const junk of ['not json', '{"t":"reboot"}', '[]', '{"t":"call","id":-1,"name":"x","input":null}']) {
      const { hello, socket, closed } = control.dial();
      await hello();
      socket.send(junk);
      expect(await closed()).toBe(4400);
    }
  });

  test('answers unknown commands and bad input with an error, and keeps the connection open', async () => {
    const { hello, say, frames, socket } = control.dial();
    await hello();

    say({ t: 'call', id: 1, name: 'settings.explode', input: null });
    say({ t: 'call', id: 2, name: 'settings.update', input: { theme: 'sepia' } });
    say({ t: 'call', id: 3, name: 'settings.value', input: null });
    say({ t: 'watch', id: 4, name: '__proto__', params: null });
    say({ t: 'watch', id: 5, name: 'node.log', params: { nodes: 'all' } });
    say({ t: 'call', id: 6, name: 'settings.update', input: {} });

    await soon(() => expect(frames).toHaveLength(7));
    const codes = new Map(frames.slice(1).map((f) => [f['id'], (f['error'] as { code: string } | undefined)?.code]));
    expect(Object.fromEntries(codes)).toEqual({
      1: 'unknown-command',
      2: 'bad-input',
      3: 'unknown-command',
      4: 'unknown-command',
      5: 'bad-input',
      6: undefined,
    });
    socket.close();
  });

  test('calls and watches beyond the limits are refused', async () => {
    const { hello, say, frames, socket } = control.dial();
    await hello();
    let release = (): void => {};
    control.parts.answers.hold = new Promise((resolve) => (release = resolve));

    for (let id = 0; id < 70; id++) say({ t: 'call', id, name: 'settings.update', input: {} });
    for (let id = 100; id < 235; id++) say({ t: 'watch', id, name: 'settings.value', params: null });

    await soon(() => expect(frames.filter((f) => f.t === 'refusal')).toHaveLength(6 + 7));
    release();
    await soon(() => expect(frames.filter((f) => f.t === 'answer')).toHaveLength(64));
    socket.close();
  });

  test('sends long texts complete', async () => {
    const texts = { text: 'a: 1\n'.repeat(600_000), other: 'b'.repeat(200_000) };
    control.parts.settings.set({ ...initialSettings, ...texts } as Settings);
    const { hello, say, frames, socket } = control.dial();
    await hello();

    say({ t: 'call', id: 1, name: 'settings.update', input: {} });

    await soon(() => expect(frames.length).toBe(2));
    const output = frames[1]?.['output'] as Partial<typeof texts>;
    // Compare with `===` and not in `expect`, so that a failure does not print megabytes.
    expect([output.text === texts.text, output.other === texts.other]).toEqual([true, true]);
    socket.close();
  });

  test('closes a connection after two pings without an answer', async () => {
    await control.startAgain({ heartbeatMs: 250 });
    const answering = control.dial();
    const silent = control.dial({ autoPong: false });
    await Promise.all([answering.hello(), silent.hello()]);

    expect(await silent.closed()).toBe(1006);
    expect(answering.socket.readyState).toBe(WebSocket.OPEN);
    answering.socket.close();
  });

  test('a closed connection leaves no subscription behind', async () => {
    const { hello, say, frames, socket } = control.dial();
    await hello();
    say({ t: 'watch', id: 1, name: 'settings.value', params: null });
    await soon(() => expect(frames).toHaveLength(2));
    expect(control.parts.settings.isWatched).toBe(true);

    socket.terminate();

    await soon(() => expect(control.parts.settings.isWatched).toBe(false));
  });
});

test('sends a slow reader the newest value, and counts the items that it dropped', async () => {
  const { hello, say, frames, socket } = control.dial();
  await hello();
  say({ t: 'watch', id: 1, name: 'node.log', params: { nodes: [] } });
  say({ t: 'watch', id: 2, name: 'settings.value', params: null });
  await soon(() => expect(frames).toHaveLength(3));

  socket.pause();
  const pushed = 40_000;
  for (let seq = 1; seq <= pushed; seq++) {
    control.parts.log.push(logLine(seq, 'x'.repeat(1_000)));
    // Pause for longer than the feed's batch interval, so that the items are sent in many batches.
    if (seq % 1_000 === 0) await new Promise((resolve) => setTimeout(resolve, 6));
    if (seq % 1_000 === 0) control.parts.settings.set({ ...initialSettings, portBase: 1024 + seq / 100 });
  }
  socket.resume();

  const got = () => {
    const batches = frames.filter((f) => f.t === 'batch');
    const items = batches.flatMap((f) => f['items'] as LogLine[]);
    const dropped = batches.reduce((sum, f) => sum + (f['dropped'] as number), 0);
    return { items, dropped };
  };
  await soon(() => expect(got().items.at(-1)?.seq).toBe(pushed));
  const { items, dropped } = got();
  expect(dropped).toBeGreaterThan(0);
  expect(items.length + dropped).toBe(1 + pushed);
  const values = frames.filter((f) => f.t === 'value').map((f) => (f['value'] as Settings).portBase);
  await soon(() => expect(frames.findLast((f) => f.t === 'value')).toMatchObject({ value: { portBase: 1424 } }));
  expect(values.length).toBeLessThan(41);
  socket.close();
});
