import { expect, test } from 'vitest';
import type { Connection, ConnectionId } from '#basics/nats/connection.ts';
import type { LabSummary } from '#broker/cluster/lab/model/lab.ts';
import { sampleLab } from '#broker/cluster/lab/model/testing/samples.ts';
import type { Settings } from '#features/settings/model/settings.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { createPartOfHost } from '#platform/rpc/create-host.ts';
import type { SetFault } from '../model/alert.ts';
import type { HealthFinding, HealthReport } from '../model/report.ts';
import { sampleFinding } from '../model/testing/sample-finding.ts';
import { AlertService, type ReportingTarget } from './alert-service.ts';

const SECOND = 1_000;
const FULL = sampleFinding();
const SHOP: ConnectionId = 'context/shop';
const LATE = sampleFinding({ code: 'CONSUMER_008', severity: 'warning', cause: 'billing is behind.' });

/** Sets up an alert service with fake health reports, whose findings the test controls. */
function openAlerts(level: Settings['alerts'] = 'critical') {
  const kept = new Map<object, unknown>();
  const report = new Cell<HealthReport | null>(null);
  const settings = new Cell({ alerts: level } as Settings);
  const shop = new Cell<HealthReport | null>(null);
  const others = new Cell<readonly ReportingTarget[]>([{ id: SHOP, report: shop }]);
  const connections = new Cell([{ id: SHOP, label: 'shop' } as Connection]);
  const summary = new Cell<LabSummary>({
    phase: 'ready',
    up: 3,
    nodes: 3,
    faults: 0,
    load: null,
    experiment: null,
    lesson: null,
  });
  let now = 1_000 * SECOND;
  const start = () => {
    const store = { read: (key: object) => (kept.get(key) ?? null) as never, write: kept.set.bind(kept) as never };
    const lab = { value: sampleLab() };
    const sources = { report, others, connections, settings, summary, faults: new Cell<SetFault[]>([]) };
    const service = new AlertService({ ...sources, lab, store, now: () => now });
    return createPartOfHost(service.served, { actor: 'app' });
  };
  return {
    start,
    report,
    shop,
    settings,
    summary,
    /** Publishes a report with these findings every five seconds. */
    look(findings: HealthFinding[], seconds = 20, at = report): void {
      for (let past = 0; past <= seconds; past += 5) {
        now += 5 * SECOND;
        at.set({ at: now, findings, checks: [] });
      }
    },
  };
}

/** A client that shows every alert that it can claim. */
function teller(host: ReturnType<ReturnType<typeof openAlerts>['start']>) {
  const said: string[] = [];
  const stop = host.watch('alert.value', null, ({ latest }) => {
    if (latest === null) return;
    void host.call('alert.take', { at: latest.at }).then((isOurs) => isOurs && said.push(latest.title));
  });
  return { said, stop };
}

const settled = () => new Promise((resolve) => setImmediate(resolve));

test('two windows tell a finding once, and a restart of Jetlab does not tell it again', async () => {
  const lab = openAlerts();
  const host = lab.start();
  const windows = [teller(host), teller(host)];

  lab.look([FULL, LATE]);
  await settled();
  windows.forEach(({ stop }) => stop());
  const again = teller(lab.start());
  lab.look([FULL]);
  await settled();
  lab.look([]);
  await settled();

  expect(windows.flatMap(({ said }) => said)).toEqual(['ORDERS is full']);
  expect(again.said).toEqual([expect.stringMatching(/^Solved after/)]);
});

test('looks only while alerts are on and somebody can show them', () => {
  const lab = openAlerts('off');
  const host = lab.start();

  const { stop } = teller(host);
  const isOff = lab.report.isHeard;
  lab.settings.set({ alerts: 'warning' } as Settings);
  const isOn = lab.report.isHeard;
  stop();

  expect([isOff, isOn, lab.report.isHeard]).toEqual([false, true, false]);
  expect(lab.report.isWatched, 'the servers are not asked more often').toBe(false);
});

test('a snoozed finding is not told until its time is over, and nothing while an experiment runs', async () => {
  const lab = openAlerts('warning');
  const host = lab.start();
  const { said } = teller(host);
  const { code, about, cause } = FULL;
  await host.call('alert.snooze', { site: null, code, about, cause, until: (1_000 + 120) * SECOND });

  lab.look([FULL], 60);
  await settled();
  const whileAsleep = [...said];
  lab.look([FULL], 120);
  await settled();
  lab.summary.set({ ...lab.summary.value, experiment: 'Kill the leader' });
  lab.look([FULL, LATE], 60);
  await settled();

  expect(whileAsleep).toEqual([]);
  expect(said).toEqual(['ORDERS is full']);
});

test('a finding of another cluster is reported with its name, and has snoozes of its own', async () => {
  const lab = openAlerts();
  const host = lab.start();
  const { said } = teller(host);
  const { code, about, cause } = FULL;

  lab.look([FULL], 20, lab.shop);
  await settled();
  const first = host.watch('alert.value', null, ({ latest, told }) => {
    expect(latest).toMatchObject({ site: SHOP, cluster: 'shop', about });
    expect(told).toMatchObject([{ site: SHOP, cause }]);
  });
  first();
  lab.look([FULL]);
  await settled();
  expect(said).toEqual(['shop: ORDERS is full', 'ORDERS is full']);

  await host.call('alert.snooze', { site: SHOP, code, about, cause, until: null });
  lab.look([FULL], 60, lab.shop);
  lab.look([FULL], 60);
  await settled();
  expect(said).toHaveLength(2);
});

test('servers that do not answer any more end no finding, and what was told there is not shown as lasting', async () => {
  const lab = openAlerts();
  const host = lab.start();
  const { said } = teller(host);
  const reported: number[] = [];
  host.watch('alert.value', null, (value) => reported.push(value.told.length));

  lab.look([FULL], 20, lab.shop);
  await settled();
  lab.shop.set(null);
  const whileClosed = reported.at(-1);
  lab.look([FULL], 60, lab.shop);
  await settled();

  expect(said).toEqual(['shop: ORDERS is full']);
  expect([whileClosed, reported.at(-1)]).toEqual([0, 1]);
});
