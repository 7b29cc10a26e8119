import { expect, test } from 'vitest';
import type { HostFrame } from '#platform/protocol/wire.ts';
import { createHostClient } from './client.ts';
import { createPastClient, type PastSource } from './past-client.ts';
import type { Transport } from './transport.ts';

/** Creates a fake live host that records its calls, and a `PastSource` that returns the given topic values. */
function setUp(values: Record<string, unknown>, isForeign = false) {
  const asked: string[] = [];
  const listeners = new Set<() => void>();
  let notify: (frame: HostFrame) => void = () => {};
  const transport: Transport = {
    open(listener) {
      notify = (frame) => listener.onFrame(frame);
      listener.onConnection({ at: 'open', since: 0 });
    },
    send(frame) {
      if (frame.t === 'call') {
        asked.push(frame.name);
        notify({ t: 'answer', id: frame.id, ok: true, output: null });
      }
      if (frame.t === 'watch') notify({ t: 'value', id: frame.id, value: [`live ${frame.name}`] });
    },
  };
  const source: PastSource = {
    read: (topic) => values[topic],
    log: () => Promise.resolve({ items: [], dropped: 0 }),
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    isForeign: () => isForeign,
  };
  const live = createHostClient(transport);
  const move = () => listeners.forEach((listener) => listener());
  return { live, past: createPastClient(live, source), asked, values, move };
}

test('shows the recorded value of the past moment, and never the live one', () => {
  const { past, values, move } = setUp({ 'stream.list': ['then'] });
  const seen: unknown[] = [];

  past.watch('stream.list', null, (value) => seen.push(value));
  move();
  values['stream.list'] = ['later'];
  move();
  delete values['stream.list'];
  move();

  expect(seen).toEqual([['then'], ['later'], undefined]);
});

test('has no value for a topic that is not recorded, except for topics of the window', () => {
  const { past } = setUp({ 'kv.buckets': ['never read'] });
  const seen: unknown[] = [];

  past.watch('kv.buckets', null, (value) => seen.push(value));
  past.watch('experiment.runs', null, (value) => seen.push(value));

  expect(seen).toEqual([undefined, ['live experiment.runs']]);
});

test.each(['node.kill', 'lab.start', 'stream.remove', 'publish.send', 'fault.clearAll', 'lesson.doForMe'] as const)(
  '%s is refused while a past moment is shown, and does not reach the host',
  async (name) => {
    const { past, asked } = setUp({});

    await expect(past.call(name, null as never)).rejects.toMatchObject({ code: 'not-live' });
    expect(asked).toEqual([]);
  },
);

test.each(['stream.get', 'message.page', 'kv.get'] as const)(
  'refuses %s at a past moment, because its data is not recorded',
  async (name) => {
    const { past, asked } = setUp({});

    await expect(past.call(name, null as never)).rejects.toMatchObject({ code: 'not-recorded' });
    expect(asked).toEqual([]);
  },
);

test('allows settings at a past moment, and the timeline only of this workspace', async () => {
  const own = setUp({});
  await own.past.call('settings.update', {});
  await own.past.call('timeline.event', { id: 1 });
  expect(own.asked).toEqual(['settings.update', 'timeline.event']);

  const foreign = setUp({}, true);
  await expect(foreign.past.call('timeline.event', { id: 1 })).rejects.toMatchObject({ code: 'not-recorded' });
});

test('lists the recorded consumers of one stream, and reports them again only if they changed', () => {
  const all = [
    { stream: 'ORDERS', name: 'a' },
    { stream: 'OTHER', name: 'b' },
  ];
  const { past, move } = setUp({ 'consumer.list': all });
  const seen: unknown[] = [];

  past.watch('consumer.list', { stream: 'ORDERS' }, (value) => seen.push(value));
  move();

  expect(seen).toEqual([[{ stream: 'ORDERS', name: 'a' }]]);
});
