import { expect, test, vi } from 'vitest';
import type { HostClient } from '#renderer/host/index.ts';
import { worldOf } from './world.ts';

/** Creates a fake host client whose topic values the test controls. */
function hostWith(values: Record<string, unknown>) {
  const watchers = new Map<string, () => void>();
  const host = {
    peek: (name: string) => values[name],
    watch: (name: string, _: null, onValue: () => void) => {
      watchers.set(name, onValue);
      return () => watchers.delete(name);
    },
    call: (name: string) => Promise.resolve(values[name]),
    connection: () => ({ at: 'open' }),
    onConnection: () => () => undefined,
  } as unknown as HostClient;
  const set = (name: string, value: unknown): void => {
    values[name] = value;
    watchers.get(name)?.();
  };
  return { host, set, watchers };
}

test('the world stays the same object until a topic changes, and each button hears of it once', async () => {
  const { host, set, watchers } = hostWith({ 'stream.list': [] });
  const source = worldOf(host);
  expect(source.current()).toBe(source.current());

  const { promise: notified, resolve } = Promise.withResolvers<void>();
  const leave = [source.subscribe(() => undefined), source.subscribe(resolve)];
  const before = source.current();
  expect(source.current()).toBe(before);
  set('stream.list', [{ name: 'ORDERS' }]);
  await notified;

  expect(source.current()).not.toBe(before);
  expect(source.current().streams).toEqual([{ name: 'ORDERS' }]);
  leave.forEach((end) => end());
  expect(watchers.size).toBe(0);
});

test('other topics are watched from the first time that somebody reads them', async () => {
  const { host, set, watchers } = hostWith({});
  const source = worldOf(host);
  const { promise: notified, resolve } = Promise.withResolvers<void>();
  const leave = source.subscribe(resolve);
  expect(watchers.has('labState.list')).toBe(false);

  expect(source.current().topic('labState.list')).toBeUndefined();
  set('labState.list', [{ id: 'first' }]);
  await notified;

  expect(source.current().topic('labState.list')).toEqual([{ id: 'first' }]);
  leave();
  expect(watchers.size).toBe(0);
});

test('the world is right before anybody listens', () => {
  const { host, set } = hostWith({});
  expect(worldOf(host).current().load).toBeUndefined();

  set('load.status', { at: 'idle' });

  expect(worldOf(host).current().load).toEqual({ at: 'idle' });
});

test('the destination follows the logins of the lab', async () => {
  const { host, set } = hostWith({ 'site.state': { kind: 'lab' }, 'site.help': { login: { user: null } } });
  const source = worldOf(host);
  const leave = source.subscribe(() => undefined);
  await vi.waitFor(() => expect(source.current().destination).toEqual({ login: { user: null } }));

  set('site.help', { login: { user: 'ann' } });
  set('access.state', { users: ['ann'] });

  await vi.waitFor(() => expect(source.current().destination).toEqual({ login: { user: 'ann' } }));
  leave();
});
