import { expect, test } from 'vitest';
import type { Host } from '#features/contracts.ts';
import { createHost } from '#platform/rpc/create-host.ts';
import type { PresenterView } from '../../model/lesson/presenter.ts';
import { PresenterService } from './presenter-service.ts';

const view = (window: string, change: Partial<PresenterView> = {}): PresenterView => ({
  window,
  path: '/cluster',
  selection: { at: 'nothing' },
  group: null,
  moment: { at: 'live' },
  recording: null,
  spotlight: false,
  blank: false,
  ...change,
});

/** Creates a host that serves only the presenter part of the contract. */
function presenterHost(): Host {
  const { served } = new PresenterService();
  return createHost(served as unknown as Parameters<typeof createHost>[0], {
    actor: 'app',
    onBug: (_, error) => {
      throw error;
    },
  });
}

function audienceOf(host: Host): { seen: (PresenterView | null)[]; leave: () => void } {
  const seen: (PresenterView | null)[] = [];
  return { seen, leave: host.watch('presenter.audience', null, (value) => seen.push(value)) };
}

test('the audience sees what the presenter shows, and nothing once presenting ends', async () => {
  const host = presenterHost();
  const { seen } = audienceOf(host);

  await host.call('presenter.show', { view: view('a', { path: '/streams/ORDERS', blank: true }), takesOver: true });
  await host.call('presenter.end', { window: 'a' });

  expect(seen).toEqual([null, view('a', { path: '/streams/ORDERS', blank: true }), null]);
});

test('the presenter sees how many windows follow', () => {
  const host = presenterHost();
  const counts: number[] = [];
  host.watch('presenter.view', null, ({ audience }) => counts.push(audience));

  const first = audienceOf(host);
  const second = audienceOf(host);
  first.leave();
  second.leave();

  expect(counts).toEqual([0, 1, 2, 1, 0]);
});

test('a second window becomes the presenter only if it takes over', async () => {
  const host = presenterHost();
  await host.call('presenter.show', { view: view('a'), takesOver: true });

  expect(await host.call('presenter.show', { view: view('b'), takesOver: false })).toEqual({ leads: false });
  expect(await host.call('presenter.show', { view: view('b'), takesOver: true })).toEqual({ leads: true });
  expect(await host.call('presenter.show', { view: view('a'), takesOver: false })).toEqual({ leads: false });
});

test('a window that is no longer the presenter cannot end presenting', async () => {
  const host = presenterHost();
  await host.call('presenter.show', { view: view('a'), takesOver: true });
  await host.call('presenter.show', { view: view('b'), takesOver: true });

  await host.call('presenter.end', { window: 'a' });

  expect(audienceOf(host).seen).toEqual([view('b')]);
});

test('refuses a view with the address of another site', async () => {
  const host = presenterHost();

  const shown = host.call('presenter.show', { view: view('a', { path: 'https://elsewhere' }), takesOver: true });

  await expect(shown).rejects.toMatchObject({ code: 'bad-input' });
});
