import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { Notices } from '#platform/workspace/notices.ts';
import { metricsError } from '../model/errors.ts';
import { MetricsService } from './metrics-service.ts';

// Only the timers are fake, because these tests are about retries.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

test('keeps its port while another program uses it, says so once, and opens it when it is free', async () => {
  const saved = new Map<string, unknown>([['metrics', { isOn: true, port: 7070 }]]);
  const notices = new Notices();
  const opened: number[] = [];
  let isTaken = true;
  const service = new MetricsService({
    lab: { status: { notices, nodes: [], publish: () => undefined }, runOrNull: null } as unknown as LabService,
    store: {
      read: (key) => saved.get(key.name) ?? null,
      write: (key, value) => saved.set(key.name, value),
    } as TargetStore,
    serve: (port) => {
      if (isTaken) return Promise.reject(metricsError('metrics-port-in-use', { port, holder: 'grafana (pid 7)' }));
      opened.push(port);
      return Promise.resolve({ port, close: () => Promise.resolve(void opened.pop()) });
    },
  });
  const address = service.served['metrics.address'].handler(null);
  const seen: unknown[] = [];
  address.subscribe(({ port, problem }) => seen.push([port, problem?.code ?? null]));

  await vi.waitFor(() => expect(notices.all).toHaveLength(1));
  expect(notices.all[0]?.text).toContain('port 7070 is in use by grafana (pid 7)');
  notices.dismiss('metrics');
  await vi.advanceTimersByTimeAsync(15_000);
  expect(notices.all).toEqual([]);
  isTaken = false;
  await vi.advanceTimersByTimeAsync(15_000);

  expect(opened).toEqual([7070]);
  expect(seen.at(-1)).toEqual([7070, null]);
  await service[Symbol.asyncDispose]();
  expect(opened).toEqual([]);
  expect(saved.get('metrics')).toEqual({ isOn: true, port: 7070 });
});
