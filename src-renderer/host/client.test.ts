import { expect, test } from 'vitest';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { ClientFrame, HostFrame } from '#platform/protocol/wire.ts';
import { createHostClient } from './client.ts';
import type { Transport, TransportListener } from './transport.ts';

/** A fake connection on which the test acts as the host. */
function line() {
  const sent: ClientFrame[] = [];
  let listener: TransportListener | undefined;
  const transport: Transport = {
    open: (given) => {
      listener = given;
    },
    send: (frame) => {
      sent.push(frame);
    },
  };
  return {
    transport,
    sent,
    open: () => listener?.onConnection({ at: 'open', since: 0 }),
    lose: () => listener?.onConnection({ at: 'lost', since: 0, retryAt: 0 }),
    say: (frame: HostFrame) => listener?.onFrame(frame),
    /** Returns the newest `watch` frame that the client sent for this name. */
    watchOf: (name: string) => sent.findLast((frame) => frame.t === 'watch' && frame.name === name),
  };
}

function opened() {
  const host = line();
  const client = createHostClient(host.transport);
  host.open();
  return { host, client };
}

const idOf = (frame: ClientFrame | undefined) => (frame && 'id' in frame ? frame.id : -1);

test('two watchers of a topic share one subscription, and the second gets the value at once', () => {
  const { host, client } = opened();
  const first: unknown[] = [];
  const second: unknown[] = [];
  client.watch('stream.list', null, (value) => first.push(value));
  host.say({ t: 'value', id: idOf(host.watchOf('stream.list')), value: [] });

  client.watch('stream.list', null, (value) => second.push(value));

  expect(first).toEqual([[]]);
  expect(second).toEqual([[]]);
  expect(host.sent.filter((frame) => frame.t === 'watch')).toHaveLength(1);
});

test('the subscription ends with its last watcher', () => {
  const { host, client } = opened();
  const leaveFirst = client.watch('stream.list', null, () => {});
  const leaveSecond = client.watch('stream.list', null, () => {});

  leaveFirst();
  expect(host.sent.some((frame) => frame.t === 'unwatch')).toBe(false);
  leaveSecond();
  expect(host.sent.at(-1)).toEqual({ t: 'unwatch', id: idOf(host.watchOf('stream.list')) });
});

test('topics with other parameters are other subscriptions', () => {
  const { host, client } = opened();
  client.watch('node.connections', { nodes: ['n1'] }, () => {});
  client.watch('node.connections', { nodes: ['n2'] }, () => {});

  expect(host.sent.filter((frame) => frame.t === 'watch')).toHaveLength(2);
});

test('watches its topics again after it has reconnected', () => {
  const { host, client } = opened();
  const values: unknown[] = [];
  client.watch('stream.list', null, (value) => values.push(value));
  const id = idOf(host.watchOf('stream.list'));
  host.say({ t: 'value', id, value: [] });

  host.lose();
  host.sent.length = 0;
  host.open();

  expect(host.sent).toEqual([{ t: 'watch', id, name: 'stream.list', params: null }]);
});

test('rejects an open call when the connection is lost, because its result is unknown', async () => {
  const { host, client } = opened();
  const call = client.call('lab.start', null);

  host.lose();

  await expect(call).rejects.toMatchObject({ code: 'host-disconnected' });
});

test('a call without a connection is rejected and never sent', async () => {
  const { host, client } = opened();
  host.lose();

  await expect(client.call('lab.start', null)).rejects.toMatchObject({ code: 'host-disconnected' });
  expect(host.sent.some((frame) => frame.t === 'call')).toBe(false);
});

test('rejects a refused call with the error of the host', async () => {
  const { host, client } = opened();
  const call = client.call('node.kill', { node: 'n1' });
  const details = { node: 'n1', action: 'be killed', state: 'stopped' };
  const error = {
    code: 'node-wrong-state',
    message: 'n1 cannot be killed while it is stopped.',
    help: 'Wait.',
    details,
  };

  host.say({ t: 'refusal', id: idOf(host.sent.at(-1)), error });

  await expect(call).rejects.toMatchObject({ code: 'node-wrong-state', details });
});

test('passes on the items of a feed, the number of dropped ones and whether it started again', () => {
  const { host, client } = opened();
  const batches: unknown[] = [];
  client.follow('timeline.live', null, (batch, restarted) => batches.push({ ...batch, restarted }));

  host.say({ t: 'batch', id: idOf(host.watchOf('timeline.live')), items: [], dropped: 3, restarted: true });

  expect(batches).toEqual([{ items: [], dropped: 3, restarted: true }]);
});

test('knows the time of the last beat, also after the connection is lost', () => {
  const { host, client } = opened();
  expect(client.newsAt()).toBeNull();

  host.say({ t: 'beat', at: 5_000 });
  expect(client.newsAt()).toBe(5_000);

  host.lose();
  expect(client.newsAt()).toBe(5_000);
});

test('reports a refused subscription to its owner, or to the window', () => {
  const host = line();
  const reported: string[] = [];
  const client = createHostClient(host.transport, null, ({ code }, name) => reported.push(`window: ${name} ${code}`));
  host.open();
  const error = labError('lab-not-running', { workspace: '' }).toData();

  client.follow(
    'timeline.live',
    null,
    () => {},
    ({ code }) => reported.push(`owner: ${code}`),
  );
  host.say({ t: 'refusal', id: idOf(host.watchOf('timeline.live')), error });
  client.watch('stream.list', null, () => {});
  host.say({ t: 'refusal', id: idOf(host.watchOf('stream.list')), error });

  expect(reported).toEqual(['owner: lab-not-running', 'window: stream.list lab-not-running']);
});
